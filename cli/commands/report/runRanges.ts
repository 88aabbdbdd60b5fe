/** A set of run numbers. Those of a campaign are mostly consecutive, so it stays small. */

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
    let [low, high] = [0, this.ranges.length];
    while (low < high) {
      const middle = (low + high) >> 1;
      if ((this.ranges[middle]?.[1] ?? 0) < run) low = middle + 1;
      else high = middle;
    }
    return low;
  }
}

export const sizeOf = (ranges: readonly Range[]): number =>
  ranges.reduce((sum, [from, to]) => sum + to - from, 0);
