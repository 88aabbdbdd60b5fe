/** Tasks of a campaign's threads and their results: plain data, because threads exchange copies. */
import type { Drawn } from '../../search/subject.ts';
import { InputError, Interruption } from '../terminal/errors.ts';
import type { CliMessage } from '../terminal/language/message.ts';
import type { SubjectOptions } from './subjectOptions.ts';
import { type HarmName, harmNames } from '../../scenarios/run/harm/harm.ts';
import type { Progress } from '../../search/shrink/search.ts';
import type { Runs } from '../../search/fuzzLoop.ts';
import { type Chunk, NO_COUNTS } from '../../search/tally.ts';
import type { FaultLimits } from '../../search/faultLimits.ts';

/** Consecutive runs of a campaign. */
export interface ChunkTask extends Runs {
  /** Null: the pool has the subject. */
  readonly options: SubjectOptions | null;
  /** Its first element is no longer 0 when the thread should stop. Shared between threads. */
  readonly stop: Int32Array;
  /** The runs and events of this chunk so far, then in how many runs each probe was reached. Shared between threads. */
  readonly played?: Int32Array;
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

export { Interruption };

/** It has fewer runs than requested if it was stopped. */
export interface ChunkResult extends Chunk {
  /** It was read from a file of results, and not run now. */
  readonly isReused?: true;
  readonly fault: WorkerError | null;
}

/** A story that breaks a property and is to be shrunk. */
export interface ShrinkTask {
  /** Null: it is a plain story. */
  readonly options: SubjectOptions | null;
  /** Of a plain story; a subject knows its own. */
  readonly limits?: FaultLimits;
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
  Atomics.compareExchange(stop, 0, 0, 1);
};
/** Asks them not even to finish their runs. */
export const cutOff = (stop: Int32Array): void => {
  Atomics.store(stop, 0, 2);
};
export const isCutOff = (stop: Int32Array): boolean => Atomics.load(stop, 0) === 2;

export const newSharedProgress = (): Int32Array => new Int32Array(new SharedArrayBuffer(16));
export const writeProgress = (
  sharedProgress: Int32Array,
  { attempts, steps, events, harm }: Progress,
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
export function readProgress(sharedProgress: Int32Array): Progress | null {
  const [attempts = 0, steps = 0, events = 0, harm = 0] = [0, 1, 2, 3].map((index) =>
    Atomics.load(sharedProgress, index),
  );
  return attempts === 0 ? null : { attempts, steps, events, harm: harmNames[harm - 1] };
}

/** The result of a chunk of which no run was done. */
export const emptyChunk = (from: number): ChunkResult => ({
  ...NO_COUNTS,
  from,
  digests: [],
  failures: [],
  fault: null,
});
