/** Each section of the benchmark and each table of the score, at a tiny scale. No time is judged. */
import { execFile, execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { afterAll, beforeAll, expect, it } from 'vitest';
import type { SectionReport } from '../../bench/row.ts';
import { sections } from '../../bench/sections.ts';
import { folderWith } from '../cli/terminal.ts';
import { QUICK_JAVA } from './java.ts';

const folder = folderWith({});
afterAll(() => folder.remove());
beforeAll(() => {
  const tsc = 'node_modules/@typescript/native/bin/tsc -b bench --noCheck --singleThreaded';
  execFileSync(process.execPath, tsc.split(' '), { env: { ...process.env, GOGC: '400' } });
});

/** At this scale, most of the work is to load and compile the programs. */
const env = {
  ...process.env,
  NODE_COMPILE_CACHE: join(folder.path, 'compiled'),
  JAVA_TOOL_OPTIONS: QUICK_JAVA.join(' '),
};

async function printed(program: string, ...words: readonly string[]): Promise<string> {
  const argv = [`dist/bench/${program}.js`, '--scale', '0.001', ...words];
  return (await promisify(execFile)(process.execPath, argv, { env })).stdout;
}

const file = join(folder.path, 'all.json');
let measured: Promise<string> | undefined;

it('--only measures one section, at a scale at which each has a process of its own', async () => {
  const out = await printed('main', '--only', 'kernel', '--scale', '0.002');
  expect(sections.filter(({ title }) => out.includes(title)).map(({ name }) => name)).toEqual(['kernel']);
  expect(out).toContain('events/s');
});

it.each(sections.map((section, index) => ({ ...section, index })))(
  'the section $name prints its rows',
  async ({ name, title, index }) => {
    const all = await (measured ??= printed('main', '--json', file));
    const out = all.split('\n\n')[index + 1];
    const report = JSON.parse(readFileSync(file, 'utf8')) as { sections: readonly SectionReport[] };
    const rows = report.sections.find(({ section }) => section === name)?.rows ?? [];
    expect(out).toContain(title);
    expect(out).not.toMatch(/NaN|Infinity|∞|not installed/);
    expect(rows).not.toEqual([]);
    for (const { what, median, min, max } of rows) {
      expect(out).toContain(what);
      expect([median, min, max].every(Number.isFinite), what).toBe(true);
    }
  },
);

it.concurrent.each([
  [[], /^\| bug \|[^]*^\| within 1 runs \| [01] of 1 \|$[^]*^Not found within 1 runs: /m],
  [['--split-brain'], /^\| no other option \| 0\.06 CPU s \| [01] of 1 \|/m],
  [['--mutations'], /^\| survivor \|[^]*^Of 1 mutations, [01] are found/m],
])('the score with %j prints its table, and leaves the recorded totals', async (words, table) => {
  const recorded = readFileSync('bench/score/README.md', 'utf8');
  expect(await printed('score/score', '--workers', '1', ...words)).toMatch(table);
  expect(readFileSync('bench/score/README.md', 'utf8')).toBe(recorded);
});

it.each(['0', '2', 'small'])('refuses the scale %s', async (scale) => {
  await expect(printed('main', '--scale', scale)).rejects.toMatchObject({
    code: 2,
    stderr: `--scale: expected a number above 0 and up to 1, found "${scale}"\n`,
  });
});
