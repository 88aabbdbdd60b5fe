/** The search for a simpler story. It accepts a candidate that breaks the same property and is easier to read. */
import { endEarly } from '../../scenarios/story/resolve/endEarly.ts';
import type { ResolvedScenario, RunDescription } from '../../scenarios/story/resolve/resolved.ts';
import type { Scenario } from '../../scenarios/story/authored/scenario.ts';
import { type Failure, LEADERLESS } from '../../scenarios/run/failure.ts';
import { duration } from '../../scenarios/text/format.ts';
import { complexityOf, missingVoters } from './complexity.ts';
import { canonicalText } from './canonical.ts';
import { knownUs } from './moments.ts';
import { micros } from '../../scenarios/story/syntax/latencyText.ts';
import { changed, verbOf } from '../../scenarios/story/parts.ts';
import type { AuthoredStep } from '../../scenarios/story/authored/authoredStep.ts';
import { endsOf } from '../../scenarios/story/verbs/faults.ts';
import { hasPossibleStart } from './possibleStart.ts';
import { removeContradictions } from './removeContradictions.ts';
import type { ObservedRun } from './observedRun.ts';
import { stopsOfStopped, stopsOfUnstarted } from './stopsOfStopped.ts';
import type { HarmName } from '../../scenarios/run/harm/harm.ts';
import { type FaultLimits, staysWithin } from '../faultLimits.ts';

/** A candidate to run. */
export interface Attempt {
  readonly story: Scenario;
  /** It ends when the property should have broken. */
  readonly run: RunDescription;
  readonly eventsMax: number | null;
}

/** Yields candidates, and gets the failure of each. */
export type Trying<Result = void> = Generator<Attempt, Result, Failure | null>;

export interface SearchOptions {
  readonly kept: number;
  readonly limits?: FaultLimits | undefined;
  readonly harms: readonly HarmName[];
  readonly isRealistic: boolean;
  /** Counts the reasons for which real servers may not show the failure. No candidate has more than the best story. */
  readonly doubtsOf: ((story: Scenario, failure: Failure) => number) | undefined;
  readonly observe: (story: Scenario) => ObservedRun;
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
  /** The first of the harms that it keeps. */
  readonly harm?: HarmName | undefined;
}

/** How much later than the best story so far a candidate may break: this many percent plus this time. */
const PATIENCE_PERCENT = 25;
const PATIENCE_US = 2_000_000;
/** How many events it may take compared with the best story so far: this factor plus this number. */
const EVENTS_TIMES = 6;
const EVENTS_MORE = 5_000;

/** Outweighs all steps of a story. */
const MISSING_VOTER = 1e6;

interface Candidate {
  readonly story: Scenario;
  readonly resolved: ResolvedScenario;
}

export class Search {
  /** The best story so far. It ends right after the breach. */
  story: Scenario;
  failure: Failure;
  attempts = 0;
  /** What a candidate must do besides breaking the property. */
  demand: ((story: Scenario) => Trying<boolean>) | null = null;
  readonly isRealistic: boolean;
  private complexity: number;
  readonly property: string;
  readonly harms: readonly HarmName[];
  private readonly options: SearchOptions;
  private readonly tried = new Set<string>();
  /** The limits within which a candidate has not broken the property. It is only played again with wider ones. */
  private readonly passed = new Map<string, { readonly untilUs: number; readonly eventsMax: number }>();
  private readonly failed = new Map<string, Failure>();
  private seen: ObservedRun | null = null;
  private doubts: number;
  /** How many steps at the beginning no candidate may change. */
  readonly kept: number;
  private readonly keptText: string;
  private readonly wasPossible: boolean;

  private constructor({ story, resolved }: Candidate, failure: Failure, options: SearchOptions) {
    this.wasPossible = hasPossibleStart(resolved.run);
    this.property = failure.property;
    this.harms = options.harms;
    this.isRealistic = options.isRealistic;
    this.options = options;
    this.failure = failure;
    this.kept = options.kept;
    this.keptText = this.keptPartOf(story);
    this.story = this.kept > 0 ? story : endedBy(story, failure);
    this.complexity = this.costOf(this.story);
    this.doubts = options.doubtsOf?.(story, failure) ?? 0;
  }

  /** @returns Null if the story does not break the property. */
  static *begin(story: Scenario, property: string, options: SearchOptions): Trying<Search | null> {
    const found = removeContradictions(story);
    if (found === null) return null;
    const failure = yield { story: found.story, run: found.resolved.run, eventsMax: null };
    return failure?.property === property ? new Search(found, failure, options) : null;
  }

  get isOver(): boolean {
    return this.attempts >= this.options.attemptsMax || this.options.isOver();
  }

  /** The observed run of the best story so far. */
  get witness(): ObservedRun {
    this.seen ??= this.options.observe(this.story);
    return this.seen;
  }

  /** When each of its steps happens; `Infinity` if it never does. */
  get times(): readonly number[] {
    return this.story.steps.map(
      (step, index) => knownUs(step) ?? this.witness.steps[index]?.[0]?.atUs ?? Infinity,
    );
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
  *take(candidate: Scenario, patience = 1): Trying<boolean> {
    const found = this.admitted(candidate, (story) => this.costOf(story) < this.complexity);
    if (found === null || stopsOfUnstarted(found.story) > stopsOfUnstarted(this.story)) return false;
    const text = canonicalText(found.story);
    if (this.tried.has(text) || this.isOver) return false;
    this.tried.add(text);
    return yield* this.accepts(found.story, yield* this.breachOf(found, patience, text));
  }

  /** Accepts the first candidate that works, whatever its complexity. With a later `until`, it may break that much later. */
  *adoptOne(candidates: Iterable<Scenario>): Trying<boolean> {
    for (const candidate of candidates) {
      if (canonicalText(candidate) === canonicalText(this.story)) return true;
      const found = this.isOver ? null : this.admitted(candidate);
      const laterUs = Math.max(0, micros(candidate.until ?? '0s') - micros(this.story.until ?? '0s'));
      if (found && (yield* this.accepts(found.story, yield* this.breachOf(found, 1, undefined, laterUs))))
        return true;
    }
    return false;
  }

  /** Accepts the best story with another end, unless it would lose a step or its failure. */
  *endWith(ended: Scenario): Trying {
    const found = removeContradictions(ended);
    if (found?.story.steps.length !== this.story.steps.length) return;
    const failure = yield { story: found.story, run: found.resolved.run, eventsMax: null };
    if (failure?.property === this.property) this.story = found.story;
  }

  private costOf(story: Scenario): number {
    if (!this.isRealistic) return complexityOf(story);
    // The loss of one of two equal writes would look harmless.
    const writes = story.steps.flatMap((step) =>
      'write' in step ? `${step.write.path} ${step.write.value}` : [],
    );
    return (
      complexityOf(story) + MISSING_VOTER * (missingVoters(story) + writes.length - new Set(writes).size)
    );
  }

  private *accepts(candidate: Scenario, failure: Failure | null): Trying<boolean> {
    let isAccepted = failure !== null && !this.startsMore(candidate, failure);
    if (failure !== null && isAccepted) {
      // The runs of the demand get as much time as the candidate has taken.
      const best = this.failure;
      this.failure = failure;
      isAccepted = this.demand === null || (yield* this.demand(candidate));
      this.failure = best;
      const doubts = (isAccepted && this.options.doubtsOf?.(candidate, failure)) || 0;
      isAccepted &&= doubts <= this.doubts;
      if (isAccepted) this.keep(candidate, failure, doubts);
    }
    const { story, attempts } = this;
    this.options.onProgress({
      attempts,
      steps: story.steps.length,
      events: this.failure.event,
      harm: this.harms[0],
    });
    return isAccepted;
  }

  /** Runs a story without accepting it, whatever its complexity. */
  *failureOf(candidate: Scenario, alter?: (run: RunDescription) => RunDescription): Trying<Failure | null> {
    const found = this.admitted(candidate);
    if (found === null || this.isOver) return null;
    if (alter === undefined) return yield* this.breachOf(found, 1);
    const resolved = { ...found.resolved, run: alter(found.resolved.run) };
    return yield* this.breachOf({ ...found, resolved }, 1, `altered ${canonicalText(found.story)}`);
  }

  /** Accepts the first candidate that works. */
  *takeOne(candidates: Iterable<Scenario>): Trying<boolean> {
    for (const candidate of candidates) if (yield* this.take(candidate)) return true;
    return false;
  }

  /** @returns Null if the candidate is not a valid story, or changes what must stay. */
  private admitted(candidate: Scenario, isSimple?: (story: Scenario) => boolean): Candidate | null {
    const isWanted = (story: Scenario): boolean =>
      isSimple?.(story) !== false && staysWithin(this.options.limits ?? {}, this.story, story, this.kept);
    if (this.kept === 0) {
      const open = removeContradictions(
        changed(candidate, { until: undefined, expectAt: undefined }),
        isWanted,
      );
      return open !== null && this.wasPossible && !hasPossibleStart(open.resolved.run) ? null : open;
    }
    const found =
      this.keptPartOf(candidate) === this.keptText ? removeContradictions(candidate, isWanted) : null;
    if (found === null || this.keptPartOf(found.story) !== this.keptText) return null;
    // A fault without an end would be a simpler reason for a program to wait forever.
    return found.story.steps.slice(this.kept).some(isEndless) ? null : found;
  }

  private startsMore(candidate: Scenario, { atUs }: Failure): boolean {
    const count = stopsOfStopped(candidate, this.kept, atUs);
    return count > 0 && count > stopsOfStopped(this.story, this.kept, this.failure.atUs);
  }

  private keptPartOf(story: Scenario): string {
    return canonicalText(
      changed(story, { steps: story.steps.slice(0, this.kept), seed: undefined, until: undefined }),
    );
  }

  private *breachOf(
    { story, resolved: { run } }: Candidate,
    patience: number,
    text = canonicalText(story),
    laterUs = 0,
  ): Trying<Failure | null> {
    const known = this.failed.get(text);
    if (known !== undefined) return known;
    const [atUs, event] = [this.failure.atUs + laterUs, this.failure.event];
    // The lack of a leader is judged when the run ends. With more time, each accepted candidate would end later than the last.
    const breachUs =
      this.property === LEADERLESS
        ? Math.min(atUs, run.untilUs)
        : Math.ceil((atUs * patience * (100 + PATIENCE_PERCENT)) / 100) + PATIENCE_US;
    // Without `until`, a story ends five seconds after its last step.
    const untilUs =
      this.kept > 0 ? Math.min(breachUs, run.untilUs) : Math.max(breachUs, run.untilUs - 5_000_000);
    const eventsMax = this.isRealistic
      ? 2 * event + EVENTS_MORE / 2
      : event * patience * EVENTS_TIMES + EVENTS_MORE;
    const before = this.passed.get(text);
    // What is judged at the end of a run can be violated in a shorter one.
    const isAtEnd = this.property === LEADERLESS || this.failure.own === true;
    if (
      before !== undefined &&
      eventsMax <= before.eventsMax &&
      (isAtEnd ? untilUs === before.untilUs : untilUs <= before.untilUs)
    )
      return null;
    this.attempts++;
    const failure = yield { story, run: { ...run, untilUs }, eventsMax };
    if (failure?.property === this.property) {
      if (this.isRealistic) this.failed.set(text, failure);
      return failure;
    }
    this.passed.set(text, { untilUs, eventsMax });
    return null;
  }

  private keep(story: Scenario, failure: Failure, doubts: number): void {
    this.doubts = doubts;
    this.failure = failure;
    this.story = this.kept > 0 ? story : endedBy(story, failure);
    this.complexity = this.costOf(this.story);
    this.seen = null;
  }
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

const isEndless = (step: AuthoredStep): boolean => endsOf(verbOf(step)).length > 0 && !('for' in step);
