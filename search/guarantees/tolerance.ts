/** Which voters, and how many, a quorum system can do without. */
import {
  containsQuorum,
  neededForQuorum,
  type QuorumGroup,
  type QuorumSystem,
  totalOfQuorum,
} from '../../model/configuration/quorum.ts';

/** @returns The voters without each of which no quorum is left. */
export const neededIn = (system: QuorumSystem): readonly number[] =>
  containsQuorum(system, system.voters)
    ? system.voters.filter(
        (id) =>
          !containsQuorum(
            system,
            system.voters.filter((other) => other !== id),
          ),
      )
    : [];

/** @returns The largest number such that any so many voters may be down. */
export function mayBeDownIn(system: QuorumSystem): number {
  const spare = totalOfQuorum(system) - neededForQuorum(system);
  if (system.kind === 'majority') return Math.max(0, spare);
  const cheapest = system.groups
    .map(lossesEnding)
    .filter((losses) => losses > 0)
    .toSorted((a, b) => a - b);
  return Math.max(0, cheapest.slice(0, spare + 1).reduce((sum, losses) => sum + losses, 0) - 1);
}

/** @returns How few servers a group must lose so that it no longer counts; 0 if it has no weight. */
function lossesEnding(group: QuorumGroup): number {
  const voters = group.members.toSorted((a, b) => b.weight - a.weight).map(({ sid }) => sid);
  const alone = { kind: 'hierarchical', voters, groups: [group] } as const;
  return voters.filter((_, lost) => containsQuorum(alone, voters.slice(lost))).length;
}
