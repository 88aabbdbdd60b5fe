/** The split brains that the README, the tutorial and the list of open bugs show happen on real servers. */
import { readFileSync } from 'node:fs';
import { expect, it, onTestFinished } from 'vitest';
import { folderWith } from '../../../../cli/terminal.ts';
import { played } from './played.ts';

const flat = (text: string): string => text.replaceAll(/\s+/g, ' ').trim();

// `repo/tutorials.test.ts` does the search, which may find another story with the same bug.
it('the story of the README splits ZooKeeper 3.8.0', async () => {
  const [, block = ''] =
    /npx zablab fuzz .*--find [^]*?```text\n([^]*?)```/.exec(readFileSync('README.md', 'utf8')) ?? [];
  const story = block.split('\n\n')[1] ?? 'no story';
  const folder = folderWith({ 'split.yaml': story });
  onTestFinished(() => folder.remove());
  for (const page of ['tutorials/split-brain', 'zh-CN/tutorials/split-brain', 'zh-CN/README'])
    expect(flat(readFileSync(`docs/${page}.md`, 'utf8'))).toContain(flat(story));

  const { stories } = await played(['split.yaml', 'move-splits'], folder.path);
  const harmed = ['agrees', expect.arrayContaining(['split-brain', 'lost-write'])];
  expect(stories.map(({ answer, harms }) => [answer, harms.map(({ name }) => name)])).toEqual([
    harmed,
    harmed,
  ]);
}, 600_000);
