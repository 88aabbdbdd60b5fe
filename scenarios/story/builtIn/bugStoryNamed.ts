import { bugStories } from './generated/bugStories.ts';
import type { Story } from './story.ts';

/** Second names, which say what a story shows. */
const aliases: ReadonlyMap<string, string> = new Map([
  ['gap-in-diff-visible', 'zookeeper-2099'],
  ['snap-keeps-log-visible', 'snap-keeps-log'],
  ['snapshot-after-trunc-visible', 'zookeeper-1549'],
  ['log-writer-dies', 'zookeeper-4409'],
  ['empty-log-after-full-disk', 'zookeeper-2332'],
]);

/** Names of stories are in lower case; a JIRA id may also be written as JIRA does. */
export function bugStoryNamed(name: string): Story | undefined {
  const wanted = aliases.get(name) ?? name.replace(/^ZOOKEEPER-/, 'zookeeper-');
  return bugStories.find((story) => story.name === wanted);
}
