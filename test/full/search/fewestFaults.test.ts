/** The one search of a story finds the same small numbers, whatever is asked of it. Few kinds of faults keep these searches short. */
import { expect, it } from 'vitest';
import { missedIn } from '../../../scenarios/run/account/account.ts';
import { playStory } from '../../../scenarios/run/play.ts';
import { resolveScenario } from '../../../scenarios/story/resolve/resolve.ts';
import { inThisThread } from '../../../search/driver.ts';
import { addedKinds } from '../../../search/faultLimits.ts';
import {
  clientSearch,
  type GuaranteeOptions,
  guaranteeSearch,
} from '../../../search/guarantees/guaranteeSearch.ts';
import { accountOfTally, counterexamplesToShow } from '../../../search/tally.ts';
import { oneIn } from '../../support/amount.ts';

const storyOf = (ensemble: object) =>
  ({
    zablab: 3,
    ensemble: { servers: 3, ...ensemble },
    steps: [{ at: '0s', start: 'all' }],
    until: '30s',
  }) as const;

const OF_DISKS = { story: storyOf({}), verbs: ['failDisk', 'powerOff'] };

async function singleFaults(options: GuaranteeOptions) {
  const subject = guaranteeSearch(options);
  const tally = await inThisThread(subject, {
    seed: options.seed ?? '',
    first: 0,
    runs: subject.listed?.runs ?? 0,
  });
  const rows = counterexamplesToShow(tally).map(({ broken }) => broken);
  return { tally, listed: subject.listed, lost: rows.filter(({ name }) => name === 'lost-write') };
}

it.each(oneIn(3, ['a', 'b', 'c']))(
  'one more fault after a disk error loses a write, also for --find: seed %s',
  async (seed) => {
    const { tally, listed, lost } = await singleFaults({ ...OF_DISKS, seed });
    expect(tally.tried?.singleFaults).toBe(listed?.faults);
    expect(lost[0]).toEqual({ name: 'lost-write', faults: 2, needsFailingDisk: true });
    const { harmed } = (await singleFaults({ ...OF_DISKS, seed, find: 'lost-write', maxFaults: 2 })).tally;
    expect(harmed?.drawn && addedKinds(harmed.drawn.story, 1)).toEqual(['failDisk', 'powerOff']);
  },
);

it.each(oneIn(3, ['a', 'b', 'c']))(
  'a crash in the recovery from another crash gives different data, with healthy disks: seed %s',
  async (seed) => {
    const subject = guaranteeSearch({ story: storyOf({}), verbs: ['kill', 'partition'], seed });
    const tally = await inThisThread(subject, { seed, first: 0, runs: subject.listed?.plannedRuns ?? 0 });
    expect(counterexamplesToShow(tally).map(({ broken }) => broken)).toContainEqual({
      name: 'different-data',
      faults: 2,
      needsFailingDisk: false,
    });
  },
);

it.each(oneIn(3, ['a', 'b', 'c']))(
  'on 3.5.9, one power failure loses a write that a late server has got in a snapshot: seed %s',
  async (seed) => {
    const { lost } = await singleFaults({ story: storyOf({ release: '3.5.9' }), verbs: ['powerOff'], seed });
    expect(lost).toEqual([{ name: 'lost-write', faults: 1, needsFailingDisk: false }]);
  },
);

it('the harm of an accepted bug stays in its row, and its combinations count as tried', async () => {
  const { lost, tally } = await singleFaults({ ...OF_DISKS, seed: 'a', accept: ['all'] });
  expect(lost).toEqual([{ name: 'lost-write', faults: 2, needsFailingDisk: true, excuse: 'accepted' }]);
  expect(tally.tried?.combinations).toBeGreaterThan(100);
});

it.each([
  [['pause'], true],
  [['slowDisk'], false],
])('with the faults %j, a lock counts as tried: %s', async (verbs, isTried) => {
  const subject = clientSearch({ story: storyOf({}), verbs }, 'two-lock-holders');
  const { tried } = await inThisThread(subject, { seed: '1', first: 0, runs: 1 });
  expect((tried?.withClients ?? 0) > 0).toBe(isTried);
});

it('no accepted bug excuses forceSync=no, and the search goes on after that harm', async () => {
  const options = { story: storyOf({ forceSync: false }), verbs: ['powerOff'], seed: 'a', accept: ['all'] };
  const { tally, listed, lost } = await singleFaults(options);
  expect(lost).toEqual([{ name: 'lost-write', faults: 1, needsFailingDisk: false }]);
  expect(tally.tried?.singleFaults).toBe(listed?.faults);
});

it('a standalone server that exits at an error of its disk leaves the table with a verdict', async () => {
  const subject = guaranteeSearch({ story: storyOf({ servers: 1 }), seed: 'a' });
  const tally = await inThisThread(subject, { seed: 'a', first: 0, runs: subject.listed?.defaultRuns ?? 0 });
  expect(tally.unrecoverable).not.toEqual([]);
  expect(missedIn(accountOfTally(tally))).toEqual([]);
});

it.each([
  ['stale-read', {}, undefined, ['pause']],
  ['stale-read', { release: '3.4.14' }, undefined, ['pause']],
  ['stale-read', { servers: 1 }, undefined, undefined],
  ['two-lock-holders', { servers: 1 }, undefined, ['pauseClient']],
  ['two-lock-holders', {}, ['partition', 'restart'], ['partition', 'restart']],
  ['two-lock-holders', {}, ['slowDisk'], undefined],
] as const)('%s with %j and the faults %j takes %j', async (name, ensemble, verbs, kinds) => {
  const subject = clientSearch({ story: storyOf(ensemble), verbs }, name);
  const { last } = await inThisThread(subject, { seed: '1', first: 0, runs: 1 });
  expect(last?.drawn && addedKinds(last.drawn.story, 1)).toEqual(kinds);
  const replayed =
    last?.drawn && playStory(resolveScenario(last.drawn.story), { property: last.failure.property });
  expect(replayed?.failure).toEqual(last?.failure);
});
