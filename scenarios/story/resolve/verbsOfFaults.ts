/** The kernel knows only faults. A claim asks which step of a story has caused one. */
import type { Fault } from '../../../sim/index.ts';
import type { AuthoredStep } from '../authored/authoredStep.ts';
import type { ResolvedScenario } from './resolved.ts';

/** `number` counts from 1 and leaves out expectations, which a search removes. */
export const stepsOfFaults = new WeakMap<Fault, { readonly step: AuthoredStep; readonly number: number }>();

/** @returns The same story. */
export function withVerbsNoted(scenario: ResolvedScenario): ResolvedScenario {
  const { run, asked } = scenario;
  let number = 0;
  const steps = asked?.steps.map((step) => ({ step, number: 'expect' in step ? number : ++number }));
  for (const [index, { action }] of run.steps.entries()) {
    const step = steps?.[asked?.sources?.[index] ?? -1];
    if (step && action.do === 'fault' && action.fault.kind !== 'command')
      stepsOfFaults.set(action.fault, step);
  }
  return scenario;
}
