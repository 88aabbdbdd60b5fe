/** Prints the CPU time of each test file, and with `--coverage` the line coverage of each folder. In GitHub Actions, also in the job summary. */
import { appendFileSync } from 'node:fs';
import { relative, resolve, sep } from 'node:path';
import type { Reporter, TestModule } from 'vitest/node';
import type { Timed } from './cpuTime.ts';
import { keepTimes } from './longestFirst.ts';

/** Read before `environment.ts` removes it. */
const summary = process.env['GITHUB_STEP_SUMMARY'];
const root = resolve(import.meta.dirname, '../..');
const pathOf = (file: string): string => relative(root, file).replaceAll(sep, '/');
const sum = (numbers: readonly number[]): number => numbers.reduce((a, b) => a + b, 0);

/** The part of istanbul's `CoverageMap` that is used here. */
interface Coverage {
  files(): readonly string[];
  fileCoverageFor(file: string): { getLineCoverage(): Readonly<Record<string, number>> };
}

export class Figures implements Reporter {
  onTestRunEnd(modules: readonly TestModule[]): void {
    const times = modules.map((one) => {
      const { duration, collectDuration } = one.diagnostic();
      const { cpuSeconds = 0 } = one.meta() as Timed;
      return { path: pathOf(one.moduleId), cpuSeconds, seconds: (duration + collectDuration) / 1_000 };
    });
    const all = {
      path: 'all',
      cpuSeconds: sum(times.map((one) => one.cpuSeconds)),
      seconds: sum(times.map((one) => one.seconds)),
    };
    const rows = [...times, ...(times.length > 1 ? [all] : [])].toSorted(
      (a, b) => a.cpuSeconds - b.cpuSeconds,
    );
    // The slowest come last, where a terminal shows them.
    print(
      ['file', 'CPU seconds', 'seconds'],
      rows.map(({ path, cpuSeconds, seconds }) => [path, cpuSeconds.toFixed(1), seconds.toFixed(1)]),
    );
    if (process.env['ZABLAB_TIMES'] !== undefined) keepTimes(times);
  }

  onCoverage(given: unknown): void {
    const coverage = given as Coverage;
    const folders = [...new Set(coverage.files().map((file) => pathOf(file).replace(/\/.*/, '/')))];
    const row = (name: string, start: string) => {
      const counts = coverage
        .files()
        .filter((file) => pathOf(file).startsWith(start))
        .flatMap((file) => Object.values(coverage.fileCoverageFor(file).getLineCoverage()));
      const run = counts.filter((count) => count > 0).length;
      return [name, run, counts.length, `${((100 * run) / counts.length).toFixed(1)} %`];
    };
    print(
      ['line coverage', 'run', 'lines', 'share'],
      [...folders.toSorted().map((folder) => row(folder, folder)), row('all', '')],
    );
  }
}

/** As a table of Markdown. */
function print(heads: readonly string[], rows: readonly (readonly (string | number)[])[]): void {
  const lines = [heads, heads.map(() => '---'), ...rows].map((cells) => `| ${cells.join(' | ')} |`);
  const text = `\n${lines.join('\n')}\n`;
  console.log(text);
  if (summary !== undefined) appendFileSync(summary, text);
}
