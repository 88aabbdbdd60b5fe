/**
 * Stories of the default search on real servers. `ZABLAB_REAL` names other servers than Debian's, `ZABLAB_STORIES` how many stories, and
 * `ZABLAB_SEARCH` the seed of the search.
 */
import { expect, it, onTestFinished } from 'vitest';
import { scriptOf } from '../../../../../apps/conform/lockstep/script.ts';
import { beginRun, resolveScenario, writeStory } from '../../../../../api/index.ts';
import { applyChanges } from '../../../../../scenarios/story/intervention/applyChanges.ts';
import { endEarly } from '../../../../../scenarios/story/resolve/endEarly.ts';
import { fuzzCase, seedOfCase } from '../../../../../search/fuzz/fuzzCase.ts';
import { folderWith } from '../../../../cli/terminal.ts';
import { isFull } from '../../../../support/amount.ts';
import { DEBIAN, played } from './played.ts';

const { ZABLAB_REAL = DEBIAN, ZABLAB_STORIES = isFull ? '20' : '4', ZABLAB_PROPERTY_SEED = '' } = process.env;
const { ZABLAB_SEARCH = ZABLAB_PROPERTY_SEED } = process.env;

/** @returns The first that can be played, by file name. Each ends where the search ends it. */
function playable(count: number): Record<string, string> {
  const files: [string, string][] = [];
  for (let index = 0; files.length < count; index++) {
    const drawn = fuzzCase({ profile: 'all' }, seedOfCase(ZABLAB_SEARCH, index));
    const story = endEarly({ ...drawn.story, until: `${Math.ceil(drawn.played.run.world.nowUs / 1_000)}ms` });
    const resolved = resolveScenario(applyChanges(story, ['release=3.8.0', 'bugs=as-released'], []));
    if (scriptOf(resolved, beginRun(resolved)).obstacles.length === 0)
      files.push([`${index}.yaml`, writeStory(story)]);
  }
  return Object.fromEntries(files);
}

it('most agree, and the others have a race', async () => {
  const files = playable(Number(ZABLAB_STORIES));
  const folder = folderWith(files);
  onTestFinished(() => folder.remove());
  const { stories, counts } = await played(Object.keys(files), folder.path, ZABLAB_REAL);
  const others = stories
    .filter(({ answer }) => answer !== 'agrees')
    .map(({ story, text }) => `${story}: ${text}`);
  console.log([JSON.stringify(counts), ...others].join('\n'));
  // Twice the usual shares, and a little more, are no bad luck.
  expect(counts['differing']).toBeLessThanOrEqual(1 + stories.length / 25);
  expect(others.length).toBeLessThanOrEqual(2 + stories.length / 4);
}, 7_200_000);
