/** What the words of later faults need to know of earlier ones. */
import type { ProcessId } from '../actor.ts';
import { Backlog } from '../data/backlog.ts';
import type { Fault } from './fault.ts';

export interface Hits {
  /** The last instant at which faults began, and those faults. */
  readonly atUs: number;
  readonly faults: Backlog<Fault>;
  /** The processes that each word has stood for, the last one first. */
  readonly byWord: Readonly<Record<string, readonly ProcessId[]>>;
  /** What words with a name stand for: once for each repetition of their fault that has not ended, the oldest first. */
  readonly byName: Readonly<Record<string, readonly (readonly ProcessId[])[]>>;
}

export const NO_HITS: Hits = { atUs: 0, faults: Backlog.empty(), byWord: {}, byName: {} };
