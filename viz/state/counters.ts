/** Counts drawings, so that tests can assert exact numbers; timings would be flaky. */
export interface Counters {
  /** How often each panel was drawn. */
  readonly drawn: Readonly<Record<string, number>>;
  /** Rows that were read again to find states. */
  readonly steps: number;
}

const drawn: Record<string, number> = {};

/** A panel says that it draws. */
export function countDrawing(panel: string): void {
  drawn[panel] = (drawn[panel] ?? 0) + 1;
}

export const drawings = (): Readonly<Record<string, number>> => ({ ...drawn });
