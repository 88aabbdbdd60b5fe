/** Measures the CPU time of a test file, for `figures.ts`: its process, its threads, and on Linux the programs that it has waited for. */
import { existsSync, readFileSync } from 'node:fs';
import { afterAll, type TaskMeta } from 'vitest';

export type Timed = TaskMeta & { cpuSeconds?: number };

const STAT = '/proc/self/stat';
const TICKS_PER_SECOND = 100;

function cpuSeconds(): number {
  const { user, system } = process.cpuUsage();
  // `cutime` and `cstime` are the 14th and 15th field after the name of the program.
  const ofChildren = existsSync(STAT)
    ? readFileSync(STAT, 'utf8').split(') ').at(-1)?.split(' ').slice(13, 15)
    : [];
  return (
    (user + system) / 1e6 +
    (ofChildren ?? []).reduce((sum, ticks) => sum + Number(ticks) / TICKS_PER_SECOND, 0)
  );
}

const before = cpuSeconds();
// oxlint-disable-next-line no-empty-pattern -- vitest reads the names of fixtures from this pattern
afterAll(({}, file) => {
  (file.meta as Timed).cpuSeconds = cpuSeconds() - before;
});
