/**
 * Stage two: round times, close to each other and in order; short conditions for steps that wait for an
 * event.
 */
import type { AuthoredStep } from '../../scenarios/story/authored/authoredStep.ts';
import { eventKinds, isSeenByClients, isSeenByNobody } from '../../scenarios/story/words/events.ts';
import { micros } from '../../scenarios/story/syntax/latencyText.ts';
import { readOccurrence } from '../../scenarios/story/syntax/occurrence.ts';
import { castOf } from '../../scenarios/story/resolve/resolve.ts';
import type { Scenario } from '../../scenarios/story/authored/scenario.ts';
import { duration } from '../../scenarios/text/format.ts';
import { knownUs } from './moments.ts';
import { occurrenceText } from './occurrenceText.ts';
import {
  actionIn,
  changed,
  type Fields,
  momentIn,
  replaced,
  stepOf,
  withSteps,
} from '../../scenarios/story/parts.ts';
import { roundedSpans, roundedTimes } from './roundNumbers.ts';
import type { Search, Trying } from './search.ts';
import type { ObservedRun } from './observedRun.ts';

export function* simplifyMoments(search: Search): Trying {
  yield* compress(search);
  yield* roundAll(search);
  for (let index = 0; index < search.story.steps.length; index++) {
    while (yield* search.takeOne(simplerMoments(search.story, search.witness, index)));
  }
}

/** Shortens the time before each step. All later steps move with it. */
function* compress(search: Search): Trying {
  for (let index = 0; index < search.story.steps.length; index++) {
    const fromUs = knownUs(search.story.steps[index] as AuthoredStep);
    if (fromUs === null) continue;
    const earlier = search.story.steps.flatMap((step) => {
      const us = knownUs(step);
      return us === null || us >= fromUs ? [] : [us];
    });
    const gapUs = fromUs - Math.max(0, ...earlier);
    for (const lessUs of [gapUs, (gapUs * 3) / 4, gapUs / 2, gapUs / 4]) {
      const wholeUs =
        lessUs >= 1_000_000 ? Math.floor(lessUs / 1_000_000) * 1_000_000 : Math.floor(lessUs / 1_000) * 1_000;
      if (wholeUs > 0 && (yield* search.take(moved(search.story, fromUs, -wholeUs)))) break;
    }
  }
}

/** Moves everything at `fromUs` or later. */
function moved(story: Scenario, fromUs: number, byUs: number): Scenario {
  const steps = story.steps.map((step) => {
    const us = knownUs(step);
    return us === null || us < fromUs ? step : stepOf(atTime(step, us + byUs), actionIn(step));
  });
  return withSteps(story, steps);
}

/** Another time; the place within the instant stays. */
const atTime = (step: AuthoredStep, us: number): Fields => ({ ...momentIn(step), at: duration(us) });

/** All times at once. */
function* roundAll(search: Search): Trying {
  for (const unitUs of [1_000_000, 500_000, 100_000, 50_000, 10_000, 1_000])
    for (const shiftUs of [0, unitUs / 2, unitUs - 1]) {
      const steps = search.story.steps.map((step) => {
        const us = knownUs(step);
        if (us === null) return step;
        return stepOf(atTime(step, Math.floor((us + shiftUs) / unitUs) * unitUs), actionIn(step));
      });
      yield* search.take(withSteps(search.story, steps));
    }
}

function* simplerMoments(story: Scenario, witness: ObservedRun, index: number): Iterable<Scenario> {
  const step = story.steps[index];
  // The story may have become shorter: steps after the breach were removed.
  if (step === undefined) return;
  const action = actionIn(step);
  const atUs = witness.steps[index]?.[0]?.atUs;
  const us = knownUs(step);
  const put = (moment: Fields): Scenario => replaced(story, index, stepOf(moment, action));
  if (us !== null) {
    if ('behind' in step) yield put({ at: duration(us) });
    for (const time of roundedTimes(us)) {
      yield put({ at: duration(time) });
      yield moved(story, us, time - us);
    }
    for (const moment of eventsBefore(us, witness, story)) yield put(moment);
    return;
  }
  if (atUs !== undefined) for (const time of roundedTimes(atUs)) yield put({ at: duration(time) });
  if ('every' in step) {
    yield unrolled(story, index);
    if (atUs !== undefined) yield put({ at: duration(atUs) });
    for (let times = 1; times < step.times; times *= 2) yield put({ ...momentIn(step), times });
    return;
  }
  if ('when' in step || 'after' in step) yield* shorterWaits(step).map(put);
}

/** One step for each time of a repeated step, so that each can be removed. */
function unrolled(story: Scenario, index: number): Scenario {
  const step = story.steps[index] as Extract<AuthoredStep, { readonly every: unknown }>;
  const everyUs = micros(step.every);
  const fromUs = micros(step.from ?? step.every);
  const each = Array.from({ length: step.times }, (_, time) =>
    stepOf({ at: duration(fromUs + time * everyUs) }, actionIn(step)),
  );
  return replaced(story, index, ...each);
}

function shorterWaits(
  step: Extract<AuthoredStep, { readonly when: unknown } | { readonly after: unknown }>,
): readonly Fields[] {
  const when = 'when' in step ? step.when : readOccurrence(step.after);
  if (when === null) return [];
  const { event, by, nth = 1, ...fields } = when;
  const line = (changes: Fields, wait: string | undefined = step.wait): Fields =>
    changed({ after: occurrenceText(changed(when, changes)) }, { wait });
  const waits = step.wait === undefined ? [] : [undefined, ...roundedSpans(micros(step.wait)).map(duration)];
  const counts = Array.from({ length: Math.min(nth, 12) - 1 }, (_, less) => less + 1);
  return [
    line({}),
    ...(by === undefined ? [] : [line({ by: undefined, nth: undefined })]),
    ...(Object.keys(fields).length === 0
      ? []
      : [
          {
            ...line({}),
            after: occurrenceText(changed({ event }, { by, nth: nth === 1 ? undefined : nth })),
          },
        ]),
    ...Object.keys(fields).map((field) => line({ [field]: undefined })),
    ...counts.map((count) => line({ nth: count })),
    ...counts.map((count) => line({ nth: count, by: undefined })),
    ...waits.map((wait) => changed(line({}), { wait })),
    ...(nth > 12 ? [line({ nth: Math.floor(nth / 2) }), line({ nth: nth - 1 })] : []),
  ];
}

/** How many events before a time are considered. */
const EVENTS_THOUGHT_OF = 16;
const WITHIN_US = 300_000;

/** The last observation before a step's time may be what the step should wait for. */
function eventsBefore(us: number, { seen }: ObservedRun, story: Scenario): readonly Fields[] {
  const { servers } = castOf(story);
  const before = seen.filter(
    ({ kind, atUs }) => atUs <= us && eventKinds.includes(kind) && !isSeenByNobody(kind),
  );
  const near = before.filter(({ atUs }) => us - atUs <= WITHIN_US);
  const last = near.slice(-EVENTS_THOUGHT_OF * 4).toReversed();
  const moments: Fields[] = [];
  const known = new Set<string>();
  for (const { kind, process } of last) {
    const isClient = isSeenByClients(kind);
    const by = isClient ? process - Math.max(...servers) : process;
    if ((!isClient && !servers.includes(by)) || known.has(`${kind} ${by}`)) continue;
    known.add(`${kind} ${by}`);
    const nth = before.filter((one) => one.kind === kind && one.process === process).length;
    moments.push({ after: occurrenceText({ event: kind, by, nth }) });
    if (known.size >= EVENTS_THOUGHT_OF) break;
  }
  return moments;
}
