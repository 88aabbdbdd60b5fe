/** Finds what happened in a span of time without looking at all else: logs of an ensemble that keeps electing have thousands of everything. */
import { countWhile } from '../../../sim/data/countWhile.ts';

export class InTime<Item> {
  readonly all: readonly Item[];
  private readonly timeOf: (item: Item) => number;

  constructor(items: readonly Item[], timeOf: (item: Item) => number) {
    this.all = items.toSorted((a, b) => timeOf(a) - timeOf(b));
    this.timeOf = timeOf;
  }

  /** @returns Those at `from` or later, and before `to`. */
  between(from: number, to: number): readonly Item[] {
    return this.all.slice(this.placeOf(from), this.placeOf(to));
  }

  /** @returns The last `count` before `at`, in their order. */
  before(at: number, count: number): readonly Item[] {
    const place = this.placeOf(at);
    return this.all.slice(Math.max(0, place - count), place);
  }

  private placeOf(at: number): number {
    return countWhile(this.all, (item) => this.timeOf(item) < at);
  }
}
