/** The tasks of one thread: a chunk of a campaign's runs, or a failure to shrink. */
import { resolveScenario } from '../../scenarios/story/resolve/resolve.ts';
import { keepingBug } from '../../search/damage/mistake.ts';
import type { Shrunk } from '../../search/shrink/shrink.ts';
import { probeNames } from '../../search/tally.ts';
import { fuzzLoop } from '../../search/fuzzLoop.ts';
import type { Subject } from '../../search/subject.ts';
import { inputErrorText } from '../terminal/errors.ts';
import {
  type ChunkResult,
  type ChunkTask,
  emptyChunk,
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
  let chunk = emptyChunk(task.from);
  try {
    // A chunk that has begun does a run, even if its time ends while the subject is prepared.
    const isUnwanted = isStopped(task.stop);
    const subject = await given;
    if (isUnwanted) return chunk;
    for await (const soFar of fuzzLoop(subject, task)) {
      chunk = { ...soFar, fault: null };
      task.played?.set([soFar.runs, soFar.events, ...probeNames.map((name) => soFar.reached[name] ?? 0)]);
      if (isStopped(task.stop)) break;
    }
  } catch (error) {
    if (!(error instanceof Interruption)) return { ...chunk, fault: faultOf(task.from + chunk.runs, error) };
  }
  return chunk;
}

/** @returns Null if the run does not fail in this way. */
export async function shrinkFailure(
  task: Omit<ShrinkTask, 'options'> & Partial<Pick<ShrinkTask, 'options'>>,
  subject: Pick<Subject, 'shrink'>,
): Promise<Shrunk | null> {
  const { options, drawn, property, find, attemptsMax, stop, sharedProgress } = task;
  // The user has seen a report on a plain story, and expects the same bug in the short one.
  const sameBug = options === null && keepingBug(resolveScenario(drawn.story).run, property);
  return await subject.shrink(drawn, property, {
    attemptsMax,
    ...(find && { find }),
    ...sameBug,
    isOver: () => isStopped(stop),
    onProgress: (progress) => writeProgress(sharedProgress, progress),
  });
}

export function faultOf(index: number, error: unknown): WorkerError {
  if (!(error instanceof Error)) return { index, name: 'Error', message: String(error), stack: '' };
  const [en, zh] = [inputErrorText(error, 'en'), inputErrorText(error, 'zh-CN')];
  const problem = en === null || zh === null ? {} : { problem: { en, 'zh-CN': zh } };
  return { index, name: error.name, message: error.message, stack: error.stack ?? '', ...problem };
}
