/** Shrinks a story in another thread, which cannot call the functions of `ShrinkOptions` itself. */
import type { ShrinkOptions, Shrunk } from '../../search/shrink/shrink.ts';
import { newSharedProgress, newStop, readProgress, requestStop, type ShrinkTask } from './fuzzTask.ts';

const POLL_MS = 50;
/** An interrupted command ends within two seconds. */
const PATIENCE_MS = 1_200;

/** @param patienceMs - A thread stops after its current run. If that takes longer than this, the result is null. */
export async function shrinkInThread(
  start: (task: Omit<ShrinkTask, 'options' | 'drawn' | 'property'>) => Promise<Shrunk | null>,
  { attemptsMax = Infinity, find, isOver, onProgress }: ShrinkOptions,
  patienceMs = PATIENCE_MS,
): Promise<Shrunk | null> {
  const [stop, sharedProgress] = [newStop(), newSharedProgress()];
  let polling: NodeJS.Timeout | undefined;
  let stoppedMs = 0;
  const abandoned = new Promise<null>((abandon) => {
    const poll = (): void => {
      const progress = readProgress(sharedProgress);
      if (progress !== null) onProgress?.(progress);
      if (isOver?.() !== true) return;
      requestStop(stop);
      stoppedMs += POLL_MS;
      if (stoppedMs > patienceMs) abandon(null);
    };
    polling = setInterval(poll, POLL_MS);
    poll();
  });
  try {
    return await Promise.race([
      start({ attemptsMax, stop, sharedProgress, ...(find && { find }) }),
      abandoned,
    ]);
  } finally {
    clearInterval(polling);
  }
}
