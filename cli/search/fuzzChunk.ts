/** The tasks of one thread: a chunk of a campaign's runs, or a failure to shrink. */
import { properties } from '../../model/index.ts';
import { type Message, seedOfCase, type Shrunk } from '../../scenarios/index.ts';
import type { Outcome, Subject } from '../../scenarios/search/subject.ts';
import { InputError } from '../terminal/errors.ts';
import {
  type ChunkResult,
  type ChunkTask,
  type FoundFailure,
  isStopped,
  type ShrinkTask,
  type WorkerError,
  writeProgress,
} from './fuzzTask.ts';

/** Situations that a search should reach; if it does not, it proves little. */
export const probeNames: readonly string[] = properties
  .filter(({ mood }) => mood === 'sometimes')
  .map(({ name }) => name);

interface Counts {
  events: number;
  readonly digests: string[];
  recoverable: number;
  slowestMs: number;
  readonly unrecoverable: Map<string, { readonly because: Message; runs: number }>;
  cutShort: number;
  readonly reached: Record<string, number>;
  readonly exercised: Record<string, number>;
  requests: number;
  readonly failures: FoundFailure[];
}

/** @returns The results of the runs done before `task.stop` or an internal error. */
export async function runChunk(
  task: Omit<ChunkTask, 'options'>,
  given: Subject | Promise<Subject>,
): Promise<ChunkResult> {
  const counts: Counts = {
    events: 0,
    digests: [],
    recoverable: 0,
    slowestMs: 0,
    unrecoverable: new Map(),
    cutShort: 0,
    reached: {},
    exercised: {},
    requests: 0,
    failures: [],
  };
  let fault: WorkerError | null = null;
  for (let index = task.from; index < task.from + task.count; index++) {
    if (isStopped(task.stop)) break;
    try {
      const subject = await given;
      count(counts, index, await subject.play(subject.draw(seedOfCase(task.campaign, index))));
    } catch (error) {
      fault = faultOf(index, error);
      break;
    }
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
  { drawn, property, attemptsMax, stop, sharedProgress }: Omit<ShrinkTask, 'options'>,
  subject: Pick<Subject, 'shrink'>,
): Promise<Shrunk | null> =>
  await subject.shrink(drawn, property, {
    attemptsMax,
    isOver: () => isStopped(stop),
    onProgress: (progress) => writeProgress(sharedProgress, progress),
  });

function count(counts: Counts, index: number, outcome: Outcome): void {
  const { failure, isCutShort, convergence: verdict } = outcome;
  counts.events += outcome.events;
  counts.requests += outcome.requests;
  counts.digests.push(outcome.digest);
  if (failure !== null) counts.failures.push({ index, failure });
  if (isCutShort) counts.cutShort++;
  for (const { name, mood, held, exercised } of outcome.verdicts) {
    if (mood !== 'sometimes') counts.exercised[name] = (counts.exercised[name] ?? 0) + exercised;
    else if (held && probeNames.includes(name)) counts.reached[name] = (counts.reached[name] ?? 0) + 1;
  }
  if (verdict?.kind === 'recoverable') {
    counts.recoverable++;
    counts.slowestMs = Math.max(counts.slowestMs, verdict.tookMs);
  } else if (verdict?.kind === 'unrecoverable') countUnrecoverable(counts, verdict.because);
}

function countUnrecoverable({ unrecoverable }: Counts, because: Message): void {
  const key = JSON.stringify(because);
  const known = unrecoverable.get(key);
  if (known === undefined) unrecoverable.set(key, { because, runs: 1 });
  else known.runs++;
}

function faultOf(index: number, error: unknown): WorkerError {
  if (!(error instanceof Error)) return { index, name: 'Error', message: String(error), stack: '' };
  const problem = error instanceof InputError ? { problem: error.problem } : {};
  return { index, name: error.name, message: error.message, stack: error.stack ?? '', ...problem };
}
