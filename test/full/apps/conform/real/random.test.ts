/** Random stories on real servers. `ZABLAB_REAL` names other servers than Debian's, and `ZABLAB_STORIES` how many stories. */
import { expect, it, onTestFinished } from 'vitest';
import { writeStory } from '../../../../../api/index.ts';
import { folderWith } from '../../../../cli/terminal.ts';
import { isFull } from '../../../../support/amount.ts';
import { DEBIAN, played } from './played.ts';
import { randomStory } from './randomStory.ts';

const { ZABLAB_REAL = DEBIAN, ZABLAB_STORIES = isFull ? '20' : '4', ZABLAB_PROPERTY_SEED = '' } = process.env;

it('most agree', async () => {
  const seeds = Array.from(
    { length: Number(ZABLAB_STORIES) },
    (_, index) => `${ZABLAB_PROPERTY_SEED}-${index}`,
  );
  const folder = folderWith(
    Object.fromEntries(seeds.map((seed) => [`${seed}.yaml`, writeStory(randomStory(seed))])),
  );
  onTestFinished(() => folder.remove());
  const { stories, counts } = await played(
    seeds.map((seed) => `${seed}.yaml`),
    folder.path,
    ZABLAB_REAL,
  );
  const others = stories
    .filter(({ answer }) => answer !== 'agrees')
    .map(({ story, text }) => `${story}: ${text}`);
  console.log([JSON.stringify(counts), ...others].join('\n'));
  // Threads of real servers race, so a few have no verdict. Twice the usual share, and two more, is no bad luck.
  expect(others.length).toBeLessThanOrEqual(2 + seeds.length / 10);
}, 7_200_000);
