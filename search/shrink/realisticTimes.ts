/** Times that machines have: seconds between steps, and an event for each step that cannot wait. */
import { type Zxid, zxidAsPair } from '../../model/index.ts';
import type { AuthoredStep } from '../../scenarios/story/authored/authoredStep.ts';
import type { Scenario } from '../../scenarios/story/authored/scenario.ts';
import { micros } from '../../scenarios/story/syntax/latencyText.ts';
import { eventFields } from '../../scenarios/story/words/events.ts';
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
import { roundedTimes } from './roundNumbers.ts';
import type { Search, Trying } from './search.ts';

/** Steps that are this close belong to one moment. */
const INSTANT_US = 10;

export const roundedUp = (us: number, unitUs: number): number => Math.ceil(us / unitUs) * unitUs;

const lengthOf = (step: AuthoredStep): number => ('for' in step ? micros(step.for ?? '0s') : 0);

const lasting = (step: AuthoredStep, us: number): AuthoredStep =>
  'for' in step ? changed(step, { for: duration(us) }) : step;

const at = (us: number, step: AuthoredStep): AuthoredStep => stepOf({ at: duration(us) }, actionIn(step));

/** From the last step to the first: the run before a step is still the same, and the races after it already follow their events. */
export function* spreadSteps(search: Search): Trying {
  for (let index = search.story.steps.length - 1; index >= search.kept; index--) {
    yield* search.adoptOne(longer(search, index));
    if (yield* search.adoptOne(later(search, index))) continue;
    if (yield* search.adoptOne(behindPartition(search, index))) index += 3;
    else yield* search.adoptOne(tied(search, index));
  }
}

/** Ten seconds, or else two. A drawn ensemble with short ticks is slowed down afterwards. */
function unitsOf({ story: { ensemble }, kept }: Search): readonly [number, number] {
  const tickMs = (kept === 0 && 'tickTime' in ensemble && ensemble.tickTime) || 2_000;
  return [5_000 * tickMs, 1_000 * tickMs];
}

/** Inserts time: later steps move, and the faults in force last longer. The user's steps stay. */
export function stretched(
  { story, kept, times }: Pick<Search, 'story' | 'kept' | 'times'>,
  fromUs: number,
  byUs: number,
): Scenario {
  const steps = story.steps.map((step, index) => {
    const us = times[index] ?? 0;
    if (index < kept) return step;
    if (us > fromUs) return 'at' in step ? at(us + byUs, step) : step;
    return us + lengthOf(step) > fromUs ? lasting(step, lengthOf(step) + byUs) : step;
  });
  return { ...story, steps, until: duration(micros(story.until ?? '0s') + byUs) };
}

/** The story with room for what moves from one time to another: only as much as the next step needs, or else with all gaps kept. */
function withRoom(search: Search, fromUs: number, toUs: number, unitUs: number): readonly Scenario[] {
  const nextUs = Math.min(search.failure.atUs, ...changesOf(search).filter((us) => us > fromUs));
  const spans = [Math.min(toUs - fromUs, Math.max(0, toUs + unitUs / 2 - nextUs)), toUs - fromUs];
  return spans.map((us) => stretched(search, fromUs, roundedUp(us, unitUs)));
}

/** When the steps begin and end; with `count`, only so many of the first. */
const changesOf = ({ story, times }: Search, count?: number): readonly number[] =>
  story.steps
    .slice(0, count)
    .flatMap((step, index) => [0, lengthOf(step)].map((us) => us + (times[index] ?? 0)));

/** The story with an end, and without the part of an added fault that comes long after it. */
export function endingAt({ story, times, kept }: Search, untilUs: number): Scenario {
  const steps = story.steps.map((step, index) => {
    const leftUs = roundedUp(untilUs - (times[index] ?? 0) + 10_000_000, 10_000_000);
    return index >= kept && leftUs > 0 && lengthOf(step) > leftUs ? lasting(step, leftUs) : step;
  });
  return { ...story, steps, until: duration(untilUs) };
}

function* longer(search: Search, index: number): Iterable<Scenario> {
  const [step, us = 0] = [search.story.steps[index], search.times[index]];
  for (const unitUs of unitsOf(search)) {
    if (step === undefined) return;
    // A real disk fails for a time, and not a number of times.
    if ('failures' in step)
      yield replaced(search.story, index, changed(step, { failures: undefined, for: duration(unitUs / 2) }));
    if (lengthOf(step) % (unitUs / 2) === 0 || us === Infinity) return;
    const long = lasting(step, roundedUp(lengthOf(step), unitUs / 2));
    for (const wide of withRoom(search, us + lengthOf(step), us + lengthOf(long), unitUs))
      yield replaced(wide, index, long);
  }
}

function* later(search: Search, index: number): Iterable<Scenario> {
  const { story, times } = search;
  const us = times[index] ?? Infinity;
  if (us === Infinity) return;
  const lastUs = Math.max(...changesOf(search, index).filter((one) => one <= us));
  const units = unitsOf(search);
  for (const unitUs of units) {
    const toUs = us === 0 ? 0 : roundedUp(Math.max(us, lastUs + unitUs / 2), unitUs);
    for (const wide of withRoom(search, us, toUs, unitUs)) {
      // What follows too closely to have got a round time keeps its distance.
      const steps = story.steps.map((step, one) => {
        const gapUs = (one === index ? us : (knownUs(step) ?? Infinity)) - us;
        const other = wide.steps[one] as AuthoredStep;
        if (one < index || gapUs >= units[1] / 2) return other;
        return at(toUs + (gapUs > INSTANT_US ? gapUs : 0), lengthOf(step) > unitUs ? other : step);
      });
      yield withSteps(wide, steps);
    }
  }
}

/** A step may only have to hurry because the servers still talk. Then a later partition can take its moment, and it can wait. */
function* behindPartition(search: Search, index: number): Iterable<Scenario> {
  const { story, times } = search;
  const [step, us = Infinity, [unitUs]] = [story.steps[index], times[index], unitsOf(search)];
  const next = story.steps.findIndex((one, position) => position > index && 'partition' in one);
  if (step === undefined || next <= index || us === Infinity) return;
  const wide = stretched(search, us, 2 * unitUs);
  const cut = lasting(
    story.steps[next] as AuthoredStep,
    roundedUp(search.failure.atUs - us + 4 * unitUs, unitUs),
  );
  const first = stepOf(momentIn(step), actionIn(cut));
  const waiting = 'partition' in step ? [] : [at(roundedUp(us + unitUs, unitUs), step)];
  const behind = replaced(replaced(wide, next), index, first, ...waiting);
  yield behind;
  // The others of its side would tell a restarted server what it has forgotten.
  const sides = actionIn(cut)['partition'] as readonly (readonly unknown[])[];
  const ofSide = (one: AuthoredStep, position: number): AuthoredStep => {
    const side = 'restart' in one && sides.find((ids) => [ids].flat().includes(one.restart));
    return side && position > index ? changed(one, { restart: side }) : one;
  };
  yield withSteps(behind, behind.steps.map(ofSide));
}

/** The events that a race may be tied to, the most telling first, with the fields that say which one is meant. */
const EVENTS: Readonly<Record<string, readonly string[]>> = {
  committed: ['zxid'],
  leaderEstablished: ['epoch'],
  configurationActivated: ['version'],
  configurationWritten: ['file', 'version'],
  logSynced: ['zxid'],
  appended: ['zxid'],
  learnerReady: ['epoch'],
  newLeaderAckSent: ['epoch'],
  syncDecided: ['learner', 'zxid'],
  epochEstablished: ['epoch'],
  ackEpochSent: ['epoch'],
  stateChanged: ['to'],
};
const WITHIN_US = 300_000;

/** The story with a step tied to each of the events around it, and then with rounder times. The steps of its instant go with it. */
export function* tied(search: Search, index: number): Iterable<Scenario> {
  const { story, times, kept } = search;
  const us = times[index] ?? Infinity;
  const isWith = (one: number): boolean => one >= kept && Math.abs((times[one] ?? 0) - us) <= INSTANT_US;
  if (us === Infinity || us % unitsOf(search)[1] === 0 || isWith(index - 1)) return;
  const put = (moment: Fields): Scenario =>
    withSteps(
      story,
      story.steps.map((step, one) => (isWith(one) ? stepOf(moment, actionIn(step)) : step)),
    );
  const { seen } = search.witness;
  for (const [kind, keys] of Object.entries(EVENTS)) {
    const all = seen.filter((one) => one.kind === kind);
    const near = all.filter(({ atUs }) => Math.abs(atUs - us) <= WITHIN_US);
    const before = near.filter(({ atUs }) => atUs <= us).toReversed();
    for (const one of [...before.slice(0, 3), ...near.slice(before.length, before.length + 1)]) {
      const data = one.data as Fields;
      const same = all.filter((other) => keys.every((key) => (other.data as Fields)[key] === data[key]));
      const nth = same.filter(({ process }) => process === one.process).indexOf(one) + 1;
      const fields = keys.map((key): [string, unknown] => [
        key,
        eventFields(kind)[key] === 'zxid' ? zxidAsPair(data[key] as Zxid) : data[key],
      ]);
      const event = { event: kind, nth, ...(same.length > 1 && { by: one.process }) };
      yield put({ after: occurrenceText(changed(event, Object.fromEntries(fields))) });
    }
  }
  for (const time of roundedTimes(us)) if (time % 1_000 === 0) yield put({ at: duration(time) });
}
