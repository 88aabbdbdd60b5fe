/** Random faults for the story of an invariant. All of them end. */
import { type AuthoredFault, type AuthoredStep, duration, type Scenario } from '../../../scenarios/index.ts';
import { RandomChoices } from '../../../scenarios/run/randomChoices.ts';

/** @param servers - Those that faults may hit; none: only the delays differ. */
export function withFaults(
  story: Scenario,
  seed: string,
  servers: readonly number[],
  untilUs: number,
): Scenario {
  const choices = new RandomChoices(seed, 'invariant');
  const count = servers.length === 0 ? 0 : choices.between(1, 5);
  const endMs = Math.max(1, Math.floor(untilUs / 1_000));
  const faults = Array.from({ length: count }, () => drawFault(choices, servers, endMs));
  return { ...story, seed, steps: [...story.steps, ...faults], until: duration(untilUs) };
}

function drawFault(choices: RandomChoices, servers: readonly number[], endMs: number): AuthoredStep {
  const at = `${choices.below(endMs)}ms`;
  if (choices.chance(40)) return { at, restart: 'leader' };
  const server = choices.pick(servers);
  const others = servers.filter((id) => id !== server);
  const fault = choices.pick<AuthoredFault>([
    { kill: server },
    { pause: server },
    ...(others.length === 0 ? [] : [{ partition: [[server], others] }]),
  ]);
  return { at, ...fault, for: `${choices.between(100, 8_000)}ms` };
}
