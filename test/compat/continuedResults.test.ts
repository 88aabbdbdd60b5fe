/** The command that has written a file of results continues it with the release and the bugs that it had. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { continuedSetting } from '../../cli/commands/fuzz/continuedSetting.ts';
import { openInput } from '../../cli/stories/storySource.ts';
import type { Io } from '../../cli/terminal/io.ts';
import { DEFAULT_RELEASE } from '../../model/index.ts';
import { folderWith, zablab } from '../cli/terminal.ts';
import { storedFolder } from './golden.ts';

const storyText = (ensemble: string, more = ''): string =>
  `zablab: 3\nensemble: { ${ensemble} }\nsteps: [{ at: 0s, start: all }]\n${more}`;
const folder = folderWith({
  'plain.yaml': storyText('servers: 3'),
  'named.yaml': storyText('servers: 3, release: 3.8.4'),
  'said.yaml': storyText('servers: 3', 'bugs: as-released'),
  'results.ndjson': readFileSync(join(storedFolder('b269c750'), 'results.ndjson')),
});
afterAll(() => folder.remove());
const io = { directory: folder.path, env: {} } as Io;

/** @param about - The other fields of the line of a campaign with these words. */
async function continued(words: string, about: object, typedWords = words) {
  const line = {
    type: 'campaign',
    campaign: 'c',
    results: 2,
    build: 'other',
    options: words.split(' '),
    ...about,
  };
  writeFileSync(join(folder.path, 'old.ndjson'), `${JSON.stringify(line)}\n`);
  const [file = '', ...options] = typedWords.split(/ ?--/);
  const typed = Object.fromEntries(options.map((option) => option.split(' ') as [string, string]));
  const input = file === '' ? null : openInput(file, ['story'], io);
  return await continuedSetting(input, { ...typed, results: 'old.ndjson' }, io);
}

it.each([
  ['--profile all', '0.6.0', '3.9.5 fixed'],
  ['--profile all --release 3.8.4', '0.6.0', '3.8.4 fixed'],
  ['--profile all --bugs as-released', '0.6.0', '3.9.5 as-released'],
  ['--profile all --bug no-trunc', '0.6.0', '3.9.5 fixed'],
  ['--profile all --find lost-write', '0.6.0', '3.9.5 fixed'],
  ['--profile all --find lost-write --release 3.8.4', '0.6.0', '3.8.4 as-released'],
  ['--profile all --find lost-write --release 3.8.4', '0.2.0', '3.8.4 fixed'],
  ['plain.yaml', '0.6.0', '3.9.5 fixed'],
  ['plain.yaml --find lost-write', '0.6.0', '3.9.5 as-released'],
  ['plain.yaml --bug no-trunc', '0.6.0', '3.9.5 as-released'],
  ['named.yaml', '0.6.0', '3.8.4 as-released'],
  ['said.yaml', '0.6.0', '3.9.5 as-released'],
  ['grow-at-once', '0.6.0', '3.9.5 fixed'],
  ['one-write --release 3.8.4', '0.6.0', '3.8.4 as-released'],
])('fuzz %s of %s has %s', async (words, zablab, expected) => {
  const { release, bugs } = await continued(`${words} --seed 1`, { zablab });
  expect(`${release} ${bugs}`).toBe(expected);
});

it('a built-in story keeps its expectations', async () => {
  const { options } = await continued('one-write --seed 1', { zablab: '0.6.0' });
  expect(options).not.toHaveProperty('isAdapted');
});

it('a campaign that says its release and its bugs keeps them', async () => {
  const said = { release: '3.9.4', bugs: 'fixed' };
  expect(await continued('plain.yaml --seed 1', { zablab: '0.7.0', ...said })).toMatchObject(said);
});

it('another search in the same file has the defaults', async () => {
  const setting = await continued('plain.yaml --seed 1', { zablab: '0.6.0' }, 'plain.yaml --seed 2');
  expect(setting).toMatchObject({ release: DEFAULT_RELEASE, bugs: 'as-released' });
});

it('the heading and the file say so, and the same command continues again', async () => {
  const words = 'fuzz --profile elections --workers 1 --results results.ndjson --runs'.split(' ');
  const typed = (runs: string) => zablab([...words, runs], { directory: folder.path, columns: 200 });
  expect((await typed('1')).out).toContain("ZooKeeper 3.9.5 with zablab's fixes");
  expect(readFileSync(join(folder.path, 'results.ndjson'), 'utf8')).toContain(
    '"--release","3.9.5","--bugs","fixed","--seed","1"],"release":"3.9.5","bugs":"fixed"',
  );
  expect((await typed('2')).out).toMatch(/1 run .*results\.ndjson|results\.ndjson.* 1 run/);
});
