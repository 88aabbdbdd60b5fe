/** A rolling restart that continues too early stops a second server before the first one serves again: finds the interval that it needs. */
import type { AuthoredStep } from '../../../scenarios/story/authored/authoredStep.ts';
import type { Scenario, Time } from '../../../scenarios/story/authored/scenario.ts';
import { micros } from '../../../scenarios/story/syntax/latencyText.ts';
import { duration } from '../../../scenarios/text/format.ts';
import type { Change, Tried, Trials } from './trials.ts';

interface RestartChange extends Change {
  readonly kind: 'restarts';
  /** The shortest time between two restarts of the story, and the one that is long enough. */
  readonly everyUs: number;
  readonly betterUs: number;
}

export type RestartRemedy = Tried<RestartChange>;

/** Steps that stop and start one server. */
interface Restart {
  readonly server: number;
  readonly atUs: number;
  readonly steps: readonly number[];
}

const SECOND_US = 1_000_000;
const FACTORS: readonly number[] = [2, 4, 8, 16, 32, 64];
const REFINEMENTS = 5;
const MARGIN = 1.1;

export function restartRemedy(trials: Trials): RestartRemedy | null {
  const { story, before } = trials;
  const restarts = restartsOf(story);
  const gaps = restarts.slice(1).map(({ atUs }, index) => atUs - (restarts[index]?.atUs ?? 0));
  if (gaps.length === 0) return null;
  const everyUs = Math.min(...gaps);
  const tryGap = (betterUs: number): RestartRemedy | null => {
    const tried = trials.run({
      kind: 'restarts' as const,
      everyUs,
      betterUs,
      story: spread(story, restarts, betterUs),
      option: null,
    });
    return tried !== null && tried.after.outageUs <= before.outageUs / 2 && trials.helps(tried)
      ? tried
      : null;
  };
  let tooShort = 0;
  let best = null as RestartRemedy | null;
  for (const factor of FACTORS) {
    const gapUs = Math.max(everyUs, SECOND_US) * factor;
    const found = tryGap(wholeSeconds(gapUs));
    if (best !== null && (found === null || found.after.withoutQuorumUs >= best.after.withoutQuorumUs)) break;
    best = found;
    tooShort = gapUs / 2;
    if (best?.after.withoutQuorumUs === 0) break;
  }
  for (let count = 0; best !== null && count < REFINEMENTS; count++) {
    const middle = wholeSeconds((tooShort + best.betterUs) / 2);
    if (middle >= best.betterUs || middle <= tooShort) break;
    const found = tryGap(middle);
    if (found !== null && found.after.outageUs <= best.after.outageUs * 1.25) best = found;
    else tooShort = middle;
  }
  // The next restart must not depend on the very last moment.
  const found = best === null ? null : (tryGap(wholeSeconds(best.betterUs * MARGIN)) ?? best);
  return found !== null && trials.isSound(found) ? found : null;
}

const wholeSeconds = (us: number): number => Math.ceil(us / SECOND_US) * SECOND_US;

/** @returns The restarts of single servers at fixed times, in their order. */
function restartsOf({ steps }: Scenario): readonly Restart[] {
  const restarts = steps.flatMap((step, index): readonly Restart[] => {
    const atUs = timeOf(step);
    if (atUs === null) return [];
    if ('restart' in step && typeof step.restart === 'number')
      return [{ server: step.restart, atUs, steps: [index] }];
    const stopped = 'kill' in step ? step.kill : 'powerOff' in step ? step.powerOff : null;
    if (typeof stopped !== 'number') return [];
    if ('for' in step && step.for !== undefined) return [{ server: stopped, atUs, steps: [index] }];
    const start = steps.findIndex(
      (other, place) =>
        place > index && 'start' in other && other.start === stopped && timeOf(other) !== null,
    );
    return start < 0 ? [] : [{ server: stopped, atUs, steps: [index, start] }];
  });
  return restarts.toSorted((a, b) => a.atUs - b.atUs);
}

const timeOf = (step: AuthoredStep): number | null => ('at' in step ? micros(step.at) : null);

/** Restarts at least `gapUs` apart; what comes after the last one comes later by as much. */
function spread(story: Scenario, restarts: readonly Restart[], gapUs: number): Scenario {
  const delays = new Map<number, number>();
  let delayUs = 0;
  restarts.forEach(({ atUs, steps }, index) => {
    const before = restarts[index - 1];
    if (before !== undefined)
      delayUs = Math.max(delayUs, before.atUs + (delays.get(index - 1) ?? 0) + gapUs - atUs);
    delays.set(index, delayUs);
    for (const step of steps) delays.set(-1 - step, delayUs);
  });
  const lastUs = restarts.at(-1)?.atUs ?? 0;
  const later = (time: Time, byUs: number): Time => duration(micros(time) + byUs);
  return {
    ...story,
    steps: story.steps.map((step, index) => {
      if (!('at' in step)) return step;
      const own = delays.get(-1 - index);
      const byUs = own ?? ((timeOf(step) ?? 0) > lastUs ? delayUs : 0);
      return byUs === 0 ? step : { ...step, at: later(step.at, byUs) };
    }),
    until: later(story.until ?? '0s', delayUs),
  };
}
