/** The loop of each search: it draws a run from its seed, plays it and counts it. */
import { count, type Counts, isLast } from './counts.ts';
import { seedOfCase } from './fuzz/fuzzCase.ts';
import type { Subject } from './subject.ts';

export interface Runs {
  /** Seed of the campaign. */
  readonly campaign: string;
  /** Number of the first run. */
  readonly from: number;
  readonly count: number;
  /** Asked before each run. */
  isStopped(): boolean;
  /** Called after each run. */
  onCounted(): void;
}

/** @param counts - Gets each run. If a run throws, it has those before that one. */
export async function fuzzLoop(given: Subject | Promise<Subject>, runs: Runs, counts: Counts): Promise<void> {
  for (let index = runs.from; index < runs.from + runs.count; index++) {
    if (runs.isStopped() || counts.failures.slice(-1).some(isLast)) return;
    const subject = await given;
    const drawn = subject.draw(seedOfCase(runs.campaign, index));
    count(counts, index, await subject.play(drawn));
    runs.onCounted();
  }
}
