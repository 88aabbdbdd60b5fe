/** Runs a built-in story as it was written, without the code for changes, files and links. */
import { loadStory, storyTitles } from '../../scenarios/story/builtIn/load.ts';
import type { Story } from '../../scenarios/story/builtIn/story.ts';
import { resolveListed, type UndecidedScenario } from '../../scenarios/story/resolve/resolveListed.ts';
import { executing } from './execute.ts';
import type { ExecutedRun, Progress } from './executeWith.ts';

/** @returns Null if no story that teaches has this name, or if it needs more code. */
export async function executingBuiltIn(name: string): Promise<Generator<Progress, ExecutedRun> | null> {
  const story = storyTitles.some((listed) => listed.name === name) ? await loadStory(name) : null;
  return story !== null && isUndecided(story) ? executing(resolveListed(story)) : null;
}

const isUndecided = (story: Story): story is Story & UndecidedScenario => story.decisions === undefined;
