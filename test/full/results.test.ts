/** Results of a campaign in a file: it continues after them, and `zablab report` merges them into a page. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import type { ChunkLine } from '../../cli/search/resultLines.ts';
import { linesIn, mergedFrom } from '../cli/results.ts';
import { type Answer, folderWith, zablab } from '../cli/terminal.ts';

const folder = folderWith({ 'note.txt': 'no results\n' });
afterAll(() => folder.remove());
const type = (...argv: readonly string[]): Promise<Answer> => zablab(argv, { directory: folder.path });
const campaign = [
  'fuzz',
  '--profile',
  'everything',
  '--bug',
  'half-is-a-quorum',
  '--servers',
  '4',
  '--workers',
  '1',
  '--runs',
  '20',
];
const pathOf = (name: string): string => join(folder.path, name);
const digestOf = ({ out }: Answer): string => /^digest +(\w{16})$/m.exec(out)?.[1] ?? '';

it('a campaign continues after its results, and the parts of a campaign are merged', async () => {
  const first = await type(...campaign, '--results', 'all.ndjson');
  const text = readFileSync(pathOf('all.ndjson'), 'utf8');
  const whole = mergedFrom(text);
  expect(whole.found).not.toEqual([]);
  expect(linesIn(text).map((line) => line.type)).toEqual([
    'campaign',
    'chunk',
    ...whole.found.map(() => 'failure'),
  ]);
  // As a process leaves it that is killed while it writes.
  writeFileSync(pathOf('all.ndjson'), `${text}{"type":"chu`);
  const again = await type(...campaign, '--results', 'all.ndjson');
  expect(digestOf(again)).toBe(digestOf(first));
  const after = readFileSync(pathOf('all.ndjson'), 'utf8');
  expect(after.match(/"type":"chunk"/g)).toHaveLength(1);
  expect(again.out).toContain('20 read from the file of results, and not run again');
  for (const part of ['1', '2'])
    await type(...campaign, '--shard', `${part}/2`, '--results', `part-${part}.ndjson`);
  const parts = ['part-1.ndjson', 'part-2.ndjson'];
  const merged = mergedFrom(parts.map((name) => readFileSync(pathOf(name), 'utf8')).join(''));
  expect(merged.runs).toBe(20);
  expect([merged.events, merged.reached]).toEqual([whole.events, whole.reached]);
  expect(merged.found).toMatchObject(
    whole.found.map(({ property, first: run, runs }) => ({ property, first: run, runs })),
  );
});

it('the page has each failure with a command and a link; foreign text stays text', async () => {
  const line = JSON.parse(readFileSync(pathOf('part-1.ndjson'), 'utf8').split('\n')[1] ?? '') as ChunkLine;
  const odd = line.failures.map((one) => ({ ...one, failure: { ...one.failure, property: '<script>' } }));
  writeFileSync(pathOf('odd.ndjson'), `${JSON.stringify({ ...line, campaign: 'x', failures: odd })}\n`);
  const { code, out } = await type('report', 'all.ndjson', 'odd.ndjson', '--out', 'r.html');
  expect(code).toBe(0);
  expect(out).toMatch(/^30 runs, \d violated properties: r\.html\n/);
  const page = readFileSync(pathOf('r.html'), 'utf8');
  const [found] = mergedFrom(readFileSync(pathOf('all.ndjson'), 'utf8')).found;
  expect(page).toContain(
    `<code>zablab fuzz --profile everything --servers 4 --bug half-is-a-quorum --seed 1 --only ${found?.first}`,
  );
  expect(page).toContain('<a href="http://127.0.0.1:4173/#run=');
  expect(page).toMatch(
    /<h3>(?:Split brain|Server \d leads without the votes).*<table class="evidence">.*bug half-is-a-quorum.*<pre>zablab: .*▶.*<a href/s,
  );
  expect(page).toContain('half-is-a-quorum (injected)');
  expect(page).not.toContain('<script');
  expect(page.match(/<svg /g)).toHaveLength(2);
});

it('reports wrong input', async () => {
  const wrong = async (...argv: readonly string[]): Promise<string> => {
    const { code, err } = await type(...argv);
    expect(code).toBe(2);
    return err;
  };
  expect(await wrong('report')).toMatch(/^zablab: missing results/);
  expect(await wrong('report', 'note.txt')).toMatch(/^zablab: note\.txt: expected results of "zablab fuzz/);
  expect(await wrong('report', 'all.ndjson', '--out', 'all.ndjson')).toMatch(/would be overwritten/);
  expect(await wrong('worker')).toMatch(/^zablab: missing queue/);
  expect(await wrong('worker', '--queue', 'http://x:1')).toMatch(/expected the address of a Redis server/);
});

it('counts the runs of chunks that overlap in part', async () => {
  await type('fuzz', '--runs', '4', '--workers', '1', '--results', 'overlap.ndjson');
  await type('fuzz', '--runs', '6', '--workers', '1', '--shard', '2/2', '--results', 'overlap.ndjson');
  expect((await type('report', 'overlap.ndjson')).out).toMatch(/^6 runs/);
});

it('does not append to another kind of file, or read an incomplete chunk', async () => {
  expect((await type('fuzz', '--runs', '1', '--results', 'note.txt')).code).toBe(2);
  expect(readFileSync(pathOf('note.txt'), 'utf8')).toBe('no results\n');
  expect(linesIn('{"type":"chunk","campaign":"x"}')).toEqual([]);
});

it('reads 15 million runs, and continues after them', async () => {
  const [heading = '', line = ''] = readFileSync(pathOf('all.ndjson'), 'utf8').split('\n');
  const chunk = { ...(JSON.parse(line) as ChunkLine), runs: 100, failures: [], digests: [], exercised: {} };
  const lines = Array.from({ length: 150_000 }, (_, index) =>
    JSON.stringify({ ...chunk, from: index * 100 }),
  );
  writeFileSync(pathOf('large.ndjson'), `${heading}\n${lines.join('\n')}\n`);
  expect((await type('report', 'large.ndjson')).out).toMatch(/^15,000,000 runs/);
  expect((await type(...campaign, '--results', 'large.ndjson')).out).toContain('runs already');
});
