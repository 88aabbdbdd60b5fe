/** The fewest servers that can go on. */
import type { ProcessId } from '../../sim/index.ts';
import type { RandomChoices } from '../../scenarios/run/randomChoices.ts';
import { others } from '../fuzz/disturbances/context.ts';
import type { Branch } from './branch.ts';
import { hasQuorums, standingOf } from './standing.ts';

/**
 * @param rank - Servers with a higher one are left out first.
 * @returns A quorum by the configurations of one server, of which none can be spared. All of `among`, if they are no such quorum.
 */
export function bareQuorum(
  { root, run }: Branch,
  among: readonly ProcessId[],
  choices: RandomChoices,
  rank: (id: ProcessId) => number = () => 0,
): readonly ProcessId[] {
  const all = choices.shuffled(root.cast.servers).map((id) => standingOf(run.world.states(), id));
  const version = Math.max(...all.map((one) => one.version));
  const newest = all.filter((one) => one.version === version && one.active !== null);
  const by = newest.find(({ pending }) => pending !== null) ?? newest[0];
  if (by === undefined) return among;
  return choices
    .shuffled(among)
    .toSorted((a, b) => rank(b) - rank(a))
    .reduce((left, id) => (hasQuorums(by, others(left, [id])) ? others(left, [id]) : left), among);
}
