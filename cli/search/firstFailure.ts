/** A campaign in this thread that ends at its first failure: for `run --fuzz`, `check` and invariants in tests. */
import { type Failure, seedOfCase } from '../../scenarios/index.ts';
import type { Drawn, Subject } from '../../scenarios/search/subject.ts';
import { type Campaign, campaign, errorOf } from './campaign.ts';
import { poolOfThisThread } from './pool.ts';
import { SHRINK_ATTEMPTS_MAX } from './shortenFailures.ts';

export interface FirstFailure {
  /** From 1. */
  readonly run: number;
  readonly drawn: Drawn;
  readonly failure: Failure;
}

interface Listeners {
  readonly onProgress?: (runs: number) => void;
  readonly isInterrupted?: () => boolean;
}

/** @throws What a run throws. */
export async function firstFailure(
  subject: Subject,
  limits: Pick<Campaign, 'seed' | 'runs' | 'forMs'>,
  { onProgress = () => {}, isInterrupted = () => false }: Listeners = {},
): Promise<{ readonly runs: number; readonly found: FirstFailure | null; readonly isInterrupted: boolean }> {
  const pool = poolOfThisThread(subject);
  const done = await campaign({ ...limits, options: null, first: 1, endsAtFailure: true }, pool, {
    onProgress: ({ runs }) => onProgress(runs),
    onBroken: () => {},
    isInterrupted,
  });
  await pool.stop();
  const first = done.summary.groups[0]?.first;
  if (first === undefined) {
    if (done.fault !== null) throw errorOf(done.fault);
    return { runs: done.summary.runs, found: null, isInterrupted: done.isInterrupted };
  }
  const { index: run, failure } = first;
  const drawn = subject.draw(seedOfCase(limits.seed, run));
  return { runs: run, found: { run, drawn, failure }, isInterrupted: false };
}

/** @returns The run with the shortest story that fails in the same way. */
export async function shortened(
  subject: Subject,
  { drawn, failure }: FirstFailure,
  onSteps: (steps: number) => void = () => {},
): Promise<Drawn> {
  const options = {
    attemptsMax: SHRINK_ATTEMPTS_MAX,
    onProgress: ({ steps }: { steps: number }) => onSteps(steps),
  };
  const shrunk = await subject.shrink(drawn, failure.property, options);
  return shrunk === null ? drawn : { ...drawn, story: shrunk.story };
}
