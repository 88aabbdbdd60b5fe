import type { Fault } from '../../../sim/index.ts';
import type { AuthoredStep } from '../../story/authored/authoredStep.ts';
import type { ResolvedScenario } from '../../story/resolve/resolved.ts';
import { faultsBehind } from '../../story/resolve/resolveSteps.ts';

/** @returns The step of each fault of the plan, and of each that a trigger causes. */
export function sourcesOf({ run: { steps }, asked }: ResolvedScenario): Map<Fault, AuthoredStep | undefined> {
  const sources = new Map<Fault, AuthoredStep | undefined>();
  for (const [index, { action }] of steps.entries())
    for (const fault of action.do === 'fault' ? faultsBehind(action.fault) : [])
      sources.set(fault, asked?.steps[asked.sources?.[index] ?? -1]);
  return sources;
}
