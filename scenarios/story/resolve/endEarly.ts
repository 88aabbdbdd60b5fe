/** A story that must end before its last step: steps after the end are left out. */
import { micros } from '../syntax/latencyText.ts';
import type { AuthoredStep } from '../authored/authoredStep.ts';
import { castOf } from './resolve.ts';
import { resolveSteps } from './resolveSteps.ts';
import type { Scenario } from '../authored/scenario.ts';
import { startAlone, startedBy } from './startSteps.ts';

/**
 * @param scenario - A story with an `until`.
 * @returns The story without the steps that would come later. Those whose moment only the run will tell are kept.
 * @throws ScenarioError at a step that cannot be taken at any time.
 */
export function endEarly(scenario: Scenario): Scenario {
  const untilUs = micros(scenario.until ?? '0s');
  const cast = castOf(scenario);
  const unfolded = resolveSteps(scenario.steps, cast).steps;
  const steps = scenario.steps.flatMap((step, index): readonly AuthoredStep[] => {
    const isInTime = unfolded
      .filter(({ path, isEnd }) => path[1] === index && !isEnd)
      .map(({ atUs }) => atUs === null || atUs <= untilUs);
    if (!isInTime.includes(false)) return [step];
    if ('every' in step) return fewerTimes(step, untilUs);
    if (!('start' in step)) return [];
    const alone = startedBy(step, cast.servers).map((server, position) => startAlone(step, server, position));
    return alone.filter((_start, position) => isInTime[position]);
  });
  return { ...scenario, steps };
}

/** @returns The steps that an earlier end leaves out altogether. */
export function stepsAfter(scenario: Scenario, untilUs: number): readonly AuthoredStep[] {
  const unfolded = resolveSteps(scenario.steps, castOf(scenario)).steps;
  const inTime = new Set(
    unfolded.flatMap(({ path, isEnd, atUs, step: { moment } }) =>
      !isEnd && (moment.kind === 'every' ? moment.fromUs : (atUs ?? 0)) <= untilUs ? [path[1]] : [],
    ),
  );
  return scenario.steps.filter((_step, index) => !inTime.has(index));
}

type RepeatedStep = Extract<AuthoredStep, { readonly every: unknown }>;

function fewerTimes(step: RepeatedStep, untilUs: number): readonly AuthoredStep[] {
  const fromUs = micros(step.from ?? step.every);
  if (fromUs > untilUs) return [];
  return [{ ...step, times: Math.floor((untilUs - fromUs) / micros(step.every)) + 1 }];
}
