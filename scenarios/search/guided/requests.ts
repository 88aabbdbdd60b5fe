/** The clients of a branch. */
import type { RandomChoices } from '../../run/randomChoices.ts';
import { establishedLeader, serverAt } from '../../run/serverFacts.ts';
import type { Branch } from './branch.ts';

export const drawClient = ({ root: { clients } }: Branch, choices: RandomChoices): number =>
  choices.pick(clients.length > 1 ? clients.slice(0, -1) : clients);

/** A write reaches each server in less time. */
const WRITE_US = 100_000;

/** If there is a leader, a write must be answered, and reach all servers. */
export function writeLast(branch: Branch): void {
  const states = branch.run.world.states();
  const [leader, client] = [establishedLeader(states), branch.root.clients.at(-1)];
  if (leader === null || client === undefined) return;
  const through = serverAt(states, leader)?.config.leaderServes === false ? 'a follower' : leader;
  branch.add((at) => [{ at, write: { path: '/last', value: branch.depth + 1, through, client } }]);
  branch.play({ quietUs: WRITE_US, awaitsOwed: true });
}
