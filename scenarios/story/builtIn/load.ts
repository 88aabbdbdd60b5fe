/** The stories that come with zablab, by name and title; each is loaded when it is asked for: a bundler makes a file of each. */
import { contents } from './contents.ts';
import type { Story, StoryTitle } from './story.ts';

/** In the order in which to read them. */
export const storyTitles: readonly StoryTitle[] = contents.map(({ name, group, title }) => ({
  name,
  group,
  title,
}));

/** @returns Null if no story has this name. */
export const loadStory = (name: string): Promise<Story | null> =>
  contents.find((story) => story.name === name)?.load() ?? Promise.resolve(null);
