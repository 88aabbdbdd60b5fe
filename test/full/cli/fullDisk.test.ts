/** An error of the disk hides no failure, and no text names a file that was not saved. */
import { spawnSync } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';
import { requireInvariant } from '../../../cli/entries/invariants/invariant.ts';
import { always, assertHolds } from '../../../cli/entries/test.ts';
import { linesIn } from '../../cli/results.ts';
import { binary } from '../../cli/host.ts';
import { folderWith } from '../../cli/terminal.ts';
import { client } from '../../search/execHost.ts';
import { fillDisk, isPosix } from '../../support/system.ts';
import { zablab } from './withCode.ts';

const inputs = {
  'two.yaml': `zablab: 3
ensemble: { servers: 4, variants: [half-is-a-quorum] }
steps:
  - { at: 0s, partition: [[1, 2], [3, 4]] }
  - { at: 0s, start: all }
until: 2s
`,
  'fails.mjs':
    'export default async (client) => {\n  await client.connect();\n  throw new Error("no luck");\n};\n',
  'never.mjs':
    'import { always } from "zablab/test";\nexport default { story: "one-write", claim: always(() => false) };\n',
};
const FUZZ = 'fuzz --bug half-is-a-quorum --profile elections --servers 4 --runs 3 --workers 1';

function laboratory(more: Readonly<Record<string, string>> = {}) {
  const folder = folderWith({ ...inputs, ...more });
  onTestFinished(() => folder.remove());
  const typed = (line: string, ...words: readonly string[]) =>
    zablab([...line.split(' '), ...words], { directory: folder.path, columns: 100 });
  return {
    path: folder.path,
    typed,
    withRoom: (room: number, line: string, ...words: readonly string[]) => {
      const free = fillDisk(room);
      return typed(line, ...words).finally(free);
    },
    read: (name: string): string => readFileSync(join(folder.path, name), 'utf8'),
    newFiles: () => readdirSync(folder.path).filter((name) => !(name in inputs)),
  };
}

/** One line, and the last. */
const DISK_LINE = /^(?:(?!zablab: ).*\n)*zablab: .*cannot write this file: no space left on the device.*\n$/;

it.each([
  [FUZZ, /^repeat +zablab fuzz /m],
  [`${FUZZ} --results r.ndjson --junit j.xml`, /^repeat +zablab fuzz /m],
  ['fuzz two.yaml --find split-brain --runs 3 --workers 1', /^property /m],
  ['fuzz fails.mjs --runs 1 --workers 1', /no luck/],
  ['check never.mjs --no-built-in --fuzz 1s', /✗ never\.mjs.*violated/],
  ['check two.yaml --no-built-in --sarif s.sarif', /✗ two\.yaml/],
  ['run two.yaml --trace t.ndjson --history h.ndjson', /^property /m],
  ['run fails.mjs --record r.ndjson', /no luck[^]*^repeat /m],
  ['run fails.mjs --fuzz 2', /no luck[^]*^repeat /m],
  ['shrink two.yaml', /^ {2}steps:/m],
  ['shrink two.yaml --out short.yaml', /^ {2}steps:/m],
  ['explore resync-diff --until 2.33s --bound writes=1 --set release=3.8.5', /violated[^]*^ {2}steps:/im],
  ['measure --runs 1 --max 1ms --out longest.yaml', /longest/],
])(
  '%s prints its failure, then the error',
  async (line, failure) => {
    const { withRoom, newFiles } = laboratory();
    const { code, out, err } = await withRoom(0, line);
    expect(out).toMatch(failure);
    expect(out).not.toMatch(/\.zsim|\.ndjson|--story|^written|All results|\bnull\b|cannot write/m);
    expect(err).toMatch(DISK_LINE);
    expect([code, newFiles()]).toEqual([2, []]);
  },
  120_000,
);

it('view --export --strict gives its verdict', async () => {
  const { code, out, err } = await laboratory().withRoom(0, 'view two.yaml --export x.html --strict');
  expect([code, out]).toEqual([2, '']);
  expect(err).toMatch(/failed: .*violate[^]*--export x\.html: cannot write/);
}, 60_000);

it('fuzz --exec reports its failure without files', async () => {
  const words = ['--exec', client('logsIn'), '--results', 'r.ndjson'];
  const { withRoom, newFiles } = laboratory();
  const { code, out, err } = await withRoom(0, 'fuzz --faults loseReply --workers 2 --json', ...words);
  expect(JSON.parse(out)).toMatchObject({ verdict: 'failed', failures: [{ recording: null, output: null }] });
  expect(err).toMatch(DISK_LINE);
  expect([code, newFiles()]).toEqual([2, []]);
}, 120_000);

it('the reports and the results have a failure whose capsule has no folder', async () => {
  const { typed, read, withRoom } = laboratory({ 'zablab-failures': 'a file' });
  const { code, out, err } = await typed(`${FUZZ} --json --junit j.xml --sarif s.sarif --results r.ndjson`);
  const { verdict, failures } = JSON.parse(out) as { verdict: string; failures: readonly object[] };
  expect([code, verdict]).toEqual([2, 'failed']);
  expect(failures[0]).toMatchObject({ saved: null, commands: { replay: null } });
  expect(err).toMatch(/cannot create the directory zablab-failures.*\n$/);
  expect(read('j.xml')).toMatch(/errors="0"[^]*<failure /);
  expect(read('s.sarif')).toContain('"level": "error"');
  expect(read('j.xml') + read('s.sarif') + read('r.ndjson')).not.toContain('.zsim');
  const report = await withRoom(0, 'report r.ndjson');
  expect(report.out).toMatch(/^3 runs, \d violated propert\w+\n[^]*^repeat /m);
  expect(report.out).not.toMatch(/^(?:replay|explain|view) /m);
  expect([report.code, report.err]).toEqual([2, expect.stringMatching(DISK_LINE)]);
}, 120_000);

it('results that cannot grow end with a whole line', async () => {
  const { withRoom, read } = laboratory();
  const { code, out } = await withRoom(500, 'fuzz --runs 3 --workers 1 --results r.ndjson');
  expect([code, out.includes('All results')]).toEqual([2, false]);
  expect(read('r.ndjson')).toBe(`${JSON.stringify(linesIn(read('r.ndjson'))[0])}\n`);
}, 60_000);

it('a test throws its failure, then the error', async () => {
  const { path } = laboratory({ 'zablab-failures': 'a file' });
  const cwd = vi.spyOn(process, 'cwd').mockReturnValue(path);
  onTestFinished(() => cwd.mockRestore());
  const claim = always(() => false);
  const message = /^✗ (?![^]*zablab view)[^]*\n\nzablab: zablab-failures.*cannot write this file.*$/;
  expect(() => assertHolds('one-write', { claim })).toThrow(message);
  await expect(requireInvariant('no', { story: 'one-write', claim }, 'a.test.js')).rejects.toThrow(message);
}, 60_000);

it.runIf(isPosix)('the command works without room for its compile cache', () => {
  const env = { ...process.env, NODE_COMPILE_CACHE: join(laboratory().path, 'cache') };
  const script = 'ulimit -f 0; exec "$0" "$1" no-such-command';
  expect(spawnSync('sh', ['-c', script, process.execPath, binary], { env }).status).toBe(2);
});
