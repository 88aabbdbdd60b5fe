/** Each command simulates a release as it was shipped, and says so if it has zablab's fixes instead. */
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { anyStory } from 'zablab/vitest';
import { DEFAULT_RELEASE, openBugs } from '../../model/index.ts';
import { publishedReleases } from '../../model/nearestRelease.ts';
import type { Scenario } from '../../scenarios/story/authored/scenario.ts';
import { changed, withEnsemble } from '../../scenarios/story/parts.ts';
import { storedFailure } from '../../tools/generate/pins/storedFailures.ts';
import { isFull } from '../support/amount.ts';
import { given } from '../support/given.ts';
import { folderWith, zablab } from './terminal.ts';

const FIXES = /with\szablab's\sfixes/g;
const numRuns = isFull ? 60 : 4;

/** The steps that show an open bug, in a story that names neither a bug nor a release. */
const showing = (bug: string): Scenario =>
  withEnsemble(changed(given(storedFailure(bug)), { bugs: undefined }), {
    variants: undefined,
    release: undefined,
  });

const anyPlainStory = fc.oneof(
  anyStory({ servers: [3, 4], faultsMax: 3, busyMs: 2_000, tailMs: 3_000 }),
  fc.constantFrom(...openBugs.filter((bug) => storedFailure(bug) !== null)).map(showing),
);

const search = ['--runs', '2', '--workers', '1'];
const anyCommand = fc.constantFrom(
  ['run'],
  ['check'],
  ['explain'],
  ['diagnose'],
  ['fuzz', ...search],
  ['fuzz', '--find', 'lost-write', ...search],
);

async function answerTo(story: Scenario, words: readonly string[]) {
  const folder = folderWith({ 'story.yaml': JSON.stringify(story) });
  try {
    return await zablab([...words, 'story.yaml'], { directory: folder.path });
  } finally {
    folder.remove();
  }
}

/** The exit code, and each verdict and digest of the JSON. */
async function resultOf(story: Scenario, words: readonly string[]) {
  const { code, out } = await answerTo(story, [...words, '--json']);
  return { code, values: out.match(/"(?:verdict|digest|ok)": .*/g) };
}

it('naming the default release changes no result', { timeout: 600_000 }, async () => {
  const property = fc.asyncProperty(anyPlainStory, anyCommand, async (story, command) => {
    const result = await resultOf(story, command);
    expect(await resultOf(story, [...command, '--release', DEFAULT_RELEASE])).toEqual(result);
    expect(await resultOf(withEnsemble(story, { release: DEFAULT_RELEASE }), command)).toEqual(result);
  });
  await fc.assert(property, { numRuns, examples: [[showing('deleted-log-stays-open'), ['check']]] });
});

it('a pass under the name of a release passes with --bugs as-released', { timeout: 600_000 }, async () => {
  const anyRelease = fc.option(fc.constantFrom(...publishedReleases()), { freq: 2 });
  const property = fc.asyncProperty(
    anyPlainStory,
    anyCommand,
    anyRelease,
    async (story, command, release) => {
      const words = release === null ? command : [...command, '--release', release];
      const { code, out } = await answerTo(story, words);
      expect(out).not.toMatch(FIXES);
      const shipped = code === 0 ? await answerTo(story, [...words, '--bugs', 'as-released']) : { code };
      expect(shipped.code).toBe(code);
    },
  );
  await fc.assert(property, { numRuns, examples: [[showing('deleted-log-stays-open'), ['run'], null]] });
});

it.each([
  ['run', 1],
  ['run fresh-five --release 3.8.0', 1],
  ['run all-at-once --set zxid.2=1.9 --set epoch.1=2', 1],
  ['run rolling-restart', 0],
  ['run rolling-restart --bugs fixed', 1],
  ['run --servers 5', 0],
  ['run --do "2s kill leader"', 0],
  ['run --servers 5 --do "2s kill leader" --bugs fixed', 1],
])('zablab %s passes, and names the fixes %i times', async (line, times) => {
  const { code, out } = await zablab(given(line.match(/(?<=")\d[^"]*|[^\s"]+/g)));
  expect([code, [...out.matchAll(FIXES)].length]).toEqual([0, times]);
});

it('a run that the user makes up has the bugs of the release', async () => {
  const posed = ['--set', 'zxid.2=1.9', '--set', 'epoch.1=2'];
  const { code, out } = await zablab(['run', '--servers', '3', ...posed]);
  expect(code).toBe(1);
  expect(out).toContain('trunc-keeps-next');
});
