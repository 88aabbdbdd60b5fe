/** Shrinks a story in a thread, with progress and a time limit. */
import { setTimeout as sleep } from 'node:timers/promises';
import type { Scenario, Shrunk } from '../../api/index.ts';
import {
  newSharedProgress,
  newStop,
  readProgress,
  type ShrinkProgress,
  type ShrinkTask,
  requestStop,
} from './fuzzTask.ts';
import type { WorkerPool } from './pool.ts';

export interface Shrinking {
  readonly result: Promise<Shrunk | null>;
  readonly stop: Int32Array;
  readonly sharedProgress: Int32Array;
}

/** @param attemptsMax - Limit of executions. */
export function startShrinking(
  pool: WorkerPool,
  failing: Scenario | Pick<ShrinkTask, 'options' | 'drawn'>,
  property: string,
  attemptsMax: number,
  find?: ShrinkTask['find'],
): Shrinking {
  const what = 'drawn' in failing ? failing : { options: null, drawn: { story: failing, kept: 0 } };
  const [stop, sharedProgress] = [newStop(), newSharedProgress()];
  const result = pool.shrink({ ...what, property, attemptsMax, stop, sharedProgress, ...(find && { find }) });
  // It may fail before anything awaits it. The error is reported when it is awaited.
  result.catch(() => {});
  return { result, stop, sharedProgress };
}

export interface ShrinkLimits {
  /** Time limit in milliseconds; then the shortest story so far is returned. */
  readonly msMax: number;
  readonly isInterrupted: () => boolean;
  readonly onProgress: (progress: ShrinkProgress) => void;
}

const POLL_MS = 50;
/** A thread stops after its current execution. If that takes longer than this, it is abandoned. */
const STOP_TIMEOUT_MS = 3_000;
const WAITING = Symbol('waiting');

/** @returns The shortest story; null if none was found in time. */
export async function waitForShrinking(
  { result, stop, sharedProgress }: Shrinking,
  { msMax, isInterrupted, onProgress }: ShrinkLimits,
): Promise<Shrunk | null> {
  for (let waitedMs = 0; waitedMs < msMax && !isInterrupted(); waitedMs += POLL_MS) {
    const first = await Promise.race([result, sleep(POLL_MS, WAITING)]);
    if (first !== WAITING) return first;
    const progress = readProgress(sharedProgress);
    if (progress !== null) onProgress(progress);
  }
  requestStop(stop);
  return await Promise.race([result, sleep(STOP_TIMEOUT_MS, null, { ref: false })]);
}
