/** Faults of single clients of a program, each at one of its requests. */
import type { RandomChoices } from '../../run/randomChoices.ts';
import type { AuthoredFault, AuthoredStep } from '../../story/authored/authoredStep.ts';
import { ordinal } from '../../text/format.ts';

/** How many requests of one kind a program may make. */
const REQUESTS = [2, 5, 12, 30] as const;

export function drawClientFaults(
  choices: RandomChoices,
  servers: readonly number[],
): readonly AuthoredStep[] {
  const most = choices.pick(REQUESTS);
  const at = (operations: readonly string[], prefix = '') =>
    ({ at: '0s', on: `${prefix}${ordinal(choices.between(1, most))} ${choices.pick(operations)}` }) as const;
  const writes = ['write', 'write', 'create', 'delete', 'multi'];
  return Array.from({ length: choices.pick([0, 0, 1, 2, 4]) }, (): AuthoredStep => {
    switch (choices.below(6)) {
      case 0:
        return { ...at(['write', 'read']), loseRequest: 'any' };
      case 1:
      case 2:
        return { ...at(writes), loseReply: 'any' };
      case 3:
        return { ...at(writes), commitLate: 'any' };
      case 4:
        return { ...at(['request'], 'reply to '), disconnect: 'any' };
      default:
        return { ...at(['request'], choices.pick(['', 'reply to '])), ...drawIsolation(choices, servers) };
    }
  });
}

/** Sessions of programs last 4 s by default. */
const drawIsolation = (choices: RandomChoices, servers: readonly number[]): AuthoredFault => ({
  isolate: 'any',
  ...(servers.length > 2 && choices.chance(30) && { with: choices.pick(servers) }),
  ...(choices.chance(50) && { refuse: true }),
  for: `${choices.between(100, 9_000)}ms`,
});
