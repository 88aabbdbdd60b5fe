/** A leader whose voter has changed its mind: how long it waits for a quorum that does not come. */
import { expect, it } from 'vitest';
import { resolveScenario, type RunResult, runScenario, type Scenario } from '../../../api/index.ts';
import type { AuthoredServerList } from '../../../scenarios/story/authored/authoredEnsemble.ts';

/** 1, 2 and 3 elect 3; then 2 hears of 4 and votes for it, so 3 never has a quorum of followers. */
const story = {
  zablab: 3,
  ensemble: { servers: 5, initLimit: 300, syncLimit: 10 },
  steps: [
    { at: '0s', start: 1 },
    { at: '1s', start: 2 },
    { at: '2s', start: 3 },
    { at: '2.1s', delay: [2, 1], latency: '50ms' },
    { at: '2.1s', delay: [2, 3], latency: '50ms' },
    { at: '2.1s', delay: [4, 1], latency: '50ms' },
    { at: '2.1s', delay: [4, 3], latency: '50ms' },
    { at: '2.2s', start: 4 },
  ],
  until: '30s',
} satisfies Scenario;

const run = (changes: Partial<AuthoredServerList>): RunResult =>
  runScenario(resolveScenario({ ...story, ensemble: { ...story.ensemble, ...changes } }));

it('is initLimit by default', () => {
  expect(run({}).elections).toEqual([]);
});

it('is maxTimeToWaitForEpoch at least, and then until that voter sends its next vote', () => {
  const [first] = run({ maxTimeToWaitForEpoch: 2_000 }).elections;
  expect(first?.leader).toBe(4);
  expect(first?.atUs).toBeGreaterThan(4_200_000);
  expect(first?.atUs).toBeLessThan(10_000_000);
});

it('is initLimit in releases before 3.6', () => {
  expect(run({ maxTimeToWaitForEpoch: 2_000, release: '3.5.9' }).elections).toEqual([]);
});
