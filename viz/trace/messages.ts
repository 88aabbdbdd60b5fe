/** The messages between the page and its worker. Each answer has the `id` of its request. */
import type { ProcessId } from '../../sim/index.ts';
import type { AnyQuery, Explained, Query, RanRun, Refusal, Reply, RunRequest, WhatIf } from './protocol.ts';
import type { SearchRequest } from './searching.ts';
import type { TraceWindow } from './window.ts';

/** The `id` of the run that the page shows, or null. */
type ShownRun = number | null;

export type ToWorker =
  /**
   * Of all earlier runs, the worker keeps only the shown one: it stays on the screen if this one is refused.
   *
   * @param at - The row that the page wants to show first; null: the breach of a capsule, else the last.
   */
  | ({
      readonly type: 'run';
      readonly id: number;
      readonly at: number | null;
      readonly shown: ShownRun;
    } & RunRequest)
  /** A window of the run with this `id`. */
  | { readonly type: 'window'; readonly id: number; readonly number: number }
  /** What would have changed who was established first in this run. */
  | ({
      readonly type: 'whatIf';
      readonly id: number;
      readonly digest: string;
      readonly winner: ProcessId;
    } & RunRequest)
  /** Anything else: answered once. */
  | { readonly type: 'query'; readonly id: number; readonly query: AnyQuery; readonly shown: ShownRun }
  /** For a worker of its own, which answers with a series of `SearchState`. */
  | ({ readonly type: 'search'; readonly id: number } & SearchRequest)
  /** For tests: the digest alone, from a run that keeps nothing. */
  | { readonly type: 'digest'; readonly id: number; readonly story: string; readonly seed: string };

export type FromWorker =
  | { readonly type: 'progress'; readonly id: number; readonly share: number }
  | { readonly type: 'ran'; readonly id: number; readonly run: RanRun }
  | { readonly type: 'window'; readonly id: number; readonly window: TraceWindow }
  /** How it came to the breach of a run: found in the background, for it takes another run. */
  | { readonly type: 'explained'; readonly id: number; readonly explained: Explained }
  | { readonly type: 'whatIf'; readonly id: number; readonly whatIf: WhatIf }
  | ({ readonly type: 'refused'; readonly id: number } & Refusal)
  /** @param message - Of an internal error; null: code could not be loaded. */
  | { readonly type: 'failed'; readonly id: number; readonly message: string | null }
  | { readonly type: 'answered'; readonly id: number; readonly reply: Reply<Query> }
  | { readonly type: 'digest'; readonly id: number; readonly digest: string };
