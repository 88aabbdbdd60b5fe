/** Prints the slowest files of a run of tests, and with `--coverage` the line coverage of each folder. In GitHub Actions, also in the job summary. */
import { appendFileSync } from 'node:fs';
import { relative, resolve, sep } from 'node:path';
import type { Reporter, TestModule } from 'vitest/node';

const FILES_SHOWN = 10;
/** Read before `environment.ts` removes it. */
const summary = process.env['GITHUB_STEP_SUMMARY'];
const root = resolve(import.meta.dirname, '../..');
const pathOf = (file: string): string => relative(root, file).replaceAll(sep, '/');

/** The part of istanbul's `CoverageMap` that is used here. */
interface Coverage {
  files(): readonly string[];
  fileCoverageFor(file: string): { getLineCoverage(): Readonly<Record<string, number>> };
}

export class Figures implements Reporter {
  onTestRunEnd(modules: readonly TestModule[]): void {
    const times = modules.map((one) => {
      const { duration, collectDuration } = one.diagnostic();
      return { path: pathOf(one.moduleId), seconds: Math.round((duration + collectDuration) / 1_000) };
    });
    const slowest = times.toSorted((a, b) => b.seconds - a.seconds).slice(0, FILES_SHOWN);
    if (times.length > 1)
      print(
        ['slowest files', 'seconds'],
        slowest.map(({ path, seconds }) => [path, seconds]),
      );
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
