/**
 * The search for a simpler story. It runs each candidate, and accepts it if it breaks the same property and
 * is easier to read.
 */
import { properties as builtIn, type ZabProcess } from '../../../model/index.ts';
import type { Property } from '../../../sim/index.ts';
import { endEarly } from '../../story/resolve/endEarly.ts';
import { micros } from '../../story/syntax/latencyText.ts';
import type { ResolvedScenario } from '../../story/resolve/resolved.ts';
import type { Scenario } from '../../story/authored/scenario.ts';
import type { Failure } from '../../run/failure.ts';
import { playStory } from '../../run/play.ts';
import { duration } from '../../text/format.ts';
import type { RunParts } from '../../run/runWith.ts';
import { complexityOf } from './complexity.ts';
import { canonicalText } from './canonical.ts';
import { changed } from './parts.ts';
import { removeContradictions } from './removeContradictions.ts';
import { type ObservedRun, observeRun } from './observedRun.ts';

export interface SearchOptions {
  /** Checked besides the built-in ones. */
  readonly properties: readonly Property<ZabProcess>[];
  /** Maximum number of runs. */
  readonly attemptsMax: number;
  /** Called before each run. */
  readonly isOver: () => boolean;
  readonly onProgress: (progress: Progress) => void;
}

export interface Progress {
  readonly attempts: number;
  /** Of the best story so far. */
  readonly steps: number;
  readonly events: number;
}

/** How much later than the best story so far a candidate may break: this many percent plus this time. */
const PATIENCE_PERCENT = 25;
const PATIENCE_US = 2_000_000;
/** How many events it may take compared with the best story so far: this factor plus this number. */
const EVENTS_TIMES = 6;
const EVENTS_MORE = 50_000;

export class Search {
  /** The best story so far. It ends right after the breach. */
  story: Scenario;
  failure: Failure;
  attempts = 0;
  private complexity: number;
  readonly property: string;
  private readonly options: SearchOptions;
  private readonly tried = new Set<string>();
  private seen: ObservedRun | null = null;

  private constructor(story: Scenario, failure: Failure, options: SearchOptions) {
    this.property = failure.property;
    this.options = options;
    this.failure = failure;
    this.story = endedBy(story, failure);
    this.complexity = complexityOf(this.story);
  }

  /** @returns Null if the story does not break the property. */
  static begin(story: Scenario, property: string, options: SearchOptions): Search | null {
    const found = removeContradictions(story);
    if (found === null) return null;
    const { failure } = playStory(found.resolved, { property, parts: partsOf(property, options) });
    return failure?.property === property ? new Search(found.story, failure, options) : null;
  }

  get isOver(): boolean {
    return this.attempts >= this.options.attemptsMax || this.options.isOver();
  }

  /** The observed run of the best story so far. */
  get witness(): ObservedRun {
    this.seen ??= observeRun(
      this.story,
      this.property,
      micros(this.story.until ?? '0s'),
      partsOf(this.property, this.options),
    );
    return this.seen;
  }

  /**
   * Allows failed candidates to be tried again: the best story has changed since, and with it how late they
   * may break.
   */
  forget(): void {
    this.tried.clear();
  }

  /**
   * Runs a candidate, unless it is not easier to read or was tried before.
   *
   * @param patience - Factor on the virtual time that it may take, for example when all times of the story
   *   grow.
   * @returns Whether it breaks the property. Then it is the best story so far.
   */
  take(candidate: Scenario, patience = 1): boolean {
    const found = removeContradictions(changed(candidate, { until: undefined }));
    if (found === null || complexityOf(found.story) >= this.complexity) return false;
    const text = canonicalText(found.story);
    if (this.tried.has(text) || this.isOver) return false;
    this.tried.add(text);
    this.attempts++;
    const failure = this.breachOf(found.resolved, patience);
    if (failure !== null) this.keep(found.story, failure);
    const { story, attempts } = this;
    this.options.onProgress({ attempts, steps: story.steps.length, events: this.failure.event });
    return failure !== null;
  }

  /** Runs a story without accepting it, whatever its complexity. */
  breaks(candidate: Scenario): boolean {
    const found = removeContradictions(changed(candidate, { until: undefined }));
    if (found === null || this.isOver) return false;
    this.attempts++;
    return this.breachOf(found.resolved, 1) !== null;
  }

  /** Accepts the first candidate that works. */
  takeOne(candidates: Iterable<Scenario>): boolean {
    for (const candidate of candidates) if (this.take(candidate)) return true;
    return false;
  }

  private breachOf({ run }: ResolvedScenario, patience: number): Failure | null {
    const { atUs, event } = this.failure;
    const breachUs = Math.ceil((atUs * patience * (100 + PATIENCE_PERCENT)) / 100) + PATIENCE_US;
    // Without `until`, a story ends five seconds after its last step.
    const untilUs = Math.max(breachUs, run.untilUs - 5_000_000);
    const eventsMax = event * patience * EVENTS_TIMES + EVENTS_MORE;
    const { property } = this;
    const parts = partsOf(this.property, this.options);
    const { failure } = playStory({ run: { ...run, untilUs } }, { property, eventsMax, parts });
    return failure?.property === property ? failure : null;
  }

  private keep(story: Scenario, failure: Failure): void {
    this.failure = failure;
    this.story = endedBy(story, failure);
    this.complexity = complexityOf(this.story);
    this.seen = null;
  }
}

/** Candidates run without a digest and with this property alone, which saves a third of the time. An assertion may be in any property. */
function partsOf(property: string, options: SearchOptions): RunParts {
  const wanted = [...builtIn, ...options.properties].filter(({ name }) => name === property);
  if (wanted.length === 0) return { properties: options.properties };
  return { properties: wanted, isUnchecked: true, skipsOutages: true, isIncomparable: true };
}

/** The story without steps after the breach; it ends right after the breach. */
const endedBy = (story: Scenario, { atUs }: Failure): Scenario => ({
  ...endEarly({ ...story, until: duration(atUs) }),
  until: duration(endUs(atUs)),
});

/** @returns The next round time after the breach. */
function endUs(atUs: number): number {
  const roundUs = atUs < 1_000_000 ? 100_000 : atUs < 10_000_000 ? 500_000 : 1_000_000;
  return (Math.floor(atUs / roundUs) + 1) * roundUs;
}
