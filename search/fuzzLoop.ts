/** The loop of each search: it draws a run from its seed, plays it and counts it. */
import { asOneRun, together } from '../scenarios/run/account/account.ts';
import { inRun } from '../scenarios/run/account/knownBugRuns.ts';
import { isUneventful } from './overlap/facts.ts';
import { playPreferringExact } from './preferExact.ts';
import { type Listed, type Outcome, STUCK, type Subject } from './subject.ts';
import {
  type Chunk,
  type Counts,
  countsOf,
  type FoundFailure,
  mergeCounts,
  NO_COUNTS,
  type Tally,
} from './tally.ts';

/** Consecutive runs of a search. */
export interface Runs {
  /** Seed of the search. */
  readonly campaign: string;
  /** Number of the first run. */
  readonly from: number;
  readonly count: number;
  /** No run is wanted after one that has failed. */
  readonly endsAtFailure?: boolean | undefined;
}

/** No run after it is wanted. */
export const isLast = (found: FoundFailure): boolean =>
  found.isLast ?? (found.harm !== undefined || found.failure.property === STUCK);

/** A harm with several faults ends the search of a story once no single fault is left. @param next - The number of the next run. */
export const hasFewest = ({ harmed }: Tally, next: number, listed: Listed | undefined): boolean =>
  harmed !== undefined && next >= (listed?.runs ?? 0);

/** @returns After each run, all runs so far. */
export async function* fuzzLoop(subject: Subject, runs: Runs): AsyncGenerator<Chunk & Counts> {
  let chunk: Chunk & Counts = { ...NO_COUNTS, from: runs.from, digests: [], failures: [] };
  while (chunk.runs < runs.count && !chunk.failures.slice(-1).some(isLast)) {
    const outcome = await playPreferringExact(subject, runs.campaign, runs.from + chunk.runs);
    chunk = withRun(chunk, runs.endsAtFailure === true ? { ...outcome, isLast: true } : outcome);
    yield chunk;
  }
}

function withRun(chunk: Chunk & Counts, outcome: Outcome): Chunk & Counts {
  const { failure, failed, harm, overlap, fewest, broken, isLast: ends } = outcome;
  const { failures, account = [], overlaps = [] } = chunk;
  const index = chunk.from + chunk.runs;
  // Only the first of each property is shrunk.
  const isNew =
    harm !== undefined ||
    ends === true ||
    !failures.some((one) => one.failure.property === failure?.property);
  const more = {
    ...(failed && isNew && { drawn: failed }),
    ...(harm && { harm }),
    ...(broken && { broken }),
    ...(ends !== undefined && { isLast: ends }),
    ...(fewest !== undefined && { fewest }),
  };
  return {
    ...chunk,
    ...mergeCounts(chunk, countsOf(index, outcome)),
    account: together(account, inRun(asOneRun(outcome.account), index)),
    digests: [...chunk.digests, outcome.digest],
    failures: failure === null ? failures : [...failures, { index, failure, ...more }],
    ...(overlap && { overlaps: isUneventful(overlap) ? overlaps : [...overlaps, { index, ...overlap }] }),
  };
}
