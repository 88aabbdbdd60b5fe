/** Where the files of the built-in stories are, in the package or in a checkout. */
import { createRequire } from 'node:module';
import { dirname, join } from 'node:path';
import { storyNamed } from '../../scenarios/story/builtIn/stories.ts';

export const storyFolder = (): string =>
  join(dirname(createRequire(import.meta.url).resolve('zablab/package.json')), 'scenarios', 'stories');

/** @returns Null if no built-in story has this name. */
export function fileOfStory(name: string): string | null {
  const story = storyNamed(name);
  return story === undefined ? null : join(storyFolder(), story.group, `${story.name}.yaml`);
}
