/** Tasks of a campaign's threads and their results: plain data, because threads exchange copies. */
import type { Account, Message } from '../../api/index.ts';
import type { RunOverlaps } from '../../search/overlap/tally.ts';
import type { FoundFailure } from '../../search/counts.ts';
import type { Drawn, GuidedCounts } from '../../search/subject.ts';
import { InputError } from '../terminal/errors.ts';
import type { CliMessage } from '../terminal/language/message.ts';
import type { SubjectOptions } from './subjectOptions.ts';
import { type HarmName, harmNames } from '../../scenarios/run/harm/harm.ts';
import type { Progress } from '../../search/shrink/search.ts';

/** Consecutive runs of a campaign. */
export interface ChunkTask {
  /** Null: the pool has the subject. */
  readonly options: SubjectOptions | null;
  /** Seed of the campaign. */
  readonly campaign: string;
  /** Number of the first run. */
  readonly from: number;
  readonly count: number;
  /** Its first element becomes 1 when the thread should stop. Shared between threads. */
  readonly stop: Int32Array;
  /** The runs and events of this chunk so far, then in how many runs each probe was reached. Shared between threads. */
  readonly played?: Int32Array;
}

/** Runs that cannot recover, for the same reason. */
export interface Unrecoverable {
  readonly because: Message;
  readonly runs: number;
  /** Number of the first of them. Results of format 1 lack it. */
  readonly first?: number;
}

/** An error in a thread. */
export interface WorkerError {
  readonly index: number;
  readonly name: string;
  readonly message: string;
  readonly stack: string;
  /** If the input is wrong, such as a program that reads a file. */
  readonly problem?: CliMessage;
}

/** @returns The error that ended a run in a thread, as this thread would have thrown it. */
export const errorOf = ({ problem, name, message, stack }: WorkerError): Error =>
  problem === undefined ? Object.assign(new Error(message), { name, stack }) : new InputError(problem);

/** A run was ended from outside, and has no result. */
export class Interruption extends Error {
  override readonly name = 'Interruption';
}

export interface ChunkResult {
  readonly from: number;
  /** Runs done; fewer than requested if it was stopped. */
  readonly runs: number;
  readonly events: number;
  /** The digest of each run, in order. */
  readonly digests: readonly string[];
  readonly recoverable: number;
  /** Virtual milliseconds that the slowest recovery took. */
  readonly slowestMs: number;
  readonly unrecoverable: readonly Unrecoverable[];
  /** Runs ended without a verdict, for example because of a storm of messages. */
  readonly cutShort: number;
  /** In how many runs each probe was reached, by name. */
  readonly reached: Readonly<Record<string, number>>;
  /** How many cases each property has judged, by name. Results of earlier releases lack it, and `requests`. */
  readonly exercised?: Readonly<Record<string, number>>;
  /** Of programs. */
  readonly requests?: number;
  /** How many faults happened, and in how many runs. Results of format 1 lack them. */
  readonly faults?: number;
  readonly runsWithFaults?: number;
  /** Of all its runs together. Results of release 0.2.0 and earlier lack it. */
  readonly account?: Account;
  /** Only of a search for split brain. The runs that it does not list had one leader at a time. */
  readonly overlaps?: readonly RunOverlaps[];
  /** Absent if none of its runs is guided. */
  readonly guided?: GuidedCounts;
  /** It was read from a file of results, and not run now. */
  readonly isReused?: true;
  readonly failures: readonly FoundFailure[];
  readonly fault: WorkerError | null;
}

/** A story that breaks a property and is to be shrunk. */
export interface ShrinkTask {
  /** Null: it is a plain story. */
  readonly options: SubjectOptions | null;
  readonly drawn: Drawn;
  readonly property: string;
  /** The harm to continue to. */
  readonly find?: HarmName | 'any';
  /** Limit of attempts; then the shortest story so far is returned. */
  readonly attemptsMax: number;
  readonly stop: Int32Array;
  /** Progress: attempts, steps, events, harm. Shared between threads. */
  readonly sharedProgress: Int32Array;
}

/** A flag that all threads read and that asks them to stop. */
export const newStop = (): Int32Array => new Int32Array(new SharedArrayBuffer(4));
export const isStopped = (stop: Int32Array): boolean => Atomics.load(stop, 0) !== 0;
export const requestStop = (stop: Int32Array): void => {
  Atomics.store(stop, 0, 1);
};

export type ShrinkProgress = Progress;

export const newSharedProgress = (): Int32Array => new Int32Array(new SharedArrayBuffer(16));
export const writeProgress = (
  sharedProgress: Int32Array,
  { attempts, steps, events, harm }: ShrinkProgress,
): void => {
  for (const [index, value] of [
    attempts,
    steps,
    events,
    1 + harmNames.findIndex((name) => name === harm),
  ].entries())
    Atomics.store(sharedProgress, index, value);
};
/** @returns Null before the first attempt. */
export function readProgress(sharedProgress: Int32Array): ShrinkProgress | null {
  const [attempts = 0, steps = 0, events = 0, harm = 0] = [0, 1, 2, 3].map((index) =>
    Atomics.load(sharedProgress, index),
  );
  return attempts === 0 ? null : { attempts, steps, events, harm: harmNames[harm - 1] };
}

/** The result of a chunk of which no run was done. */
export const emptyChunk = (from: number): ChunkResult => ({
  from,
  runs: 0,
  events: 0,
  digests: [],
  recoverable: 0,
  slowestMs: 0,
  unrecoverable: [],
  cutShort: 0,
  reached: {},
  failures: [],
  fault: null,
});
