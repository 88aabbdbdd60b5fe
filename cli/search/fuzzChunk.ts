/** The tasks of one thread: a chunk of a campaign's runs, or a failure to shrink. */
import type { Shrunk } from '../../api/index.ts';
import { newCounts, probeNames } from '../../search/counts.ts';
import { fuzzLoop } from '../../search/fuzzLoop.ts';
import type { Subject } from '../../search/subject.ts';
import { inputErrorLine } from '../terminal/errors.ts';
import {
  type ChunkResult,
  type ChunkTask,
  Interruption,
  isStopped,
  type ShrinkTask,
  type WorkerError,
  writeProgress,
} from './fuzzTask.ts';

/** @returns The results of the runs done before `task.stop` or an internal error. */
export async function runChunk(
  task: Omit<ChunkTask, 'options'>,
  given: Subject | Promise<Subject>,
): Promise<ChunkResult> {
  const counts = newCounts();
  let fault: WorkerError | null = null;
  // Its error is reported with the first run, if there is one.
  Promise.resolve(given).catch(() => {});
  const onCounted = (): void =>
    task.played?.set([
      counts.digests.length,
      counts.events,
      ...probeNames.map((name) => counts.reached[name] ?? 0),
    ]);
  try {
    await fuzzLoop(given, { ...task, isStopped: () => isStopped(task.stop), onCounted }, counts);
  } catch (error) {
    if (!(error instanceof Interruption)) fault = faultOf(task.from + counts.digests.length, error);
  }
  return {
    ...counts,
    from: task.from,
    runs: counts.digests.length,
    unrecoverable: [...counts.unrecoverable.values()],
    fault,
  };
}

/** @returns Null if the run does not fail in this way. */
export const shrinkFailure = async (
  { drawn, property, find, attemptsMax, stop, sharedProgress }: Omit<ShrinkTask, 'options'>,
  subject: Pick<Subject, 'shrink'>,
): Promise<Shrunk | null> =>
  await subject.shrink(drawn, property, {
    attemptsMax,
    ...(find && { find }),
    isOver: () => isStopped(stop),
    onProgress: (progress) => writeProgress(sharedProgress, progress),
  });

export function faultOf(index: number, error: unknown): WorkerError {
  if (!(error instanceof Error)) return { index, name: 'Error', message: String(error), stack: '' };
  const [en, zh] = (['en', 'zh-CN'] as const).map((language) =>
    inputErrorLine(error, language)?.replace(/^zablab: /, ''),
  );
  const problem = en === undefined || zh === undefined ? {} : { problem: { en, 'zh-CN': zh } };
  return { index, name: error.name, message: error.message, stack: error.stack ?? '', ...problem };
}
