/** Two verbs stand for a fault on each link of a server. The kernel knows only those faults, and a claim asks for the verb. */
import type { Fault } from '../../../sim/index.ts';
import type { ResolvedScenario } from './resolved.ts';

const VERBS = ['slow', 'blockPort'] as const;

export const verbsOfFaults = new WeakMap<Fault, (typeof VERBS)[number]>();

/** @returns The same story. */
export function withVerbsNoted(scenario: ResolvedScenario): ResolvedScenario {
  const { run, asked } = scenario;
  for (const [index, path] of asked?.origins.entries() ?? []) {
    const step = path?.[0] === 'steps' ? asked?.steps[Number(path[1])] : undefined;
    const verb = step && VERBS.find((one) => one in step);
    const action = run.steps[index]?.action;
    if (verb !== undefined && action?.do === 'fault') verbsOfFaults.set(action.fault, verb);
  }
  return scenario;
}
