/** `check PATH` checks that path alone, unless an option asks for the built-in stories. */
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { stories } from '../../scenarios/story/builtIn/stories.ts';
import { folderWith, smallStory, zablab } from './terminal.ts';

const folder = folderWith({ 'own.yaml': smallStory });
mkdirSync(join(folder.path, 'notes'));
writeFileSync(join(folder.path, 'notes/README.md'), 'No story is here.\n');
afterAll(() => folder.remove());

const check = (line: string) => zablab(['check', ...line.split(' ')], { directory: folder.path });

/** The first built-in story, and the first file after all of them. */
const SHARD = `--shard 1/${stories.length}`;

it.each([
  ['own.yaml', ['own.yaml']],
  ['own.yaml --no-built-in', ['own.yaml']],
  ['own.yaml --fuzz 1 --workers 1', ['own.yaml', 'own.yaml']],
  [`own.yaml --built-in ${SHARD}`, [stories[0]?.name, 'own.yaml']],
  [SHARD, [stories[0]?.name]],
  [`--built-in ${SHARD}`, [stories[0]?.name]],
])('check %s checks %j', async (line, names) => {
  const { code, out } = await check(`${line} --json`);
  expect([code, JSON.parse(out)]).toMatchObject([0, { checked: names.map((name) => ({ name })) }]);
});

it.each([
  ['notes', 'notes: this folder contains no story'],
  ['notes --built-in', 'notes: this folder contains no story'],
  ['own.yaml notes', 'notes: this folder contains no story'],
  ['own.yaml --exclude own.yaml', '--exclude leaves nothing to check'],
  ['--no-built-in', 'leaves nothing to check'],
  ['own.yaml --built-in --no-built-in', '--built-in and --no-built-in cannot be combined'],
])('check %s is refused', async (line, text) => {
  expect(await check(line)).toEqual({ code: 2, out: '', err: expect.stringContaining(text) as string });
});

it.each(['. own.yaml', 'own.yaml notes --exclude *.md'])('check %s passes', async (line) => {
  expect((await check(line)).code).toBe(0);
});
