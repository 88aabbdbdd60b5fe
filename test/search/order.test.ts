/** The order of the search of a story, and which of its counterexamples it keeps. */
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { verdictOf } from '../../scenarios/run/account/account.ts';
import { PROPERTIES_JUDGED } from '../../scenarios/run/account/accountOf.ts';
import { looksAhead, runsAhead } from '../../search/guarantees/lookAhead.ts';
import { defaultRunsOf, firstRandomRun, orderFor, stageOf } from '../../search/guarantees/order.ts';
import { accountOfTally, counterexamplesToShow, merge, tallyOf } from '../../search/tally.ts';

it('each single fault is in one run, and all of them come before any combination', async () => {
  await fc.assert(
    fc.property(fc.integer({ min: 1, max: 60_000 }), (faults) => {
      const order = orderFor(faults, ['split-brain', 'lost-write', 'different-data']);
      const stages = Array.from({ length: defaultRunsOf(order) }, (_, run) => stageOf(run, order));
      expect([...new Set(stages.map(({ kind }) => kind))]).toEqual(['single', 'clients', 'levels', 'random']);
      expect(stages.findIndex(({ kind }) => kind === 'random')).toBe(firstRandomRun(order));
      const batches = stages.filter((stage) => stage.kind === 'single');
      expect(batches.map(({ from }) => from)).toEqual([0, ...batches.slice(0, -1).map(({ to }) => to)]);
      expect(batches.at(-1)?.from).toBeLessThan(faults);
      expect(Math.max(...batches.map(({ from, to }) => Math.min(to, faults) - from))).toBeLessThanOrEqual(
        200,
      );
    }),
    { seed: 1, numRuns: 30 },
  );
});

it('a search that looks ahead has the same runs, and begins with the levels for its harm', () => {
  const order = orderFor(25_000, ['split-brain', 'lost-write', 'different-data']);
  const runs = runsAhead(order, 'different-data');
  expect(runs.toSorted((a, b) => a - b)).toEqual(
    Array.from({ length: firstRandomRun(order) }, (_, run) => run),
  );
  expect(runs.slice(0, 2).map((run) => stageOf(run, order))).toMatchObject([
    { from: 0 },
    { aim: 'different-data' },
  ]);
  expect([looksAhead(order), looksAhead(orderFor(9_000, ['lost-write']))]).toEqual([true, false]);
});

const failure = { property: 'nothing answered is lost', event: 1, atUs: 1, message: null };
const drawn = { story: { zablab: 3, ensemble: { servers: 3 }, steps: [] }, kept: 0 } as const;

const runWith = (index: number, faults: number, more: object = {}) =>
  tallyOf({
    from: index,
    runs: 1,
    digests: [''],
    failures: [],
    account: [PROPERTIES_JUDGED],
    counterexamples: [
      { index, failure, drawn, broken: { name: 'lost-write', faults, needsFailingDisk: false, ...more } },
    ],
  });

const DISK = { needsFailingDisk: true };

it.each([
  ['the fewest faults, and of those the first run', [runWith(1, 3), runWith(2, 2), runWith(3, 2)], [2]],
  ['healthy disks as well, if the best needs a failing disk', [runWith(1, 2, DISK), runWith(2, 4)], [1, 2]],
  ['healthy disks alone, if they need no more faults', [runWith(1, 2, DISK), runWith(2, 2)], [2]],
  ['an accepted bug with fewer faults', [runWith(1, 2, { excuse: 'accepted' }), runWith(2, 3)], [2, 1]],
])('a row shows %s, in whichever order the runs are merged', (_, runs, shown) => {
  for (const all of [runs, runs.toReversed()])
    expect(counterexamplesToShow(merge(...all)).map(({ index }) => index)).toEqual(shown);
});

it.each([
  ['a harm', {}, 'failed'],
  ['an accepted harm', { excuse: 'accepted' }, 'passed'],
  ['two holders of a lock', { name: 'two-lock-holders' }, 'passed'],
])('%s: the verdict', (_, more, verdict) => {
  expect(verdictOf(accountOfTally(runWith(0, 1, more)))).toBe(verdict);
});
