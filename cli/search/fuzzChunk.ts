/** The tasks of one thread: a chunk of a campaign's runs, or a failure to shrink. */
import { properties } from '../../model/index.ts';
import { type Account, type Message, seedOfCase, type Shrunk, together } from '../../api/index.ts';
import { isUneventful } from '../../search/overlap/facts.ts';
import type { RunOverlaps } from '../../search/overlap/tally.ts';
import type { GuidedCounts, Outcome, Subject } from '../../search/subject.ts';
import { inputErrorLine } from '../terminal/errors.ts';
import {
  type ChunkResult,
  type ChunkTask,
  type FoundFailure,
  Interruption,
  isLast,
  isStopped,
  withGuided,
  type ShrinkTask,
  type WorkerError,
  writeProgress,
} from './fuzzTask.ts';

/** Situations that a search should reach; if it does not, it proves little. */
export const probeNames: readonly string[] = properties
  .filter(({ mood }) => mood === 'sometimes')
  .map(({ name }) => name);

interface Counts {
  account: Account;
  events: number;
  readonly digests: string[];
  recoverable: number;
  slowestMs: number;
  readonly unrecoverable: Map<string, { readonly because: Message; readonly first: number; runs: number }>;
  cutShort: number;
  readonly reached: Record<string, number>;
  readonly exercised: Record<string, number>;
  requests: number;
  faults: number;
  runsWithFaults: number;
  overlaps?: RunOverlaps[];
  guided?: GuidedCounts;
  readonly failures: FoundFailure[];
}

/** @returns The results of the runs done before `task.stop` or an internal error. */
export async function runChunk(
  task: Omit<ChunkTask, 'options'>,
  given: Subject | Promise<Subject>,
): Promise<ChunkResult> {
  const counts: Counts = {
    account: [],
    events: 0,
    digests: [],
    recoverable: 0,
    slowestMs: 0,
    unrecoverable: new Map(),
    cutShort: 0,
    reached: {},
    exercised: {},
    requests: 0,
    faults: 0,
    runsWithFaults: 0,
    failures: [],
  };
  let fault: WorkerError | null = null;
  // Its error is reported with the first run, if there is one.
  Promise.resolve(given).catch(() => {});
  for (let index = task.from; index < task.from + task.count; index++) {
    if (isStopped(task.stop) || counts.failures.slice(-1).some(isLast)) break;
    try {
      const subject = await given;
      count(counts, index, await subject.play(subject.draw(seedOfCase(task.campaign, index))));
      task.played?.set([
        counts.digests.length,
        counts.events,
        ...probeNames.map((name) => counts.reached[name] ?? 0),
      ]);
    } catch (error) {
      if (!(error instanceof Interruption)) fault = faultOf(index, error);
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
  { drawn, property, find, attemptsMax, stop, sharedProgress }: Omit<ShrinkTask, 'options'>,
  subject: Pick<Subject, 'shrink'>,
): Promise<Shrunk | null> =>
  await subject.shrink(drawn, property, {
    attemptsMax,
    ...(find && { find }),
    isOver: () => isStopped(stop),
    onProgress: (progress) => writeProgress(sharedProgress, progress),
  });

function count(counts: Counts, index: number, outcome: Outcome): void {
  const { failure, failed, harm, guided, overlap, isCutShort, convergence: verdict } = outcome;
  counts.account = together(counts.account, outcome.account);
  counts.events += outcome.events;
  counts.requests += outcome.requests;
  counts.faults += outcome.faults;
  if (outcome.faults > 0) counts.runsWithFaults++;
  counts.digests.push(outcome.digest);
  if (failure !== null) {
    // Only the first of each property is shrunk.
    const isNew =
      harm !== undefined || !counts.failures.some((one) => one.failure.property === failure.property);
    counts.failures.push({
      index,
      failure,
      ...(failed && isNew && { drawn: failed }),
      ...(harm && { harm }),
    });
  }
  if (guided !== undefined) counts.guided = withGuided(counts.guided, guided);
  if (overlap !== undefined)
    (counts.overlaps ??= []).push(...(isUneventful(overlap) ? [] : [{ index, ...overlap }]));
  if (isCutShort) counts.cutShort++;
  for (const { name, mood, held, exercised } of outcome.verdicts) {
    if (mood !== 'sometimes') counts.exercised[name] = (counts.exercised[name] ?? 0) + exercised;
    else if (held && probeNames.includes(name)) counts.reached[name] = (counts.reached[name] ?? 0) + 1;
  }
  if (verdict?.kind === 'recoverable') {
    counts.recoverable++;
    counts.slowestMs = Math.max(counts.slowestMs, verdict.tookMs);
  } else if (verdict?.kind === 'unrecoverable') countUnrecoverable(counts, verdict.because, index);
}

function countUnrecoverable({ unrecoverable }: Counts, because: Message, first: number): void {
  const key = JSON.stringify(because);
  const known = unrecoverable.get(key);
  if (known === undefined) unrecoverable.set(key, { because, first, runs: 1 });
  else known.runs++;
}

export function faultOf(index: number, error: unknown): WorkerError {
  if (!(error instanceof Error)) return { index, name: 'Error', message: String(error), stack: '' };
  const [en, zh] = (['en', 'zh-CN'] as const).map((language) =>
    inputErrorLine(error, language)?.replace(/^zablab: /, ''),
  );
  const problem = en === undefined || zh === undefined ? {} : { problem: { en, 'zh-CN': zh } };
  return { index, name: error.name, message: error.message, stack: error.stack ?? '', ...problem };
}
