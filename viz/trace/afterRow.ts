/**
 * What a row changes in the state of the ensemble. It copies what the row says. Whatever takes a rule to know (who wins a comparison, who
 * decided) is in the rows.
 */
import type { ZabObservation, Zxid } from '../../model/index.ts';
import type { ProcessId, TraceRow } from '../../sim/index.ts';
import { clientAfter } from './clientView.ts';
import type { ClusterState } from './clusterState.ts';
import { historyAfter, withLogChange } from './logState.ts';
import { networkAfter } from './networkState.ts';
import { type KnownRow, known, poweredIn } from './rows.ts';
import {
  type Facts,
  type HeardVote,
  type OutsideVote,
  type ServerView,
  undecided,
  withoutRole,
} from './serverView.ts';
import { timersAfter, timersByRate } from './timerView.ts';
import { type ZxidRanges, withZxid } from './zxidRanges.ts';
import { answeredIn, takesZxid } from '../../model/client/outcomes/replies.ts';

/** @returns The state after `row`; the very same one if the row changes nothing that can be seen. */
export function afterRow(before: ClusterState, traceRow: TraceRow): ClusterState {
  const network = networkAfter(before.network, traceRow);
  const after = network === before.network ? before : { ...before, network };
  return isClient(before, traceRow.node)
    ? withClient(after, traceRow)
    : withServerRow(historyAfter(after, known(traceRow)), known(traceRow));
}

const isClient = ({ clients }: ClusterState, id: ProcessId): boolean =>
  clients.some((client) => client.id === id);

function withClient(before: ClusterState, row: TraceRow): ClusterState {
  const clients = before.clients.map((client) =>
    client.id === row.node ? clientAfter(client, row) : client,
  );
  const isSame = clients.every((client, index) => client === before.clients[index]);
  return isSame ? before : { ...before, clients, answered: answeredAfter(before.answered, known(row)) };
}

function answeredAfter(answered: ZxidRanges, row: KnownRow): ZxidRanges {
  const last = answeredIn(row);
  return last !== null && takesZxid(last.request) && last.reply.zxid > 0
    ? withZxid(answered, last.reply.zxid)
    : answered;
}

function withServerRow(before: ClusterState, row: KnownRow): ClusterState {
  const { node } = row;
  const change = (fields: Partial<ServerView>) => withServer(before, node, () => fields);
  switch (row.kind) {
    case 'start':
      return change({
        ...withoutRole,
        state: 'LOOKING',
        phase: 'election',
        isUp: true,
        isPaused: false,
        hasPower: true,
        lives: row.data.incarnation,
      });
    case 'kill':
    case 'powerOff':
    case 'exit':
      return withServer(before, node, ({ hasPower, members, ...files }) => ({
        ...withoutRole,
        ...(members && !keepsPending(files, row) && { members: { ...members, pending: null } }),
        isUp: false,
        isPaused: false,
        hasPower: hasPower && row.kind !== 'powerOff',
      }));
    case 'fault': {
      const id = poweredIn(row);
      return id === null ? before : withServer(before, id, () => ({ hasPower: true }));
    }
    case 'diskLoaded':
      return change({ release: row.data.release });
    case 'pause':
      return change({ isPaused: true });
    case 'resume':
      return change({ isPaused: false });
    case 'phaseChanged':
      return change({ phase: row.data.phase, isServing: row.data.phase === 'broadcast' });
    case 'epochEstablished':
      return change({ ownedEpoch: row.data.epoch });
    case 'applied':
      return withServer(before, node, ({ facts }) => ({ facts: applied(facts, row.data.zxid) }));
    case 'leaderStarts':
      return change({ learners: [] });
    case 'learnerRegistered':
      return withServer(before, node, ({ learners }) => ({ learners: [...learners, row.data.learner] }));
    case 'learnerDropped':
      return withServer(before, node, ({ learners }) => ({
        learners: learners.filter((_, at) => at !== learners.indexOf(row.data.learner)),
      }));
    case 'leaderEstablished':
      return change({ supporters: row.data.voters });
    case 'configurationLoaded':
    case 'configurationSeen':
    case 'configurationActivated': {
      const { active, pending } = row.data;
      return change({
        members: { active, pending },
        ...(row.kind === 'configurationLoaded' && { forgetsPending: pending === null }),
        quorum: active.quorum,
        isObserver: active.observers.includes(node),
      });
    }
    case 'configurationWritten':
      return change({
        lastFile: row.data.file,
        ...(row.data.file.startsWith('next') && { forgetsPending: row.data.file !== 'next' }),
      });
    case 'newLeaderAckSent':
      return change({ isSynchronized: true });
    case 'leaderLost':
    case 'steppedDown':
      return change({ isServing: false, isLeaving: true, supporters: null });
    case 'stateChanged':
      return withElection(
        withServer(before, node, ({ quorum }) => ({ ...afterDecision(row.data), decidedBy: quorum })),
        row,
      );
    case 'timerSet':
    case 'timerFire':
    case 'timerCancel':
    case 'clockChange':
      return timeAfter(before, row);
    default:
      return electionAfter(before, row, change);
  }
}

/** Timers, and the clock they run by. */
function timeAfter(
  before: ClusterState,
  row: Extract<KnownRow, { kind: 'timerSet' | 'timerFire' | 'timerCancel' | 'clockChange' }>,
): ClusterState {
  const server = before.servers.find(({ id }) => id === row.node);
  if (server === undefined) return before;
  if (row.kind === 'clockChange') {
    const { ratePpm } = row.data;
    const timers = timersByRate(server.timers, row.t, server.ratePpm, ratePpm);
    return withServer(before, row.node, () => ({ timers, ratePpm }));
  }
  const timers = timersAfter(server.timers, row, server.ratePpm);
  return timers === server.timers ? before : withServer(before, row.node, () => ({ timers }));
}

function withElection(
  before: ClusterState,
  { i, node, data }: Extract<KnownRow, { kind: 'stateChanged' }>,
): ClusterState {
  const { to, reason, round, voters } = data;
  if (to !== 'LEADING') return before;
  // Followers of its last term may not have noticed that this term is over.
  const servers = before.servers.map((one) =>
    one.leader === node ? { ...one, isSynchronized: false } : one,
  );
  if (reason !== 'electedByVotes') return { ...before, servers };
  return { ...before, servers, lastElection: { row: i, leader: node, round, voters } };
}

/** Votes, and how they are counted. */
function electionAfter(
  before: ClusterState,
  row: KnownRow,
  change: (fields: Partial<ServerView>) => ClusterState,
): ClusterState {
  switch (row.kind) {
    case 'roundStarted': {
      const { round, vote } = row.data;
      return change({ ...undecided, state: 'LOOKING', round, vote, candidacy: { row: row.i, round, vote } });
    }
    case 'roundAdopted':
      return change({ round: row.data.round, heard: [], isFinalizing: false });
    case 'voteCompared':
      return row.data.from === row.node ? before : change({ compared: { ...row.data, row: row.i } });
    case 'voteChanged':
      return change({ vote: row.data.after, round: row.data.round, isFinalizing: false });
    case 'voteRecorded': {
      const { set, from, vote, round, state } = row.data;
      return withServer(before, row.node, ({ heard, outside }) =>
        set === 'recvset'
          ? { heard: withVoteOf<HeardVote>(heard, { from, vote }) }
          : { outside: withVoteOf<OutsideVote>(outside, { from, vote, round, state }) },
      );
    }
    case 'finalizeWaitStarted':
      return change({ isFinalizing: true });
    case 'finalizeWaitBroken':
    case 'finalizeWaitExpired':
      return change({ isFinalizing: false });
    default:
      return before;
  }
}

function afterDecision({
  to,
  leader,
  round,
  vote,
  voters,
}: Extract<ZabObservation, { kind: 'stateChanged' }>): Partial<ServerView> {
  const isLooking = to === 'LOOKING';
  return {
    state: to,
    phase: isLooking ? 'election' : 'discovery',
    leader,
    round,
    vote: isLooking ? null : vote,
    voters: isLooking ? null : voters,
    ownedEpoch: null,
    isFinalizing: false,
    isServing: false,
    isSynchronized: false,
    isLeaving: false,
    supporters: null,
  };
}

/** In one event a server may apply many transactions, one row each. One that it applies again does not lower its zxid. */
const applied = ({ memory, log, ...others }: Facts, zxid: Zxid): Facts => ({
  ...others,
  memory: memory === null ? null : { ...memory, lastProcessedZxid: Math.max(memory.lastProcessedZxid, zxid) },
  log: { ...log, applied: withZxid(log.applied, zxid) },
});

/** @returns The state in which a server has these facts, as of row `i`. */
export const withFacts = (before: ClusterState, id: ProcessId, facts: Facts, i: number): ClusterState =>
  withServer(before, id, (server) => withLogChange(server, facts, i));

/** @returns The state with the changed fields of one server. */
function withServer(
  before: ClusterState,
  id: ProcessId,
  change: (server: ServerView) => Partial<ServerView>,
): ClusterState {
  const { servers } = before;
  const index = servers.findIndex((server) => server.id === id);
  const server = servers[index];
  return server === undefined
    ? before
    : { ...before, servers: servers.with(index, { ...server, ...change(server) }) };
}

function withVoteOf<Kind extends HeardVote>(votes: readonly Kind[], vote: Kind): readonly Kind[] {
  return [...votes.filter(({ from }) => from !== vote.from), vote].sort((a, b) => a.from - b.from);
}

/** A server that exits because it could not write its pending configuration has none on its disk. */
function keepsPending(
  { forgetsPending, lastFile }: Pick<ServerView, 'forgetsPending' | 'lastFile'>,
  end: KnownRow,
): boolean {
  const hasFailed = end.kind === 'exit' && end.data.reason === 'configNotWritten';
  return forgetsPending === false && !(hasFailed && lastFile === 'next');
}
