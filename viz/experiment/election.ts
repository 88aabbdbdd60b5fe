/** An election as a ladder: round, epoch, zxid, id. On each rung some candidates drop out; the one on which the last drops out decides. */
import { variantsNamed } from '../../model/bugs/variants.ts';
import { compareVotes } from '../../model/protocol/election/voteOrder.ts';
import type { Vote } from '../../model/server/vote.ts';
import { zxidAsPair } from '../../model/zxid.ts';
import type { ProcessId } from '../../sim/index.ts';
import type { ClusterState } from '../trace/clusterState.ts';
import type { RunSummary } from '../trace/protocol.ts';

export const rungNames = ['round', 'peerEpoch', 'zxid', 'sid'] as const;
export type RungName = (typeof rungNames)[number];

export interface ElectionLadder {
  readonly candidates: readonly ProcessId[];
  /** The one that is elected, or the best so far. */
  readonly best: ProcessId;
  /** Those that have moved to a later round since they began to look. */
  readonly moved: readonly ProcessId[];
  /** Those that are out before the first rung, as their weight is 0. */
  readonly weightless: readonly ProcessId[];
  readonly rungs: readonly Rung[];
}

interface Rung {
  readonly name: RungName;
  /** `levels`: they began in different rounds. `narrows`: some drop out, and more than one is left. */
  readonly standing: 'equal' | 'levels' | 'narrows' | 'decides' | 'unused';
  /** One for each candidate. `out`: it has dropped out on an earlier rung. */
  readonly cells: readonly { readonly text: string; readonly standing: 'in' | 'behind' | 'out' }[];
  /** Those that are behind on this rung. */
  readonly behind: readonly ProcessId[];
}

/** @param elected - Null while the election is open. @returns Null if no voter looks for a leader. */
export function electionLadder(
  { servers }: ClusterState,
  { cast, variants }: Pick<RunSummary, 'cast' | 'variants'>,
  elected: ProcessId | null,
): ElectionLadder | null {
  const config = { quorum: cast.quorum, variants: variantsNamed(variants) };
  const voters = servers.find(({ id }) => id === elected)?.voters ?? [];
  const standing = servers.flatMap(({ id, isUp, state, candidacy, round }) => {
    const takesPart =
      isUp &&
      (state === 'LOOKING' ||
        id === elected ||
        voters.includes(id) ||
        servers.some((other) => other.id === id && other.leader === elected && elected !== null));
    return takesPart && candidacy !== null && candidacy.vote !== null
      ? [{ id, round: candidacy.round, vote: candidacy.vote, hasMoved: round > candidacy.round }]
      : [];
  });
  const isBetter = (one: Vote, other: Vote): boolean => compareVotes(one, other, config).isBetter;
  const best =
    standing.find(({ id }) => id === elected) ??
    standing.find(({ vote }) => !standing.some((other) => isBetter(other.vote, vote)));
  if (best === undefined) return null;
  // A better vote that came too late, or not at all, had no part in it.
  const candidates = standing.filter(({ vote }) => !isBetter(vote, best.vote));
  const dropsAt = candidates.map(({ vote }) => {
    const { decidedBy } = compareVotes(vote, best.vote, config);
    return decidedBy === 'none'
      ? Number.POSITIVE_INFINITY
      : decidedBy === 'weight0'
        ? -1
        : rungNames.indexOf(decidedBy);
  });
  const deciding = Math.max(...dropsAt.filter(Number.isFinite));
  const highest = Math.max(...candidates.map(({ round }) => round));
  const rungs = rungNames.map((name, place): Rung => {
    const cells = candidates.map(({ round, vote }, at): Rung['cells'][number] => {
      const text = {
        round: String(round),
        peerEpoch: String(vote.peerEpoch),
        zxid: zxidAsPair(vote.zxid),
        sid: String(vote.leader),
      }[name];
      const drops = dropsAt[at] ?? 0;
      return {
        text,
        standing:
          drops < place ? 'out' : (name === 'round' ? round < highest : drops === place) ? 'behind' : 'in',
      };
    });
    const behind = candidates.filter((_, at) => cells[at]?.standing === 'behind').map(({ id }) => id);
    const among = name === 'round' ? 'levels' : place === deciding ? 'decides' : 'narrows';
    return {
      name,
      cells,
      behind,
      standing: behind.length > 0 ? among : place > Math.max(0, deciding) ? 'unused' : 'equal',
    };
  });
  const moved = candidates.filter(({ hasMoved }) => hasMoved).map(({ id }) => id);
  const weightless = candidates.filter((_, at) => dropsAt[at] === -1).map(({ id }) => id);
  return { moved, weightless, candidates: candidates.map(({ id }) => id), best: best.id, rungs };
}
