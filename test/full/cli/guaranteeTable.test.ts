/** The table of guarantees in each output. One power failure loses a write without `forceSync`, so the searches are short. */
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { widthOf } from '../../../cli/terminal/width.ts';
import { guaranteeNames } from '../../../search/guarantees/guarantee.ts';
import { folderWith } from '../../cli/terminal.ts';
import { given } from '../../support/given.ts';
import { zablab as command } from './withCode.ts';

const folder = folderWith({
  'weak.yaml':
    'zablab: 3\nensemble: { servers: 3, forceSync: false }\nsteps:\n  - { at: 0s, start: all }\nuntil: 30s\n',
});
afterAll(() => folder.remove());

interface Document {
  readonly guarantees: readonly Record<
    'name' | 'faults' | 'cause' | 'capsule' | 'result' | 'fails',
    unknown
  >[];
  readonly tried: readonly Record<'singleFaults' | 'allSingleFaults' | 'complete', unknown>[];
}

const zablab = (line: string) => command(line.split(' '), { directory: folder.path, columns: 100 });
const read = (name: string): string => readFileSync(join(folder.path, name), 'utf8');
const documentOf = async (line: string) => JSON.parse((await zablab(`${line} --json`)).out) as Document;
const answers = ({ guarantees }: Document) =>
  guarantees.map(({ name, faults, cause }) => [name, faults, cause]);

const LIMITS = '--faults powerOff --max-faults 1 --workers 1';
const SEARCH = `fuzz weak.yaml ${LIMITS} --runs all`;
const ROW = /^✗ answered writes survive +1: power failure .* your setting forceSync=no$/m;

it('ends the search, fits a screen in both languages, and its command explains the row', async () => {
  const [english, chinese] = [
    await zablab(`${SEARCH} --summary summary.md --junit junit.xml`),
    await zablab(`${SEARCH} --lang zh-CN`),
  ];
  for (const { code, out } of [english, chinese]) {
    const lines = out.trimEnd().split('\n');
    expect([code, lines.length <= 30, Math.max(...lines.map(widthOf)) <= 100], out).toEqual([1, true, true]);
  }
  expect(english.out).toMatch(ROW);
  expect(english.out).toMatch(/^\? one holder of a lock +not tried$/m);
  expect(english.out).not.toMatch(/\bsafe\b|\bproved\b/);
  expect(read('summary.md')).toMatch(/^\| ✗ answered writes survive \| `1: .*`remedy: set forceSync=yes`/m);
  expect(read('junit.xml')).toMatch(ROW);
  const explain = given(/answered writes survive[^]*?zablab (explain \S+)/.exec(english.out)?.[1]);
  expect((await zablab(explain)).out).toContain('Lost write');
});

it('has the same rows in check --fuzz and in merged shards, and a missing shard shows', async () => {
  const whole = await documentOf(SEARCH);
  expect(whole.guarantees.map(({ name }) => name)).toEqual(guaranteeNames);
  const lost = given(whole.guarantees[1]);
  expect(lost).toMatchObject({ faults: 1, cause: 'your setting forceSync=no', fails: true });
  expect(existsSync(join(folder.path, String(lost.capsule)))).toBe(true);

  expect((await zablab(`check weak.yaml ${LIMITS} --fuzz all`)).out).toMatch(ROW);

  for (const shard of [1, 2]) await zablab(`${SEARCH} --shard ${shard}/2 --results ${shard}.ndjson`);
  const merged = await documentOf('report 1.ndjson 2.ndjson --out page.html');
  expect([answers(merged), merged.tried]).toEqual([answers(whole), whole.tried]);
  expect(read('page.html')).toContain('<td>your setting forceSync=no</td>');
  const part = await zablab('report 1.ndjson --strict');
  expect(part.out).toMatch(/^tried: [\d,]+ of [\d,]+ single faults.*[^]*incomplete/m);
  expect(part.out).not.toContain('✓');

  // A shard that is killed has written its runs, and no shrunk failure.
  const runsOnly = (read('1.ndjson') + read('2.ndjson'))
    .split('\n')
    .filter((line) => !line.startsWith('{"type":"failure"'));
  writeFileSync(join(folder.path, 'killed.ndjson'), runsOnly.join('\n'));
  const killed = await zablab('report killed.ndjson --strict');
  expect(killed.code).toBe(1);
  expect(killed.out).toMatch(/^✗ answered writes survive +1: power failure +not shrunk or examined$/m);
});

it('a property that a broken row violates on the side gets no report without a run', async () => {
  const steps = ['0s, start: all', '20s, kill: 2', '21s, loseDisk: 2', '25s, start: 2'];
  writeFileSync(
    join(folder.path, 'wiped.yaml'),
    `zablab: 3\nensemble: { servers: 3, tickTime: 1000 }\nsteps:\n${steps.map((step) => `  - { at: ${step} }\n`).join('')}`,
  );
  const { code, out } = await zablab('fuzz wiped.yaml --faults cut,partition,restart --runs 110 --workers 1');
  expect([code, out]).toEqual([1, expect.stringContaining('your step 3 (loseDisk)')]);
  expect(out).not.toMatch(/^repeat .* --runs/m);
});

it.each([
  ['two-lock-holders', '✗ Two holders of a lock'],
  ['stale-read', '✗ Stale read'],
])('--find %s fails the search, and its report does not doubt the harm', async (name, headline) => {
  const { code, out } = await zablab(`fuzz weak.yaml --workers 1 --find ${name}`);
  expect([code, out.includes(headline), out.includes('before clients are harmed')], out).toEqual([
    1,
    true,
    false,
  ]);
});
