/** A campaign from this thread that ends at its first failure: for `run --fuzz`, `check` and invariants in tests. */
import { type Failure, seedOfCase } from '../../api/index.ts';
import { type Drawn, SHRINK_ATTEMPTS_MAX, type Subject } from '../../search/subject.ts';
import { type Campaign, campaign } from './campaign.ts';
import { examine, type Examined } from './failureRecord.ts';
import { errorOf } from './fuzzTask.ts';
import { poolOfThisThread } from './pool.ts';
import type { FailureGroup, Summary } from './summary.ts';

export interface FirstFailure {
  /** From 1. */
  readonly run: number;
  readonly drawn: Drawn;
  readonly failure: Failure;
  readonly group: FailureGroup;
}

interface Listeners {
  readonly onProgress?: (runs: number) => void;
  readonly isInterrupted?: () => boolean;
}

interface Searched {
  /** Up to the failure, if there is one. */
  readonly runs: number;
  readonly summary: Summary;
  readonly found: FirstFailure | null;
  readonly isInterrupted: boolean;
}

/** @throws What a run throws. */
export async function firstFailure(
  subject: Subject,
  {
    first = 1,
    workers = 1,
    ...limits
  }: Pick<Campaign, 'seed' | 'runs' | 'forMs' | 'isChosen' | 'savesThreads'> & {
    first?: number;
    workers?: number;
  },
  { onProgress = () => {}, isInterrupted = () => false }: Listeners = {},
): Promise<Searched> {
  const pool = poolOfThisThread(() => subject, workers);
  const done = await campaign({ ...limits, options: null, first, endsAtFailure: true }, pool, {
    onProgress: ({ runs }) => onProgress(runs),
    onBroken: () => {},
    isInterrupted,
  });
  await pool.stop();
  const { summary } = done;
  const [group] = summary.groups;
  if (done.fault !== null && done.fault.index < (group?.first.index ?? Number.POSITIVE_INFINITY))
    throw errorOf(done.fault);
  if (group === undefined)
    return { runs: summary.runs, summary, found: null, isInterrupted: done.isInterrupted };
  const { index: run, failure } = group.first;
  const drawn = group.first.drawn ?? subject.draw(seedOfCase(limits.seed, run));
  return {
    runs: run - first + 1,
    summary,
    found: { run, drawn, failure, group: { ...group, runs: 1, others: [] } },
    isInterrupted: false,
  };
}

/** Shrinks it, and plays the short story. @returns Null if the run does not fail again. */
export async function examineFirst(
  subject: Subject,
  { drawn, group }: FirstFailure,
  { onSteps, isOver = () => false }: { onSteps?: (steps: number) => void; isOver?: () => boolean } = {},
): Promise<Examined | null> {
  const onProgress = ({ steps }: { steps: number }): void => onSteps?.(steps);
  const shrunk = await subject.shrink(drawn, group.property, {
    attemptsMax: SHRINK_ATTEMPTS_MAX,
    onProgress,
    isOver,
  });
  return await examine(subject, { group, drawn, shrunk });
}
