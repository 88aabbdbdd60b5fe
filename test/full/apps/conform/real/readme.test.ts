/** The split brains that the tutorial and the list of open bugs show happen on real servers. */
import { readFileSync } from 'node:fs';
import { expect, it, onTestFinished } from 'vitest';
import { folderWith } from '../../../../cli/terminal.ts';
import { oneIn } from '../../../../support/amount.ts';
import { played } from './played.ts';

const storyIn = (page: string): string =>
  /^ *zablab: 3\n[^]*?^ *until: .*\n/m.exec(readFileSync(page, 'utf8'))?.[0] ?? 'no story';

it('the stories of the tutorial and of a move split ZooKeeper 3.8.0', async () => {
  const tutorial = storyIn('docs/tutorials/split-brain.md');
  const folder = folderWith({ 'tutorial.yaml': tutorial });
  onTestFinished(() => folder.remove());
  expect(storyIn('docs/zh-CN/tutorials/split-brain.md')).toBe(tutorial);

  const names = oneIn(2, ['tutorial.yaml', 'move-splits']);
  const { stories } = await played(names, folder.path);
  const harmed: unknown = ['agrees', expect.arrayContaining(['split-brain', 'lost-write'])];
  const found = stories.map(({ answer, harms }) => [answer, harms.map(({ name }) => name)]);
  expect(found, stories.map(({ text }) => text).join('\n')).toEqual(names.map(() => harmed));
}, 600_000);
