/** Lines about elections, and about the connections between election ports. */
import {
  type ConnectionObservation,
  type ElectionObservation,
  FINALIZE_WAIT_MS,
} from '../../../model/index.ts';
import { keyIf, type Narrators, notesOf, quorumOf } from './narration.ts';
import { tallyOf } from './noteRow.ts';
import { startingWith } from './starting.ts';

export const ofElections: Narrators<ElectionObservation> = {
  // The start of a server and of its first election share a line, unless the server starts slowly.
  roundStarted(seen, server, narration) {
    const { start, life } = notesOf(narration, server);
    if (start === 'reported') return ['key', { id: 'line.roundStarted', params: { server, ...seen } }];
    const servers = start === 'unreported' ? startingWith(narration, server) : [server];
    const params = { servers, life, round: seen.round, vote: seen.vote };
    return [keyIf(start === 'unreported'), { id: 'line.started', params }];
  },
  roundAdopted: 'key',
  voteCompared: 'detail',
  voteChanged(seen, server, narration) {
    const isObserver = !quorumOf(narration, server).voters.includes(server);
    const beaten = notesOf(narration, server).beaten ?? seen.before;
    return ['key', { id: 'line.voteChanged', params: { server, ...seen, isObserver, beaten } }];
  },
  voteRecorded: 'detail',
  notificationIgnored: (seen, server) => ['detail', { id: 'line.ignored', params: { server, ...seen } }],
  quorumSeen(seen, server, narration) {
    return ['detail', { id: 'line.quorumSeen', params: { server, tally: tallyOf(narration, seen, server) } }];
  },
  leaderUnconfirmed: (seen, server) => ['detail', { id: 'line.unconfirmed', params: { server, ...seen } }],
  // Several servers wait for the same candidate: only the candidate's own wait is a key line.
  finalizeWaitStarted({ ms: waitMs }, server, narration) {
    const { tally } = notesOf(narration, server);
    return (
      tally && [keyIf(tally.leader === server), { id: 'line.waiting', params: { server, tally, waitMs } }]
    );
  },
  finalizeWaitRenewed({ from, higherRound: round }, server, narration) {
    const { tally, waitMs, passedRound } = notesOf(narration, server);
    return round === undefined || round === passedRound || tally?.leader !== server
      ? ['detail', { id: 'line.waitRenewed', params: { server, from, waitMs } }]
      : ['key', { id: 'line.roundPassedOver', params: { server, from, round } }];
  },
  finalizeWaitBroken(seen, server, narration) {
    const isOwn = notesOf(narration, server).tally?.leader === server;
    return [keyIf(isOwn), { id: 'line.waitBroken', params: { server, ...seen } }];
  },
  finalizeWaitExpired(_seen, server, narration) {
    return ['detail', { id: 'line.waitOver', params: { server, waitMs: notesOf(narration, server).waitMs } }];
  },
  backedOff: (seen, server, narration) =>
    notesOf(narration, server).isAsking
      ? 'detail'
      : ['key', { id: 'line.asksAgain', params: { server, ...seen } }],
  // Other rows have lines for a server that boots or that starts looking again.
  stateChanged({ to: state, reason, leader, round, voters }, server, narration) {
    const { tally, waitMs, renewals } = notesOf(narration, server);
    if (leader === null) return null;
    const params = { server, state, leader };
    if (reason === 'reconfigured') return ['key', { id: 'line.designatedRole', params }];
    if (reason === 'joinedLeader')
      return ['key', { id: 'line.joined', params: { ...params, voters, round, savedMs: FINALIZE_WAIT_MS } }];
    if (tally === null) return ['key', { id: 'line.decidedEarly', params: { ...params, voters } }];
    return ['key', { id: 'line.elected', params: { ...params, tally, waitMs, renewals } }];
  },
};

/** Details, except for binds, and that TCP gives a connection up, which may end a long wait. */
export const ofConnections: Narrators<ConnectionObservation> = {
  connectionEstablished: (seen, server) => ['detail', { id: 'line.connected', params: { server, ...seen } }],
  connectionLost: ({ reason }) => keyIf(reason === 'timeout'),
  bindFailed: ({ attempt, next }) => keyIf(attempt === 1 || next !== 'retries'),
  portBound: 'key',
  challengeLost: 'detail',
  challengeWon: 'detail',
  handshakeTimedOut: 'detail',
  messageOverwritten: (seen, server) => ['detail', { id: 'line.overwritten', params: { server, ...seen } }],
  lastMessageResent: 'detail',
};
