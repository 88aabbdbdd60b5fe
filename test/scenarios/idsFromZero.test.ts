/** Ids begin at 0, as ZooKeeper allows. */
import { expect, it } from 'vitest';
import { readStory, resolveScenario, runScenario, type RunResult } from '../../api/index.ts';

const run = (steps: string): RunResult =>
  runScenario(
    resolveScenario(
      readStory(`{ zablab: 3, ensemble: { servers: [0, 1, 2] }, steps: [${steps}], until: 30s }`).scenario,
    ),
  );

it('server 0 votes, follows and answers clients', () => {
  const result = run(`
    { at: 0s, start: all },
    { at: 5s, kill: 2 },
    { at: 10s, write: { path: /x, value: a, through: 0 } },
    { at: 15s, expect: { leader: 1 } },
    { at: 15s, expect: { answered: [/x] } },
    { at: 15s, expect: { value: { at: 0, path: /x, is: a } } },
    { at: 15s, expect: { state: { 0: FOLLOWING } } }`);
  expect(result.expectations.filter(({ met }) => !met)).toEqual([]);
  expect(result.isOk).toBe(true);
});

it('server 0 leads if no other has as much', () => {
  const result = run(`
    { at: 0s, start: all },
    { at: 5s, kill: 1 },
    { at: 6s, write: { path: /x, value: a, through: leader } },
    { at: 8s, kill: 2 },
    { at: 9s, start: 1 },
    { at: 20s, expect: { established: 0 } },
    { at: 20s, write: { path: /y, value: b, through: leader } }`);
  expect(result.leader).toBe(0);
  expect(result.isOk).toBe(true);
});
