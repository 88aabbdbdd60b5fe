/** The shared options with every command: each takes effect, or is refused. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { commands } from '../../../cli/commands/commandTable.ts';
import { fuzzSetting } from '../../../cli/search/fuzzOptions.ts';
import type { FuzzOptions } from '../../../api/index.ts';
import { drawStory } from '../../../search/fuzz/drawStory.ts';
import { drawSwarm } from '../../../search/fuzz/swarm.ts';
import { folderWith, smallStory } from '../../cli/terminal.ts';
import { zablab } from './withCode.ts';

const folder = folderWith({
  'good.yaml': smallStory,
  'unmet.yaml': smallStory.replace('leader: any', 'leader: none'),
  // Violates a property only with an even number of servers.
  'half.yaml': smallStory.replace('servers: 3', 'servers: 3, variants: [half-is-a-quorum]'),
  'fails.mjs': 'export default async function (client) { throw new Error("no"); }',
  'zoo.cfg': 'tickTime=500\ndataDir=/data\nclientPort=2181\n',
});
afterAll(() => folder.remove());

const typed = (line: string) =>
  zablab(line.split(' '), {
    directory: folder.path,
    env: { ZABLAB_PAGE: 'http://127.0.0.1:4173/' },
    interrupts: line.startsWith('serve'),
  });

const ALL = '--servers 4 --release 3.5.9 --seed x --set tickTime=700';
const changedStory = { seed: 'x', ensemble: { servers: 4, release: '3.5.9', tickTime: 700 } };
const read = (name: string): string => readFileSync(join(folder.path, name), 'utf8');

it.each([
  ['run good.yaml --trace out.ndjson', 'scenario'],
  ['run fails.mjs --record out.ndjson', 'story'],
  ['run fails.mjs --story good.yaml --record out.ndjson', 'story'],
  ['shell --record out.ndjson ls /', 'story'],
  ['serve --port 0 --record out.ndjson', 'story'],
  ['serve good.yaml --port 0 --record out.ndjson', 'story'],
])('%s runs the changed story', async (line, key) => {
  const name = `${line.replaceAll(/\W/g, '')}.ndjson`;
  await typed(`${line.replace('out.ndjson', name)} ${ALL}`);
  expect(JSON.parse(read(name).split('\n')[0] ?? '')).toMatchObject({ [key]: changedStory });
});

it.each([
  ['view good.yaml', /&servers=4&release=3.5.9&seed=x&tickTime=700/],
  ['diff good.yaml', /"good --servers 4 --release 3.5.9 --set tickTime=700","seed":"x".*"equal":false/],
  ['check unmet.yaml', /found: 4 leads.*"seed":"x"/],
  ['check fails.mjs', new RegExp(`run fails.mjs ${ALL}`.replaceAll(' ', '","'))],
  ['run fails.mjs --fuzz 1', /run fails.mjs --servers 4 --release 3.5.9 --set tickTime=700 --seed x\/1/],
  ['explain half.yaml', /"seed":"x".*2 of 4/],
  ['diagnose half.yaml', /"seed":"x".*"violated"/],
  ['shrink half.yaml --out short.json', /"property":"quorum behind a decision","file":"short.json"/],
  ['measure --runs 1', /"change":"tickTime=700"/],
  ['fuzz --runs 1', /"release":"3.5.9".*"settings":\["tickTime=700"\],"servers":4,"seed":"x"/],
])('%s prints the changed run as JSON', async (line, expected) => {
  const { out, err } = await typed(`${line} ${ALL} --json`);
  expect(out, err).not.toBe('');
  expect(JSON.stringify(JSON.parse(out))).toMatch(expected);
});

it.each(ALL.split(/ (?=--)/))('%s makes another search for explore', async (option) => {
  const line = 'explore good.yaml --states 1 --save search.bin';
  expect((await typed(line)).code).toBe(3);
  expect(await typed(`${line} ${option}`)).toMatchObject({
    code: 2,
    err: expect.stringContaining('search.bin') as string,
  });
});

it('diagnose repeats the options in the commands that it prints', async () => {
  expect((await typed(`diagnose half.yaml ${ALL}`)).out).toContain(`zablab explain half.yaml ${ALL}`);
});

it('a campaign draws stories with the settings, and names them in its commands', () => {
  const { options, drawOptions } = fuzzSetting({ set: ['tickTime=700', 'forceSync=no', 'servers=4'] });
  const swarm = drawSwarm(options as FuzzOptions, '1/1');
  expect(swarm).toMatchObject({ tickTime: 700, servers: 4 });
  expect(drawStory(swarm, '1/1').ensemble).toMatchObject({ tickTime: 700, forceSync: false });
  expect(drawOptions.join(' ')).toContain('--servers 4 --set tickTime=700 --set forceSync=no');
});

it('serve takes its servers and settings from a zoo.cfg', async () => {
  const { out } = await typed('serve zoo.cfg --port 0 --set tickTime=700 --record cfg.ndjson');
  expect(out).toMatch(/^127\.0\.0\.1:\d+\n/);
  expect(read('cfg.ndjson')).toContain('"zooCfg":"tickTime=700\\ndataDir=/data');
});

const withoutEnsemble = ['list', 'check-history', 'replay', 'report', 'worker'];

it.each([
  ...['servers', 'release', 'seed', 'set'].map((key) => [key, withoutEnsemble] as const),
  ['json', ['shell', 'worker']] as const,
])('--%s is refused only by %j', async (key, refusing) => {
  expect(commands.filter(({ options }) => !(key in options)).map(({ name }) => name)).toEqual(refusing);
  for (const name of refusing)
    expect(await typed(`${name} --${key}`)).toMatchObject({
      code: 2,
      err: expect.stringContaining(`--${key} does not apply to "zablab ${name}"`) as string,
    });
});

it.each([
  'measure --servers 1 --set servers=2 --runs 1',
  'run good.yaml --release 3.4.5 --set release=3.8.0',
])('%s uses --set beside the option', async (line) => {
  expect((await typed(line)).code).toBe(0);
});

it.each([
  ['fuzz --set until=1s', '--set until does not apply'],
  ['fuzz --set start.1=1s', '--set start.1 does not apply'],
  ['fuzz --set tikTime=1', 'did you mean "tickTime"'],
  ['fuzz --bug 4643 --set variants=no-trunc', 'cannot be combined'],
  ['fuzz --profile clients --search phases', 'cannot be combined'],
  ['serve zoo.cfg --story good.yaml', 'cannot be combined'],
  ['run fails.mjs --detail', '--detail is for stories'],
  ['run good.yaml --seed 5 --set seed=3', '--seed and --set seed cannot be combined'],
  ['check good.yaml --junit a.xml --junit b.xml', 'given twice'],
  ['check good.yaml --workers 2', '--workers needs --fuzz'],
  ['check good.yaml --exclude nothing', 'no file or folder in the paths matches'],
  ['check --fuzz 2 --shard 1/4', '--fuzz: expected at least one run for each of the 4 shards'],
  ['fuzz fails.mjs --full', 'cannot be combined'],
  ['fuzz --profile clients --full', 'cannot be combined'],
  ['check --release 9', 'unknown release'],
])('%s is refused', async (line, text) => {
  expect(await typed(line)).toEqual({ code: 2, out: '', err: expect.stringContaining(text) as string });
});
