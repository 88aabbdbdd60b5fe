/**
 * Times for steps of which only the order is known. Every demand is a difference: one step comes at least this many microseconds after another
 * one, or, below zero, at most this many before it.
 */
interface Demand {
  readonly from: number;
  readonly to: number;
  readonly leastUs: number;
}

export class Differences {
  private readonly demands: Demand[] = [];

  /** Step `to` happens at least `leastUs` after step `from`. Step 0 happens at time 0. */
  demand(from: number, to: number, leastUs: number): void {
    this.demands.push({ from, to, leastUs });
  }

  exactly(from: number, to: number, us: number): void {
    this.demand(from, to, us);
    this.demand(to, from, -us);
  }

  /** @returns The earliest time of each step, or null if no times meet all demands. */
  solve(steps: number): readonly number[] | null {
    const times = Array.from({ length: steps }, () => 0);
    for (let round = 0; round <= steps; round++) {
      let isChanged = false;
      for (const { from, to, leastUs } of this.demands) {
        const least = (times[from] as number) + leastUs;
        if ((times[to] as number) >= least) continue;
        if (to === 0) return null;
        times[to] = least;
        isChanged = true;
      }
      if (!isChanged) return times;
    }
    return null;
  }
}
