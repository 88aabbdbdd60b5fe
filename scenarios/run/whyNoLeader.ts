/** What the servers show at the end of a run in which none of them leads. */
import {
  type BootRefusal,
  isQuorumOf,
  isVoter,
  neededForQuorum,
  type Server,
  totalOfQuorum,
} from '../../model/index.ts';
import { isStoppedByDamage } from '../../model/server/database/damage.ts';
import type { ProcessId } from '../../sim/index.ts';
import type { Measure } from '../text/narration/words.ts';
import { conditionsOf } from './account/conditions.ts';
import { chronicleOf } from './chronicle.ts';
import type { ZabRun } from './runWith.ts';
import { serverAt } from './serverFacts.ts';

type Obstacle =
  | { readonly kind: 'noVoter' }
  | { readonly kind: 'tooFew'; readonly servers: readonly ProcessId[]; readonly measure: Measure }
  /** `servers`: the most that reach one server, with that one. */
  | { readonly kind: 'apart'; readonly servers: readonly ProcessId[]; readonly measure: Measure }
  /** Other servers do reach a quorum. */
  | { readonly kind: 'bestIsCutOff'; readonly best: ProcessId; readonly reached: readonly ProcessId[] };

export interface NoLeader {
  /** Null: enough voters run and reach each other. */
  readonly obstacle: Obstacle | null;
  /** Of the servers that are LOOKING. Empty if the obstacle says all. */
  readonly votes: readonly { readonly candidate: ProcessId; readonly voters: readonly ProcessId[] }[];
  /** Servers that are down, because they have refused to start. */
  readonly refusals: readonly { readonly server: ProcessId; readonly refusal: BootRefusal }[];
  /** Voters that run without a vote, because their empty database is not trusted, their files are damaged, or for another reason. */
  readonly untrusted: readonly ProcessId[];
  readonly damaged: readonly ProcessId[];
  readonly silent: readonly ProcessId[];
}

const idsOf = (servers: readonly Readonly<Server>[]): readonly ProcessId[] => servers.map(({ id }) => id);

export function whyNoLeader(run: ZabRun): NoLeader {
  const states = run.world.states();
  const { exits } = chronicleOf(run);
  const voters = states.ids
    .flatMap((id) => (states.isPaused(id) ? [] : (serverAt(states, id) ?? [])))
    .filter(({ id, config }) => isVoter(config.quorum, id));
  const untrusted = voters.filter(({ isUntrusted }) => isUntrusted);
  const damaged = voters.filter(isStoppedByDamage);
  const silent = voters.filter(
    (one) =>
      !one.isUntrusted && !damaged.includes(one) && one.role.kind === 'looking' && one.proposal === null,
  );
  const able = voters.filter((one) => ![...silent, ...damaged, ...untrusted].includes(one));
  const reachOf = (from: ProcessId): readonly ProcessId[] =>
    idsOf(able).filter((id) => id === from || (states.isLinked(from, id) && states.isLinked(id, from)));
  const obstacle = obstacleOf(able, reachOf);
  const looking = able.filter(({ role }) => role.kind === 'looking');
  const candidates = [...new Set(looking.flatMap(({ proposal }) => proposal?.leader ?? []))];
  return {
    obstacle,
    votes: (obstacle === null || obstacle.kind === 'bestIsCutOff' ? candidates : []).map((candidate) => ({
      candidate,
      voters: idsOf(looking.filter(({ proposal }) => proposal?.leader === candidate)),
    })),
    refusals: states.ids.flatMap((server) => {
      const refusal = exits.findLast((exit) => exit.server === server)?.refusal ?? null;
      const isStopped = conditionsOf(run)?.stopped.includes(server) === true;
      return refusal === null || run.world.isUp(server) || isStopped ? [] : [{ server, refusal }];
    }),
    untrusted: idsOf(untrusted),
    damaged: idsOf(damaged),
    silent: idsOf(silent),
  };
}

function obstacleOf(
  able: readonly Readonly<Server>[],
  reachOf: (server: ProcessId) => readonly ProcessId[],
): Obstacle | null {
  const quorum = able[0]?.config.quorum;
  if (quorum === undefined) return { kind: 'noVoter' };
  const unit = quorum.kind === 'majority' ? 'voters' : 'groups';
  const measure = { needed: neededForQuorum(quorum), total: totalOfQuorum(quorum), unit } as const;
  const voting = (ids: readonly ProcessId[]): readonly ProcessId[] => ids.filter((id) => isVoter(quorum, id));
  if (!able.some((one) => isQuorumOf(one, idsOf(able))))
    return { kind: 'tooFew', servers: voting(idsOf(able)), measure };
  if (!able.some((one) => isQuorumOf(one, reachOf(one.id)))) {
    const [servers = []] = idsOf(able)
      .map((id) => voting(reachOf(id)))
      .toSorted((a, b) => b.length - a.length);
    return { kind: 'apart', servers, measure };
  }
  // A vote that no server of a quorum has taken over hinders none.
  const best = able
    .flatMap((one) =>
      one.role.kind === 'looking' && isQuorumOf(one, reachOf(one.id)) ? (one.proposal ?? []) : [],
    )
    .toSorted((a, b) => b.peerEpoch - a.peerEpoch || b.zxid - a.zxid || b.leader - a.leader)[0]?.leader;
  const candidate = able.find(({ id }) => id === best);
  if (candidate === undefined || isQuorumOf(candidate, reachOf(candidate.id))) return null;
  const { id } = candidate;
  return { kind: 'bestIsCutOff', best: id, reached: reachOf(id).filter((other) => other !== id) };
}
