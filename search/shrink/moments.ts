/** Gives each step its own time. A step that follows another one would move when that one is removed. */
import { micros } from '../../scenarios/story/syntax/latencyText.ts';
import type { AuthoredStep } from '../../scenarios/story/authored/authoredStep.ts';
import { castOf } from '../../scenarios/story/resolve/resolve.ts';
import type { Scenario } from '../../scenarios/story/authored/scenario.ts';
import { startedBy } from '../../scenarios/story/resolve/startSteps.ts';
import { duration } from '../../scenarios/text/format.ts';
import { actionIn, type Fields, momentIn, stepOf, withSteps } from '../../scenarios/story/parts.ts';

/** @returns The same story without `then`, except below a wait, whose end only the run knows. Its run is the same. */
export function withoutThens(story: Scenario): Scenario {
  const { servers } = castOf(story);
  let moment: Fields | null = { at: '0s' };
  const steps = story.steps.map((step) => {
    const own = 'then' in step && moment !== null ? later(moment, micros(step.then)) : momentIn(step);
    const spanUs =
      'start' in step && step.apart !== undefined
        ? micros(step.apart) * (startedBy(step, servers).length - 1)
        : 0;
    if ('waitFor' in step || 'then' in own) moment = null;
    else moment = spanUs === 0 ? own : later(own, spanUs);
    return stepOf(own, actionIn(step));
  });
  return withSteps(story, steps);
}

/** @returns The steps without the expectations among them. The others keep their times. */
export function actingSteps(story: Scenario): readonly AuthoredStep[] {
  let skippedUs = 0;
  return withoutThens(story).steps.flatMap((step) => {
    const us = 'then' in step ? skippedUs + micros(step.then) : 0;
    const isMoved = 'then' in step && skippedUs > 0;
    skippedUs = 'expect' in step ? us : 0;
    if ('expect' in step) return [];
    // oxlint-disable-next-line unicorn/no-thenable -- a word of the format: text, never a function
    return [isMoved ? { ...step, then: duration(us) } : step];
  });
}

/** @param moment - Must not use `then`. */
function later(moment: Fields, us: number): Fields {
  if ('at' in moment && us === 0) return moment;
  const plus = (time: unknown): string => duration(micros((time as string | undefined) ?? '0s') + us);
  if ('at' in moment) return { at: plus(moment['at']) };
  if ('every' in moment) {
    const everyUs = micros(moment['every'] as string);
    const fromUs = moment['from'] === undefined ? everyUs : micros(moment['from'] as string);
    return { at: duration(fromUs + ((moment['times'] as number) - 1) * everyUs + us) };
  }
  return { ...moment, wait: plus(moment['wait']) };
}

/** @returns The time of a step, if the story states it. */
export const knownUs = (step: AuthoredStep): number | null => ('at' in step ? micros(step.at) : null);
