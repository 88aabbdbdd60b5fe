/** A server or client of the picture in one line: its accessible name. */
import { zxidAsPair } from '../../model/zxid.ts';
import type { ProcessId } from '../../sim/index.ts';
import type { Shown } from '../state/lab.ts';
import { lastEntries, positionOf } from '../trace/entries.ts';
import { type ClientService, serviceIn } from '../trace/service.ts';
import { backedLeaders } from '../trace/leaders.ts';
import { clientStanding } from '../trace/clientView.ts';
import { ballotCastBy, lookOf, type ServerView, standingOf } from '../trace/serverView.ts';
import { tallyOf } from '../trace/tally.ts';
import type { Words } from '../words/words.ts';
import { outcomeOf } from '../trace/outcome.ts';
import { resultOf } from './clientMarks.ts';

/** @returns By the numbers of the processes. */
export function processNames({ state, replay, i }: Shown, words: Words): ReadonlyMap<ProcessId, string> {
  const { proposals } = replay.summary;
  const backed = backedLeaders(state);
  const logOf = (server: ServerView): string =>
    words.rooms.cluster.log(lastEntries(server, { state, proposals, i }, ENTRIES_MAX));
  const votersOf = ({ members }: ServerView): string =>
    members === undefined || !replay.summary.show.layers.includes('members')
      ? ''
      : words.rooms.cluster.voters({
          active: members.active.quorum.voters,
          pending: members.pending?.quorum.voters ?? null,
        });
  return new Map([
    ...state.servers.map(
      (server) => [server.id, serverName(server, backed, words) + votersOf(server) + logOf(server)] as const,
    ),
    ...serviceIn(state).map((service) => [service.client.id, clientName(service, words)] as const),
  ]);
}

const ENTRIES_MAX = 3;

function serverName(server: ServerView, backed: readonly ProcessId[], words: Words): string {
  const { id, isUp, isLeaving, isStandalone, phase, state, voters, facts } = server;
  const { memory } = facts;
  const all = (server.decidedBy ?? server.quorum).voters;
  const { epoch, zxid } = positionOf(server);
  const isLooking = state === 'LOOKING' && !isStandalone;
  const isOnItsWay = isUp && (phase === 'discovery' || phase === 'synchronization');
  return words.rooms.cluster.server({
    id,
    look: lookOf(server),
    state,
    standing: standingOf(server, backed),
    phase: !isUp ? null : isLeaving ? words.leavesRole : isOnItsWay ? words.phaseNames[phase] : null,
    epoch,
    promised: memory === null || memory.acceptedEpoch === memory.currentEpoch ? null : memory.acceptedEpoch,
    zxid: zxidAsPair(zxid),
    votesFor: isLooking ? (ballotCastBy(server)?.leader ?? null) : null,
    tally: isLooking ? tallyOf(server) : null,
    electedBy:
      state === 'LEADING' && voters !== null
        ? { count: all.filter((one) => voters.includes(one)).length, total: all.length }
        : null,
    troubles: facts.disk.map((trouble) => words.disks[trouble]),
  });
}

const clientName = ({ client, holds, believes, watches }: ClientService, words: Words): string =>
  words.rooms.cluster.clientName({
    client: client.label,
    server: client.link?.server ?? null,
    standing: clientStanding(client),
    outcome: outcomeOf(client),
    result: resultOf(client, words.rooms.cluster),
    holds,
    believes,
    watches,
  });
