/** What hosts clients, or draws stories for a test, has the release as it was shipped, and says so if it has zablab's fixes. */
import { spawnSync } from 'node:child_process';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { anyStory } from '../../api/fastCheck.ts';
import { bugModeOf } from '../../scenarios/story/resolve/bugMode.ts';

const FIXES = /with\szablab's\sfixes/g;

it.each([
  [[], 0],
  [['--bugs', 'fixed'], 1],
])('serve %j names the fixes %i times', (options, times) => {
  const words = ['dist/bin/main.cjs', 'serve', '--port', '0', ...options];
  const { stderr, status } = spawnSync(process.execPath, words, { input: 'quit\n', encoding: 'utf8' });
  expect([status, stderr.match(FIXES)?.length ?? 0]).toEqual([0, times]);
});

it.each([
  [{}, 'as-released'],
  [{ release: '3.8.4' }, 'as-released'],
  [{ release: '3.8.4', bugs: 'fixed' }, 'fixed'],
] as const)('the stories of anyStory(%j) are %s', async (constraints, mode) => {
  expect((await fc.sample(anyStory(constraints), { numRuns: 2 })).map(bugModeOf)).toEqual([mode, mode]);
});
