/** The kernel knows only faults. A claim asks which step of a story has caused one. */
import type { Fault } from '../../../sim/index.ts';
import type { AuthoredStep } from '../authored/authoredStep.ts';
import type { ResolvedScenario } from './resolved.ts';
import { originOf } from '../origin.ts';

/** `number` counts from 1 and leaves out expectations, which a search removes. */
export const stepsOfFaults = new WeakMap<Fault, { readonly step: AuthoredStep; readonly number: number }>();

/** @returns That number for each step. The plain steps of one written step share it. */
export function numbersOf(steps: readonly AuthoredStep[]): readonly number[] {
  let number = 0;
  const isPart = (step: AuthoredStep, at: number): boolean =>
    originOf(step) !== undefined && originOf(step)?.index === originOf(steps[at - 1])?.index;
  return steps.map((step, at) => ('expect' in step || isPart(step, at) ? number : ++number));
}

/** @returns The same story. */
export function withVerbsNoted(scenario: ResolvedScenario): ResolvedScenario {
  const { run, asked } = scenario;
  const numbers = numbersOf(asked?.steps ?? []);
  const steps = asked?.steps.map((step, index) => ({ step, number: numbers[index] ?? 0 }));
  for (const [index, { action }] of run.steps.entries()) {
    const step = steps?.[asked?.sources?.[index] ?? -1];
    if (step && action.do === 'fault' && action.fault.kind !== 'command')
      stepsOfFaults.set(action.fault, step);
  }
  return scenario;
}
