/** Quorums of groups and weights. */
import { containsQuorum, quorumSystemOf } from '../../model/index.ts';
import type { RandomChoices } from '../../scenarios/run/randomChoices.ts';
import type { SwarmSettings } from './swarmSettings.ts';

type Hierarchy = Pick<SwarmSettings, 'groups' | 'weights'>;

/**
 * Two or three groups with weights 0 to 3. If that leaves no server with a vote, or gives one server all
 * votes, all weigh the same.
 */
export function drawHierarchy(choices: RandomChoices, voters: readonly number[]): Hierarchy {
  const count = voters.length > 5 && choices.chance(60) ? 3 : choices.between(1, 2);
  const groups = Array.from({ length: count }, (_, group) => voters.filter((id) => id % count === group));
  const weights = Object.fromEntries(voters.map((id) => [id, choices.pick([1, 1, 1, 2, 3, 0])] as const));
  const quorum = quorumSystemOf(
    voters.map((id) => ({ id, role: 'participant', group: 1 + (id % count), weight: weights[id] ?? 1 })),
  );
  const isFair = groups.every((group) => group.some((id) => (weights[id] ?? 0) > 0));
  const isLonely = voters.some((id) => containsQuorum(quorum, [id]));
  return { groups, weights: isFair && !isLonely ? weights : null };
}

/** Each majority is a quorum and no other set is, but servers compute that from groups and weights. */
export function drawLikeMajority(choices: RandomChoices, voters: readonly number[]): Hierarchy {
  const weigh = (weight: (id: number) => number) => Object.fromEntries(voters.map((id) => [id, weight(id)]));
  if (choices.chance(50))
    return { groups: voters.map((id) => [id]), weights: weigh(() => choices.between(1, 3)) };
  const heavy = voters.length % 2 === 0 ? 0 : choices.pick(voters);
  return { groups: [voters], weights: weigh((id) => (id === heavy ? 3 : 2)) };
}
