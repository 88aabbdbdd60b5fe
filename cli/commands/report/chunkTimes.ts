/** When the chunks of campaigns were done: three numbers for each, because there may be millions. */

export interface Point {
  readonly x: number;
  readonly y: number;
}

const BUCKETS = 60;
const BLOCK_NUMBERS = 3 * 16_384;

export class ChunkTimes {
  private readonly blocks: Float64Array[] = [];
  private length = 0;
  private fromMs = Number.POSITIVE_INFINITY;
  private toMs = Number.NEGATIVE_INFINITY;

  add(fromMs: number, toMs: number, runs: number): void {
    if (this.length % BLOCK_NUMBERS === 0) this.blocks.push(new Float64Array(BLOCK_NUMBERS));
    this.blocks.at(-1)?.set([fromMs, toMs, runs], this.length % BLOCK_NUMBERS);
    this.length += 3;
    this.fromMs = Math.min(this.fromMs, fromMs);
    this.toMs = Math.max(this.toMs, toMs);
  }

  /** @returns How many runs were done until this time. */
  runsUntil(ms: number): number {
    let sum = 0;
    this.forEach((_fromMs, toMs, runs) => {
      if (toMs <= ms) sum += runs;
    });
    return sum;
  }

  /** @returns Runs in a second, by seconds since the first chunk was begun. The runs of a chunk are spread over its time. */
  speed(): readonly Point[] {
    const { fromMs: first, toMs: last } = this;
    if (this.length === 0) return [];
    const width = Math.max(1_000, (last - first) / BUCKETS);
    const sums = Array.from({ length: Math.max(1, Math.ceil((last - first) / width)) }, () => 0);
    this.forEach((fromMs, toMs, runs) => {
      for (
        let index = Math.floor((fromMs - first) / width);
        index < sums.length && first + index * width < toMs;
        index++
      ) {
        const shared = Math.min(first + (index + 1) * width, toMs) - Math.max(first + index * width, fromMs);
        sums[index] = (sums[index] ?? 0) + (runs * shared) / Math.max(1, toMs - fromMs);
      }
    });
    return sums.map((runs, index) => ({
      x: (index * width) / 1_000,
      y: (runs * 1_000) / Math.min(width, Math.max(1, last - first - index * width)),
    }));
  }

  private forEach(visit: (fromMs: number, toMs: number, runs: number) => void): void {
    for (const [index, block] of this.blocks.entries())
      for (let at = 0; at < Math.min(BLOCK_NUMBERS, this.length - index * BLOCK_NUMBERS); at += 3)
        visit(block[at] as number, block[at + 1] as number, block[at + 2] as number);
  }
}
