/** A set of run numbers. Those of a campaign are mostly consecutive, so it stays small. */
import { countWhile } from '../../../sim/data/countWhile.ts';

/** From the first run to after the last. */
export type Range = readonly [from: number, to: number];

export class RunRanges {
  /** Ascending; they do not touch. */
  private readonly ranges: Range[] = [];

  /** @returns The parts of the range that are not in the set. */
  missingIn([from, to]: Range): readonly Range[] {
    const missing: Range[] = [];
    let next = from;
    for (let index = this.firstReaching(from); next < to; index++) {
      const [begin, end] = this.ranges[index] ?? [to, to];
      if (begin > next) missing.push([next, Math.min(begin, to)]);
      next = Math.max(next, end);
    }
    return missing;
  }

  add([from, to]: Range): void {
    const first = this.firstReaching(from);
    let last = first;
    while ((this.ranges[last]?.[0] ?? Number.POSITIVE_INFINITY) <= to) last++;
    const touched = this.ranges.slice(first, last);
    this.ranges.splice(first, last - first, [
      Math.min(from, touched[0]?.[0] ?? from),
      Math.max(to, touched.at(-1)?.[1] ?? to),
    ]);
  }

  get all(): readonly Range[] {
    return this.ranges;
  }

  private firstReaching(run: number): number {
    return countWhile(this.ranges, ([, end]) => end < run);
  }
}

export const sizeOf = (ranges: readonly Range[]): number =>
  ranges.reduce((sum, [from, to]) => sum + to - from, 0);

/** The runs of a chunk, and when it was done. */
export type Span = readonly [...Range, atMs: number];

/**
 * Chooses chunks that have all runs. One that begins where the last one ends is preferred to one that repeats some of its runs.
 * @returns For each chosen chunk, by `span.join()`, its first run that no earlier one has.
 */
export function fewestRepeats(chunks: readonly Span[]): Map<string, number> {
  const sorted = chunks.toSorted((a, b) => a[0] - b[0] || b[1] - a[1] || a[2] - b[2]);
  const chosen = new Map<string, number>();
  let end = 0;
  /** Of the chunks that begin before `end`, the one that reaches furthest. */
  let spare: Span = [0, 0, 0];
  const take = (span: Span): void => {
    if (span[1] > Math.max(end, span[0])) chosen.set(span.join(), Math.max(end, span[0]));
    end = Math.max(end, span[1]);
  };
  for (const span of sorted) {
    if (span[0] > end) take(spare);
    if (span[0] >= end) take(span);
    else if (span[1] > spare[1]) spare = span;
  }
  take(spare);
  return chosen;
}
