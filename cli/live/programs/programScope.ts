/** The run that the calling code belongs to. It follows promises and callbacks, so runs at the same time do not share their clocks. */
import { AsyncLocalStorage } from 'node:async_hooks';

export interface ProgramScope {
  /** From 0 to below 1. */
  random: () => number;
  /** Virtual milliseconds since 1970. */
  readonly nowMs: () => number;
  /** Sets a timer in virtual time. @returns A function that cancels it. */
  readonly after: (ms: number, run: () => void) => () => void;
  /** Ends the run with this error. */
  readonly fail: (error: unknown) => void;
  /** The program has returned. Its tasks are woken only to see whether an `await` is missing. */
  readonly isOver: () => boolean;
  /** The program races promises, or expects one to be rejected. */
  readonly note: (what: 'race' | 'refusal') => void;
}

export const scopes = new AsyncLocalStorage<ProgramScope>();
