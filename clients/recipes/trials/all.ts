/** A trial for each recipe. No fault may break it, or keep it from finishing. */
import { barrier, doubleBarrier, synchronousQueue } from './barriers.ts';
import { election, jobMaster, lock, readWriteLock, simpleLock } from './locks.ts';
import { priorityQueue, queue } from './queues.ts';
import { configuration, group, ids, twoPhaseCommit } from './sharedData.ts';
import type { Trial } from './trial.ts';

export const trials: Readonly<Record<string, Trial>> = {
  lock,
  'simple lock': simpleLock,
  'read/write lock': readWriteLock,
  election,
  'job master': jobMaster,
  group,
  ids,
  configuration,
  queue,
  'priority queue': priorityQueue,
  barrier,
  'double barrier': doubleBarrier,
  'synchronous queue': synchronousQueue,
  'two-phase commit': twoPhaseCommit,
};
