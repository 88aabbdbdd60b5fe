/** A server or client of the picture in one line: its accessible name. */
import { zxidAsPair } from '../../model/zxid.ts';
import type { ProcessId } from '../../sim/index.ts';
import type { Cast, ClusterState } from '../trace/clusterState.ts';
import { committingLeaders } from '../trace/leaders.ts';
import { clientStanding, type ClientView } from '../trace/clientView.ts';
import { ballotCastBy, lookOf, type ServerView, standingOf } from '../trace/serverView.ts';
import { tallyOf } from '../trace/tally.ts';
import type { Words } from '../app/words/words.ts';
import { outcomeOf } from './outcome.ts';

/** @returns By the numbers of the processes. */
export function processNames(state: ClusterState, cast: Cast, words: Words): ReadonlyMap<ProcessId, string> {
  const { servers, clients } = state;
  const committing = committingLeaders(state, cast.config);
  return new Map([
    ...servers.map((server) => [server.id, serverName(server, cast, committing, words)] as const),
    ...clients.map((client) => [client.id, clientName(client, words)] as const),
  ]);
}

function serverName(
  server: ServerView,
  { quorum, config }: Cast,
  committing: readonly ProcessId[],
  words: Words,
): string {
  const { id, isUp, isLeaving, isStandalone, phase, state, voters, facts } = server;
  const { memory } = facts;
  const isLooking = state === 'LOOKING' && !isStandalone;
  const isOnItsWay = isUp && (phase === 'discovery' || phase === 'synchronization');
  return words.rooms.cluster.server({
    id,
    look: lookOf(server),
    state,
    standing: standingOf(server, committing),
    phase: !isUp ? null : isLeaving ? words.leavesRole : isOnItsWay ? words.phaseNames[phase] : null,
    epoch: memory?.currentEpoch ?? null,
    promised: memory === null || memory.acceptedEpoch === memory.currentEpoch ? null : memory.acceptedEpoch,
    zxid: memory === null ? null : zxidAsPair(memory.lastProcessedZxid),
    votesFor: isLooking ? (ballotCastBy(server)?.leader ?? null) : null,
    tally: isLooking ? tallyOf(server, config) : null,
    electedBy:
      state === 'LEADING' && voters !== null ? { count: voters.length, total: quorum.voters.length } : null,
    troubles: facts.disk.map((trouble) => words.disks[trouble]),
  });
}

const clientName = (client: ClientView, words: Words): string =>
  words.rooms.cluster.clientName({
    client: client.label,
    server: client.link?.server ?? null,
    standing: clientStanding(client),
    outcome: outcomeOf(client),
  });
