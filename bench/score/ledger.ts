/** What the score has measured so far: one line for each search, in a file that later calls continue. */
import { appendFileSync, existsSync, readFileSync } from 'node:fs';

/** `whole`: as `swarm`, with runs that are played to the end. */
export const ways = ['swarm', 'phases', 'random', 'priorities', 'novelty', 'whole'] as const;
export type Way = (typeof ways)[number];

/** One search for one bug, from one seed. */
export interface Trial {
  readonly bug: string;
  readonly way: Way;
  readonly seed: number;
  /** Runs until the first failure, or so far. */
  readonly runs: number;
  readonly cpuMs: number;
  /** What was violated first; null: nothing yet. */
  readonly property: string | null;
  /** All that the run violates if it continues. */
  readonly violated: readonly string[];
}

/** The shortest story found for a bug. */
export interface ShortStory {
  readonly bug: string;
  readonly steps: number;
  readonly events: number;
}

/** From the root of the project, where npm runs its scripts. */
const file = 'bench/score/results.ndjson';

export class Ledger {
  private readonly byKey = new Map<string, Trial>();
  readonly stories = new Map<string, ShortStory>();

  constructor() {
    if (!existsSync(file)) return;
    for (const line of readFileSync(file, 'utf8').split('\n')) {
      if (line !== '') this.take(JSON.parse(line) as Trial | ShortStory);
    }
  }

  /** A later entry of the same search replaces the earlier one. */
  add(entry: Trial | ShortStory): void {
    this.take(entry);
    appendFileSync(file, `${JSON.stringify(entry)}\n`);
  }

  private take(entry: Trial | ShortStory): void {
    if ('way' in entry) this.byKey.set(`${entry.bug} ${entry.way} ${entry.seed}`, entry);
    else this.stories.set(entry.bug, entry);
  }

  /** In the order of their seeds. */
  trialsOf(bug: string, way: Way): readonly Trial[] {
    return this.trials
      .filter((trial) => trial.bug === bug && trial.way === way)
      .toSorted((a, b) => a.seed - b.seed);
  }

  get trials(): readonly Trial[] {
    return [...this.byKey.values()];
  }
}
