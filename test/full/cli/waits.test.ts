/** The runs and events that a command plays up to its finished report. If one rises, a wait has become longer. */
import { afterAll, afterEach, expect, it, vi } from 'vitest';
import { resolveScenario, runScenario, type Scenario } from '../../../api/index.ts';
import { files } from '../../../bench/workloads/waits.ts';
import { FailureFolder } from '../../../cli/search/failureFolder.ts';
import { type CampaignOptions, fuzzSetting } from '../../../cli/search/fuzzOptions.ts';
import { poolOfThisThread } from '../../../cli/search/pool.ts';
import { subjectOf } from '../../../cli/search/subjects.ts';
import { contextOf } from '../../../cli/terminal/context.ts';
import { processIo } from '../../../cli/terminal/io.ts';
import { World } from '../../../sim/index.ts';
import { storedFailure } from '../../../tools/generate/pins/storedFailures.ts';
import { folderWith, zablab } from '../../cli/terminal.ts';
import { given } from '../../support/given.ts';
import { runSearch } from '../../../cli/search/runSearch.ts';
import { originOf } from '../../../cli/search/failureReport.ts';

const folder = folderWith({ 'failing.yaml': (files['failing.yaml'] ?? '').replace('6000', '300') });
afterAll(() => folder.remove());
afterEach(() => void vi.restoreAllMocks());

async function counted<Result>(work: () => Promise<Result>) {
  const create = vi.spyOn(World, 'create');
  // A spy would keep each call.
  const step = Object.getOwnPropertyDescriptor(World.prototype, 'step')?.value as (us: number) => boolean;
  let events = 0;
  World.prototype.step = function (untilUs: number) {
    const hasStepped = step.call(this, untilUs);
    events += Number(hasStepped);
    return hasStepped;
  };
  try {
    return { ...(await work()), played: [create.mock.calls.length, events] };
  } finally {
    World.prototype.step = step;
  }
}

/**
 * As `zablab fuzz`, but in this thread, where it can be counted.
 * @param stories - They take the place of the random runs, in turn.
 */
async function searched(typed: CampaignOptions, ...stories: readonly Scenario[]) {
  const context = contextOf({ ...processIo(), directory: folder.path }, 'en');
  const setting = fuzzSetting(typed);
  const random = await subjectOf(setting.options);
  const draw = (seed: string) => ({
    story: given(stories[Number(seed.split('/')[1]) % stories.length]),
    kept: 0,
  });
  const subject = stories.length === 0 ? random : { ...random, draw };
  const kept = { folder: new FailureFolder(undefined, context.io), page: 'http://localhost/' };
  const around = { pool: poolOfThisThread(() => subject), origin: originOf(setting, kept) };
  const { summary, reports } = await runSearch(subject, setting, around, context);
  return {
    runs: summary.runs,
    steps: reports.map(({ story }) => story.steps.length),
    bugs: reports.flatMap(({ record }) => record.knownBug?.names ?? []),
  };
}

it('a failing run, which says what it is doing', async () => {
  const terminal = { directory: folder.path, isErrorTTY: true };
  const { out, err, played } = await counted(() => zablab(['run', 'failing.yaml'], terminal));
  expect(played).toEqual([24, 203_243]);
  expect(out).toContain('the outcome depends on ZOOKEEPER-4882');
  expect(err).toMatch(/ events\r[^]*looking for the cause of the failure\r +\r$/);
});

// Its first runs are guided. They draw from a list of their own, which a new kind of fault does not change.
it('the search for a split brain', async () => {
  expect(await counted(() => searched({ find: 'split-brain', bugs: 'as-released' }))).toMatchObject({
    runs: 21,
    steps: [6],
    played: [295, 401_851],
  });
});

it('the search for a bug, which ends when it is found', async () => {
  const found = await counted(() =>
    searched({ bug: 'ack-before-sync' }, given(storedFailure('ack-before-sync'))),
  );
  expect(found).toMatchObject({ runs: 1, played: [169, 5_878] });
});

it('also in an old release, which has other bugs', async () => {
  const release = '3.8.0' as const;
  const stories = ['ZOOKEEPER-4643', 'ZOOKEEPER-4394'].map((bug) => {
    const story = given(storedFailure(bug));
    return { ...story, ensemble: { ...story.ensemble, release } };
  });
  for (const story of stories) expect(runScenario(resolveScenario(story)).verdict).toBe('failed');
  const found = await searched({ bug: '4394', release }, ...stories);
  expect(found).toMatchObject({ runs: 2, bugs: ['ZOOKEEPER-4394'] });
});

it.each([{ runs: '1000' }, { for: '1m' }, { set: ['tickTime=500'] }])('but not with %j', (more) => {
  expect(fuzzSetting({ bug: 'ack-before-sync', ...more }).options).not.toHaveProperty('endsAtBug');
});
