/** The stories that come with zablab. `npm run stories` writes `generated/` from `scenarios/stories`; each build does that, too. */
import { bugStoryNamed } from './bugStoryNamed.ts';
import { stories } from './generated/stories.ts';
import type { Story } from './story.ts';

export { bugStories } from './generated/bugStories.ts';
export { stories };

export const storyNamed = (name: string): Story | undefined =>
  stories.find((story) => story.name === name) ?? bugStoryNamed(name);
