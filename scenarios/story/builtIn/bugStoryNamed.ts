import { currentName } from '../oldNames.ts';
import { bugStories } from './generated/bugStories.ts';
import type { Story } from './story.ts';

/** Names of stories are in lower case; a JIRA id may also be written as JIRA does. */
export function bugStoryNamed(name: string): Story | undefined {
  const wanted = currentName('stories', name).replace(/^ZOOKEEPER-/, 'zookeeper-');
  return bugStories.find((story) => story.name === wanted);
}
