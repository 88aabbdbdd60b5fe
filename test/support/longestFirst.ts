/** By default vitest begins with the largest files. A small one that takes minutes would then run alone at the end. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join, relative, sep } from 'node:path';
import { BaseSequencer, type TestSpecification } from 'vitest/node';
import { runnable } from './withoutBrowser.ts';

const TIMES = join(import.meta.dirname, 'seconds.json');
const known = JSON.parse(readFileSync(TIMES, 'utf8')) as Readonly<Record<string, number>>;
const SECONDS_MIN = 4;

/** With `ZABLAB_TIMES` set, a run of tests writes the times of its long files. Old times only make the order worse. */
export function keepTimes(times: readonly { readonly path: string; readonly seconds: number }[]): void {
  const all = {
    ...known,
    ...Object.fromEntries(times.map(({ path, seconds }) => [path, Math.round(seconds)])),
  };
  const long = Object.entries(all).filter(([, seconds]) => seconds >= SECONDS_MIN);
  writeFileSync(
    TIMES,
    `${JSON.stringify(Object.fromEntries(long.toSorted(([, a], [, b]) => b - a)), null, 2)}\n`,
  );
}

const rank = ({ moduleId, project }: TestSpecification): number =>
  -(known[relative(project.config.root, moduleId).replaceAll(sep, '/')] ?? 0);

export class LongestFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    return (await super.sort(await runnable(files))).toSorted((a, b) => rank(a) - rank(b));
  }

  /** Deals the files out in turn, so that each part of `--shard` has as many of the longest ones, and of each folder. */
  override async shard(files: TestSpecification[]): Promise<TestSpecification[]> {
    const { index = 1, count = 1 } = this.ctx.config.shard ?? {};
    return files
      .toSorted((a, b) => rank(a) - rank(b) || (a.moduleId < b.moduleId ? -1 : 1))
      .filter((_, place) => place % count === index - 1);
  }
}
