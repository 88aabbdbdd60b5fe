/** How many threads can run at once. The CPU quota of a container, and of each group above it, is read from the cgroups. */
import { readFileSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { posix } from 'node:path';
import { ifPossible } from '../../sim/data/thrown.ts';

/** @param root - Where `proc` and `sys` are. */
export function usableProcessors(processors = availableParallelism(), root = ''): number {
  const read = (path: string): string => ifPossible(() => readFileSync(root + path, 'utf8')) ?? '';
  const quotas = read('/proc/self/cgroup')
    .split('\n')
    .flatMap((line) => {
      const [, controllers, group = '/'] = /^\d+:([^:]*):(\/.*)$/.exec(line) ?? [];
      // Version 2 names no controllers.
      if (controllers === '') return upFrom(group).map((one) => read(`/sys/fs/cgroup${one}/cpu.max`));
      if (controllers?.split(',').includes('cpu') !== true) return [];
      return upFrom(group).flatMap((one) =>
        [controllers, 'cpu'].map((mount) =>
          ['quota', 'period']
            .map((name) => read(`/sys/fs/cgroup/${mount}${one}/cpu.cfs_${name}_us`))
            .join(' '),
        ),
      );
    });
  return Math.min(processors, ...quotas.map(processorsIn));
}

/** The quota of each group above counts too, and a container sees its own group as the root. */
const upFrom = (group: string): readonly string[] =>
  group === '/' ? [''] : [group, ...upFrom(posix.dirname(group))];

/** @param text - Quota and period. `max` and -1 are no limit. */
function processorsIn(text: string): number {
  const [quota = 0, period = 0] = text.trim().split(/\s+/).map(Number);
  return quota > 0 && period > 0 ? Math.ceil(quota / period) : Number.POSITIVE_INFINITY;
}
