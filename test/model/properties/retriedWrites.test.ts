/** A client that keeps trying while nothing is wrong must get a reply. */
import { expect, it } from 'vitest';
import { quietTail } from '../../../model/properties/quietTail.ts';
import { type Retries, withRetry } from '../../../model/properties/retriedWrites.ts';
import { playStory, resolveScenario, type Scenario } from '../../../api/index.ts';

/** @returns The number of the write, one each second and none answered, that is a violation; null: none of 30 is. */
function firstViolation(
  through: number,
  boundUs: number,
  ensemble: Scenario['ensemble'] = { servers: 3, leaderServes: false },
): number | null {
  const steps = [
    { at: '0s', start: 'all' },
    { at: '1s', write: { path: '/x', value: '1', through } },
  ] as const;
  const { world } = playStory(
    resolveScenario({ zablab: 3, ensemble: { clientExpiry: false, ...ensemble }, steps, until: '3s' }),
  ).run;
  const quiet = { ...quietTail.init(), calm: [1, 2, 3], boundUs };
  const process = world.ids.find((id) => world.stateOf(id)?.kind === 'client') ?? 0;
  let retries: readonly Retries[] = [];
  for (let number = 1; number <= 30; number++) {
    const data = { command: { do: 'write', session: 'own' } };
    const result = withRetry(
      retries,
      { kind: 'command', process, row: number, atUs: number * 1_000_000, data },
      quiet,
      world.states(),
    );
    if ('rows' in result) return number;
    retries = result;
  }
  return null;
}

it('more than ten writes without a reply, for longer than a recovery may take, are a violation', () => {
  expect([firstViolation(1, 1_000_000), firstViolation(1, 20_000_000)]).toEqual([11, 22]);
});

it('but not at a leader that serves no clients', () => {
  expect(firstViolation(3, 1_000_000)).toBeNull();
});

it('a standalone server owes a reply, too', () => {
  expect(firstViolation(1, 1_000_000, { servers: 1, standalone: true })).toBe(11);
});
