/** A run in which an invariant did not hold. */
import type { PageParameters } from '../../files/link.ts';

export interface Found {
  /** From 1. */
  readonly run: number;
  readonly seed: string;
  /** Virtual time. */
  readonly at: string;
  /** What the code of the invariant threw; null: it returned false. */
  readonly message: string | null;
  /** What happened, as a story writes it. */
  readonly steps: readonly string[];
  /** Path of the saved run. */
  readonly file: string;
  /** Null if the run is too large for a link. */
  readonly page: PageParameters | null;
}
