/** However the runs of a search are divided, repeated and ordered, they add up to the same. */
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { asOneRun, together } from '../../scenarios/run/account/account.ts';
import { failureEntry } from '../../scenarios/run/account/accountOf.ts';
import { fuzzLoop } from '../../search/fuzzLoop.ts';
import { numberIn, type Outcome, type Subject } from '../../search/subject.ts';
import {
  accountOfTally,
  type Chunk,
  merge,
  NO_RUNS,
  probeNames,
  type Tally,
  tallyOf,
} from '../../search/tally.ts';
import { mergedFrom } from '../cli/results.ts';
import { isFull } from '../support/amount.ts';

const [small, name] = [fc.nat(3), fc.constantFrom('a', 'b', 'constructor')];
const anyRun = fc
  .record({
    account: fc.uniqueArray(
      fc.record({
        kind: fc.constant('expectation'),
        name,
        outcome: fc.constantFrom('seen', 'missed', 'bad'),
        text: name.map((en) => ({ en })),
      }),
      { selector: (entry) => entry.name },
    ),
    failure: fc.option(fc.record({ property: name, event: small, atUs: small, message: name }), { freq: 2 }),
    events: fc.nat(1_000),
    digest: name,
    requests: small,
    faults: small,
    isCutShort: fc.boolean(),
    verdicts: fc.tuple(
      fc.record({ name, mood: fc.constant('always'), exercised: small }),
      fc.record({
        name: fc.constantFrom(...probeNames.slice(0, 2)),
        mood: fc.constant('sometimes'),
        held: fc.boolean(),
      }),
    ),
    convergence: fc.oneof(
      fc.record({ kind: fc.constant('recoverable'), tookMs: small, tickTime: small }),
      fc
        .constantFrom('fuzz.ownFaults', 'account.cutShort')
        .map((id) => ({ kind: 'unrecoverable', because: { id, params: {} } })),
    ),
    guided: fc.option(fc.record({ runs: fc.constant(1), branches: small, loops: small }), { nil: undefined }),
    overlap: fc.record({
      splitBrain: fc.constantFrom('none', 'seen', 'unknown'),
      tickTime: small,
      longestUs: fc.record({ leading: small }, { requiredKeys: [] }),
    }),
  })
  .map(
    (run) =>
      ({
        ...run,
        account: [...run.account, ...(run.failure ? [failureEntry(run.failure)] : [])],
      }) as unknown as Outcome,
  );
const anyRuns = fc.array(anyRun, { minLength: 1, maxLength: 30, size: 'max' });
const numRuns = isFull ? 100 : 15;
const anyCuts = fc.array(fc.nat(30));
const anyOrder = fc.iterator(fc.noBias(fc.nat()), { minLength: Infinity });

async function chunksOf(runs: readonly Outcome[], cuts: readonly number[]): Promise<Chunk[]> {
  const subject = { draw: numberIn, play: (index: number) => runs[index] } as unknown as Subject;
  const starts = [...runs.keys()].filter((index) => index === 0 || cuts.includes(index));
  const chunks: Chunk[] = [];
  for (const [at, from] of starts.entries())
    for await (const soFar of fuzzLoop(subject, {
      campaign: '1',
      from,
      count: (starts[at + 1] ?? runs.length) - from,
    }))
      chunks[at] = soFar;
  return chunks;
}

const takeAny = <Item>(items: Item[], order: Iterator<number>): Item =>
  items.splice(Number(order.next().value) % items.length, 1)[0] as Item;
const visible = (tally: Tally) => ({ ...tally, entries: accountOfTally(tally) });
const eventsOf = (runs: readonly Outcome[]): number => runs.reduce((sum, run) => sum + run.events, 0);

it('any chunks, merged in any order and grouping, give the tally of all runs', () =>
  fc.assert(
    fc.property(anyRuns, anyCuts, anyOrder, async (runs, cuts, order) => {
      const parts = [NO_RUNS, ...(await chunksOf(runs, cuts)).map(tallyOf)];
      const atOnce = merge(...parts.toReversed());
      while (parts.length > 1) parts.push(merge(takeAny(parts, order), takeAny(parts, order)));
      expect(parts.map(visible)).toEqual((await chunksOf(runs, [])).map(tallyOf).map(visible));
      const [tally = NO_RUNS] = parts;
      expect(visible(atOnce)).toEqual(visible(tally));
      expect(tally).toMatchObject({ runs: runs.length, events: eventsOf(runs) });
      expect(accountOfTally(tally)).toEqual(together(...runs.map((run) => asOneRun(run.account))));
      for (const { property, first, others, runs: count } of tally.groups) {
        const failed = [...runs.keys()].filter((index) => runs[index]?.failure?.property === property);
        expect([count, first.index, ...others]).toEqual([failed.length, ...failed.slice(0, 6)]);
      }
    }),
    { numRuns },
  ));

const reportOf = (chunks: readonly Chunk[]) => {
  const stored = { type: 'chunk', campaign: 'c', at: '2026-01-01T00:00:00Z', ms: 1, fault: null };
  const {
    searches: _searches,
    speed: _speed,
    ...results
  } = mergedFrom(chunks.map((chunk) => JSON.stringify({ ...stored, ...chunk })).join('\n'));
  return results;
};

it('a report counts repeated runs once in any order of the lines, or says that it could not', () =>
  fc.assert(
    fc.property(
      anyRuns,
      anyCuts,
      anyCuts,
      fc.nat(30),
      anyOrder,
      async (runs, cuts, otherCuts, fewer, order) => {
        const chunks = [
          ...(await chunksOf(runs.slice(0, fewer), otherCuts)),
          ...(await chunksOf(runs, cuts)),
        ];
        const report = reportOf(chunks);
        expect(reportOf([...chunks].map(() => takeAny(chunks, order)))).toEqual(report);
        const { found, events, recoverable, exercised } = reportOf(await chunksOf(runs, []));
        const sums = report.countedTwice === 0 && { events, recoverable, exercised };
        expect(report).toMatchObject({ runs: runs.length, damaged: 0, found, ...sums });
      },
    ),
    { numRuns },
  ));

it.each([
  ['0-6 0-10', 0],
  ['0-5 5-10 0-3 3-8 8-10', 0],
  ['0-6 4-10', 2],
])('the chunks %s have 10 runs, of which %i count twice', async (ranges, countedTwice) => {
  const runs = await fc.sample(anyRun, { numRuns: 10 });
  const chunks: Chunk[] = [];
  for (const [from = 0, to] of ranges.split(' ').map((range) => range.split('-').map(Number)))
    chunks.push(...(await chunksOf(runs.slice(0, to), [from])).slice(-1));
  expect(reportOf(chunks)).toMatchObject({ runs: 10, countedTwice });
});

it('a failure counts even if another copy of its run has passed', () => {
  const passed = { reached: {}, unrecoverable: [], from: 0, runs: 9, digests: [], failures: [] };
  const failed = {
    ...passed,
    runs: 4,
    failures: [{ index: 3, failure: { property: 'a', event: 1, atUs: 1, message: null } }],
  };
  for (const chunks of [
    [passed, failed],
    [failed, passed],
  ])
    expect(reportOf(chunks)).toMatchObject({ runs: 9, found: [{ property: 'a', runs: 1, first: 3 }] });
});
