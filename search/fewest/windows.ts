/** When each fault of a story must come for its harm: the story is played again with that fault earlier and later. */
import { isValid } from '../shrink/removeContradictions.ts';
import { EVENTS_MAX } from '../damage/mistake.ts';
import type { AuthoredStep } from '../../scenarios/story/authored/authoredStep.ts';
import type { Scenario } from '../../scenarios/story/authored/scenario.ts';
import { type HarmName, propertyOfHarm } from '../../scenarios/run/harm/harm.ts';
import { resolveScenario } from '../../scenarios/story/resolve/resolve.ts';
import { isRequest, isService } from '../../scenarios/story/resolve/clients.ts';
import { playStory } from '../../scenarios/run/play.ts';
import { checkingOnly, UNWATCHED } from '../../scenarios/run/checkingOnly.ts';
import { observeRun } from '../shrink/observedRun.ts';
import { knownUs } from '../shrink/moments.ts';
import { duration } from '../../scenarios/text/format.ts';
import { upTo } from '../fuzz/drawParts.ts';
import type { Drawn } from '../subject.ts';
import { occurrenceText } from '../shrink/occurrenceText.ts';
import { micros } from '../../scenarios/story/syntax/latencyText.ts';
import { actionIn, changed, replaced, stepOf, verbOf } from '../../scenarios/story/parts.ts';
import { lastingMsOf } from '../added/ownFaults.ts';
import { beginsFault } from '../faultLimits.ts';
import { outage } from '../../scenarios/run/harm/outage.ts';
import { failureOf, LEADERLESS } from '../../scenarios/run/failure.ts';
import { roundedUp, stretched } from '../shrink/realisticTimes.ts';
import { writableLeader } from '../../scenarios/run/outages/service.ts';
import {
  type Answer,
  type Budget,
  experiment,
  type Replay,
  replayed,
} from '../../scenarios/run/experiment.ts';

export interface Window {
  readonly step: AuthoredStep;
  readonly atUs: number;
  /** The event that the step follows, if any. */
  readonly event: { readonly text: string; readonly atUs: number } | null;
  /** The earliest and the latest time that did the harm, with the added requests moved along or left as they are. */
  readonly fromUs: number;
  readonly toUs: number;
  /** The last step of the user before each of the two; none if the user's story has a single step. */
  readonly ownSteps: readonly { readonly number: number; readonly verb: string; readonly atUs: number }[];
  /** Times between them that did no harm, in order. */
  readonly gaps: readonly { readonly fromUs: number; readonly toUs: number }[];
  /** Only the end of the story ends the window. */
  readonly isEndless: boolean;
  /** A time outside that did it, too. */
  readonly otherUs: number | null;
  /** A replay had too many events, so the window may be wider. */
  readonly isOpen: boolean;
  /** It may come minutes later, if the added steps after it and the ends of added faults come as much later. */
  readonly mayWait: boolean;
}

const SECOND_US = 1_000_000;
const LATER_US = [20, 45, 70, 120, 200, 300].map((seconds) => seconds * SECOND_US);
const SPARE_US = 45 * SECOND_US;
const SAMPLES = 8;
const GAPS_MAX = 4;
const SEEDS = 10;

/** For one window, which takes some fifty replays, or for one other question about a harm. */
const budgetOfHarm = (): Budget => ({ events: 10 * EVENTS_MAX, ofOneReplay: EVENTS_MAX / 3 });

const harming =
  (harm: HarmName): Replay<Scenario> =>
  (story, eventsMax) => {
    // A step that is moved may become impossible, such as the start of a running server.
    if (!isValid(story)) return { fails: false, events: 0, isCutShort: false };
    const property = propertyOfHarm(harm);
    const played = playStory(resolveScenario(story), {
      eventsMax,
      ...(harm === 'outage'
        ? { property: LEADERLESS, parts: { properties: [outage], skipsOutages: true, isIncomparable: true } }
        : { property, parts: checkingOnly(property) }),
    });
    const { run, failure, isCutShort } = played;
    if (failure?.property === LEADERLESS || failureOf(run, property) !== null) return replayed(played, true);
    // The verdict of a run excuses some lasting outages, such as one of servers that the story has stopped. An operator does not.
    const overUs = Math.max(...story.steps.map((step) => (knownUs(step) ?? 0) + 1_000 * lastingMsOf(step)));
    const staysDown = writableLeader(run.world.states()) === null && run.world.nowUs - overUs >= SPARE_US;
    return replayed(played, harm === 'outage' && !isCutShort && staysDown);
  };

/** @returns Whether the story still does the harm after a change. */
export const harmAfter = (
  story: Scenario,
  change: (story: Scenario) => Scenario,
  harm: HarmName,
  budget = budgetOfHarm(),
): Answer => experiment(story, change, { replay: harming(harm), budget });

export const isWorkload = (step: AuthoredStep): boolean =>
  (isRequest(step) || isService(step)) && !('reconfig' in step);

/** @returns When each step begins; null if it never does. */
export function timesOf(story: Scenario): readonly (number | null)[] {
  const { steps } = observeRun(story, '', resolveScenario(story).run.untilUs, UNWATCHED);
  return story.steps.map((step, index) => knownUs(step) ?? steps[index]?.[0]?.atUs ?? null);
}

/** A shrunk story ends at its harm, which other times may delay. */
export function withTimeToSpare(story: Scenario): Scenario {
  const untilUs = story.until === undefined ? resolveScenario(story).run.untilUs : micros(story.until);
  return { ...story, until: duration(roundedUp(untilUs + SPARE_US, 60 * SECOND_US)) };
}

/** @returns Null if a run has too many events. */
export function seedsWithHarm(story: Scenario, harm: HarmName) {
  let harmed = 0;
  for (const seed of upTo(SEEDS)) {
    const answer = harmAfter(story, (one) => ({ ...one, seed: String(seed) }), harm);
    if (answer === 'unknown') return null;
    harmed += Number(answer === 'remains');
  }
  return { harmed, of: SEEDS };
}

/** @returns Each added fault in the order in which they happen, and the means to play the story with that fault at another time. */
export function* movableFaults({ story, kept }: Drawn, harm: HarmName, budgetOf = budgetOfHarm) {
  const times = timesOf(story);
  const faults = story.steps.flatMap((step, index) => {
    const atUs = times[index] ?? null;
    return index >= kept && beginsFault(step) && atUs !== null ? [{ step, index, atUs }] : [];
  });
  const inOrder = faults.toSorted((a, b) => a.atUs - b.atUs);
  for (const [place, { step, index, atUs }] of inOrder.entries()) {
    const event =
      'after' in step || 'when' in step
        ? {
            text: 'after' in step ? step.after : occurrenceText(step.when),
            atUs: atUs - micros(step.wait ?? '0s'),
          }
        : null;
    const movedTo = (us: number): AuthoredStep => {
      if (event !== null && us >= event.atUs) return changed(step, { wait: duration(us - event.atUs) });
      return 'every' in step ? { ...step, from: duration(us) } : stepOf({ at: duration(us) }, actionIn(step));
    };
    // A request belongs to the last fault before it, or else to the first. One whose event the fault may follow stays.
    const sinceUs = place === 0 && event === null ? 0 : atUs;
    const isOwn = (us: number): boolean => us >= sinceUs && us < (inOrder[place + 1]?.atUs ?? Infinity);
    const requests = story.steps.slice(kept).filter((one) => isWorkload(one) && isOwn(knownUs(one) ?? -1));
    const budget = budgetOf();
    const answerAt = (us: number, whole = story): Answer => {
      const moved = replaced(whole, index, movedTo(us));
      const answer = harmAfter(whole, () => moved, harm, budget);
      if (answer !== 'gone' || requests.length === 0) return answer;
      return harmAfter(moved, (one) => withMoved(one, requests, us - atUs), harm, budget);
    };
    yield { step, index, atUs, event, movedTo, answerAt, budget };
  }
}

/** @param numbers - Of the user's steps in the file. */
export function* windowsOf(drawn: Drawn, harm: HarmName, numbers: readonly number[] = []): Generator<Window> {
  const { story, kept } = drawn;
  const [times, untilUs] = [timesOf(story), micros(story.until ?? '0s')];
  for (const { step, index, atUs, event, movedTo, answerAt, budget } of movableFaults(drawn, harm)) {
    // The fault may delay a step of the user that waits.
    const ownStepBefore = (us: number) =>
      timesOf(replaced(story, index, movedTo(us)))
        .slice(0, kept)
        .flatMap((ownUs, at) => {
          const own = story.steps[at] as AuthoredStep;
          const number = numbers[at] ?? at + 1;
          // A roll begins with a wait, and its other steps are not in the file.
          const isRoll = 'waitFor' in own && numbers[at + 1] === number;
          const isWritten = numbers[at - 1] !== number && (isRoll || !('waitFor' in own));
          const isMark = ownUs !== null && ownUs <= us && !isWorkload(own) && isWritten;
          return isMark ? { number, verb: isRoll ? 'roll' : verbOf(own), atUs: ownUs } : [];
        })
        .toSorted((a, b) => a.atUs - b.atUs)
        .slice(-1);
    const early = sideOf((us) => answerAt(atUs - us), atUs);
    const late = sideOf((us) => answerAt(atUs + us), untilUs - atUs);
    const timeOf = (before = 0, after = -before): number | null => (after === 0 ? null : atUs + after);
    // Exceptions are likeliest at and just before another step.
    const nearSteps = times
      .flatMap((us) => (us === null ? [] : [us, us - SECOND_US / 10]))
      .filter((us) => us > atUs - early.us && us < atUs + late.us);
    const [fromUs, toUs] = [atUs - early.us, atUs + late.us];
    const samples = [...early.samples.map((us) => atUs - us), ...late.samples.map((us) => atUs + us)];
    const longer = { ...story, until: duration(untilUs + 4 * SPARE_US) };
    const known = { ...drawn, times: times.map((us) => us ?? Infinity) };
    yield {
      step,
      atUs,
      event,
      fromUs,
      toUs,
      ownSteps: kept > 1 ? [fromUs, toUs].flatMap(ownStepBefore) : [],
      gaps: gapsAt(
        [...samples, ...nearSteps],
        unitOf(toUs - fromUs),
        (us) => us > fromUs && us < toUs && answerAt(us) === 'gone',
      ),
      isEndless: [toUs + SECOND_US / 10, untilUs].every((us) => answerAt(us, longer) === 'remains'),
      otherUs: timeOf(early.otherUs, late.otherUs),
      mayWait:
        event === null &&
        LATER_US.every(
          (us) => harmAfter(story, () => stretched(known, atUs - 1, us), harm, budget) === 'remains',
        ),
      isOpen: budget.hasRunOut === true,
    };
  }
}

function withMoved(story: Scenario, some: readonly AuthoredStep[], byUs: number): Scenario {
  const moved = (one: AuthoredStep) =>
    changed(one, { at: duration(Math.max(0, byUs + (knownUs(one) ?? 0))) });
  const steps = story.steps.map((one) => (some.includes(one) ? moved(one) : one));
  return { ...story, steps, until: duration(micros(story.until ?? '0s') + Math.max(0, byUs)) };
}

/** The precision of a span: from 100 µs to 100 ms. */
const unitOf = (us: number): number => [100_000, 10_000, 1_000].find((unitUs) => 10 * unitUs <= us) ?? 100;

/** @returns The spans without harm around those of the samples that have none. */
function gapsAt(samples: readonly number[], unitUs: number, isHarmless: (us: number) => boolean) {
  const edge = (us: number, byUs: number): number => {
    let strideUs = byUs;
    let lastUs = us;
    for (; isHarmless(lastUs + strideUs); strideUs *= 2) lastUs += strideUs;
    return lastUs === us ? us : edge(lastUs, byUs);
  };
  const gaps: Window['gaps'][number][] = [];
  for (const us of new Set(samples.toSorted((a, b) => a - b)))
    if (gaps.length < GAPS_MAX && us > (gaps.at(-1)?.toUs ?? -1) && isHarmless(us))
      gaps.push({ fromUs: edge(us, -unitUs), toUs: edge(us, unitUs) });
  return gaps;
}

interface Side {
  readonly us: number;
  /** Distances inside, at which to look for gaps. */
  readonly samples: readonly number[];
  readonly otherUs: number | undefined;
}

/** @param skips - How many short gaps it may cross, such as the instant of another step. @returns How far a step can move in one direction, in whole units that suit the distance. */
function sideOf(play: (us: number) => Answer, limitUs: number, skips = 2): Side {
  let last: Answer = 'remains';
  // After one replay with too many events, the next ones would have as many.
  const harmsAt = (byUs: number): boolean => (last = last === 'unknown' ? last : play(byUs)) === 'remains';
  let [us, beyondUs] = [0, 1_000];
  while (beyondUs <= limitUs && harmsAt(beyondUs)) [us, beyondUs] = [beyondUs, beyondUs * 10];
  const unitUs = unitOf(us);
  const whole = (some: number): number => Math.floor(some / unitUs) * unitUs;
  for (beyondUs = Math.min(beyondUs, whole(limitUs) + unitUs); beyondUs - us > unitUs;) {
    const middleUs = whole((us + beyondUs) / 2);
    if (harmsAt(middleUs)) us = middleUs;
    else beyondUs = middleUs;
  }
  const samples = upTo(SAMPLES).map((part) => whole((us * part) / (SAMPLES + 1)));
  const nextUs = us + 10 * unitUs;
  if (skips > 0 && nextUs <= limitUs && harmsAt(nextUs)) {
    const rest = sideOf((more) => play(nextUs + more), limitUs - nextUs, skips - 1);
    return {
      ...rest,
      us: nextUs + rest.us,
      samples: [...samples, beyondUs, ...rest.samples.map((more) => nextUs + more)],
      otherUs: rest.otherUs && nextUs + rest.otherUs,
    };
  }
  const outside = [3 * unitUs, ...[0.1, 1, 2, 4, 8, 15, 30].map((seconds) => seconds * SECOND_US)];
  return {
    us,
    samples,
    otherUs: [...new Set(outside.map((more) => us + more))].find((one) => one <= limitUs && harmsAt(one)),
  };
}
