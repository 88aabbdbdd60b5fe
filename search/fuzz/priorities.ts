/**
 * Priorities for links and disks. Latencies that are drawn for each message rarely keep one of them behind
 * others for long; a bug that needs this is found by giving each link its own speed, and by changing few of
 * them during the run. The idea is that of priority-based schedulers for threads (Burckhardt et al., "A
 * Randomized Scheduler with Probabilistic Guarantees of Finding Bugs").
 */
import type { AuthoredStep } from '../../scenarios/story/authored/authoredStep.ts';
import { type DisturbanceContext, drawMoment, when } from './disturbances/context.ts';

/** The slowest is well below the shortest time-out. */
const SPEEDS = ['100us', '500us', '2ms', '8ms', '25ms'] as const;
const DISK_SPEEDS = ['100us', '1ms', '8ms', '40ms'] as const;
const CHANGES_MAX = 4;

/** @returns Steps that `settle` undoes. */
export function priorities(context: DisturbanceContext): readonly AuthoredStep[] {
  const { choices, ids } = context;
  const speed = (from: number, to: number) =>
    ({ delay: [from, to], latency: choices.pick(SPEEDS), ways: 'one' }) as const;
  const links = ids.flatMap((from) =>
    ids.flatMap((to): readonly AuthoredStep[] => (from === to ? [] : [{ at: '0s', ...speed(from, to) }])),
  );
  const disks = ids.map(
    (id): AuthoredStep => ({
      at: '0s',
      slowDisk: id,
      latency: choices.pick(DISK_SPEEDS),
      operations: ['sync'],
    }),
  );
  if (ids.length === 1) return disks;
  const changes = Array.from({ length: choices.between(0, CHANGES_MAX) }, (): AuthoredStep => {
    const [from = 1, to = 2] = choices.shuffled(ids);
    return when(drawMoment(context), { delay: [from, to], latency: choices.pick(SPEEDS), ways: 'one' });
  });
  return [...links, ...disks, ...changes];
}
