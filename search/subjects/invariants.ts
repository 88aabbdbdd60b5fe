/** The claims of a user over a story, as a subject. They are checked beside the built-in properties. No requests are added: they may be about the data. */
import type { ZabProcess } from '../../model/index.ts';
import type { Property } from '../../sim/index.ts';
import { together } from '../../scenarios/run/account/account.ts';
import { effectsProperty } from '../../scenarios/run/account/effects.ts';
import { judgeClaims } from '../../scenarios/run/claims/judgeClaims.ts';
import { EXPECTED, type Failure, isLate } from '../../scenarios/run/failure.ts';
import { faultCount } from '../../scenarios/run/faultCount.ts';
import { withSteadyEnd } from '../../scenarios/run/steadyEnd.ts';
import type { Scenario } from '../../scenarios/story/authored/scenario.ts';
import { addTo, type Frame, frameOf } from '../added/frame.ts';
import { changed } from '../shrink/parts.ts';
import { withoutClaims } from '../shrink/shrink.ts';
import { type Drawn, numberIn, type Subject } from '../subject.ts';
import { hasExpectations, withOtherDelays } from './expectations.ts';
import { idleSteps } from './idleSteps.ts';
import { ofStories, outcomeOf } from './stories.ts';

/** What the runs after the first have. Plain data. */
export interface Added {
  /** False: only other delays. A list: only faults with these verbs. */
  readonly faults: boolean | readonly string[];
  /** A run continues until its servers are steady. */
  readonly awaitsRecovery: boolean;
}

/** Run 1 is the story as it is written. It judges the expectations, and so does each run that differs from it only in its delays. */
export function invariantSubject(
  given: Scenario,
  claims: readonly Property<ZabProcess>[],
  { faults, awaitsRecovery }: Added,
): Subject {
  const own = awaitsRecovery ? withSteadyEnd(given) : given;
  // It takes two runs, which a search of one run does not need.
  let known: Frame | undefined;
  const frame = (): Frame =>
    (known ??= { ...frameOf(given), ...(typeof faults === 'object' && { verbs: faults }) });
  const { shrink, exhibit } = ofStories({ properties: claims });
  const parts = { properties: [faultCount] };
  // Only expectations ask for outages, and a run with added faults has none.
  const withoutOutages = { skipsOutages: true, properties: [effectsProperty, faultCount] };
  const isFirst = ({ seed }: Scenario): boolean => seed === own.seed;
  const judge = ({ story, kept }: Drawn) =>
    judgeClaims(story, claims, {
      parts,
      ...(!isFirst(story) && {
        eventsMax: frame().eventsMax,
        outlasts: 'any',
        expected: frame().expected,
        ...(faults !== false && { kept, parts: withoutOutages }),
      }),
    });
  // The last run that has failed, by its story.
  let failed: { readonly story: string; readonly failure: Failure } | undefined;
  const knownFailure = ({ story }: Drawn, property: string): Failure | null =>
    failed?.failure.property === property && failed.story === JSON.stringify(story) ? failed.failure : null;
  function drawn(seed: string): Scenario {
    if (faults !== false) return withSteadyEnd(addTo(frame(), seed, 'faults'), awaitsRecovery);
    // A violation that the story expects may depend on its delays.
    const story =
      hasExpectations(given) || awaitsRecovery
        ? changed(given, { seed, breaks: undefined })
        : addTo(frame(), seed, 'delays');
    return awaitsRecovery ? withSteadyEnd(story) : story;
  }
  return {
    idleSteps: () => idleSteps(own),
    shrink(one, property, options) {
      const seen = knownFailure(one, property);
      if (property === EXPECTED || (seen !== null && isLate(seen))) return null;
      if (seen?.finding === undefined || one.kept < one.story.steps.length)
        return shrink(one, property, options);
      // Nothing was added to the story.
      const story = withoutClaims(one.story);
      return {
        story,
        steps: story.steps.length,
        attempts: 0,
        eventsBefore: seen.event,
        eventsAfter: seen.event,
        isDone: true,
      };
    },
    exhibit(one, property) {
      const seen = knownFailure(one, property);
      if (seen !== null && isLate(seen)) return { story: one.story, failure: seen };
      if (property !== EXPECTED) return exhibit(one, property);
      const { failure } = judge(one);
      return failure?.property === EXPECTED ? { story: one.story, failure } : null;
    },
    draw: (seed) =>
      numberIn(seed) === 1
        ? { story: own, kept: own.steps.length }
        : { story: drawn(seed), kept: frame().story.steps.length },
    play(one) {
      const judged = judge(one);
      if (judged.failure !== null) failed = { story: JSON.stringify(judged.story), failure: judged.failure };
      const more =
        faults === false || isFirst(one.story) || judged.failure !== null
          ? []
          : withOtherDelays(given, one.story.seed);
      const outcome = outcomeOf({ ...judged, account: together(judged.account, more) }, null);
      return judged.story === one.story ? outcome : { ...outcome, failed: { ...one, story: judged.story } };
    },
  };
}
