/** What ends a fault that lasts `for` a while. */
import type { Fault, Target } from '../../../sim/index.ts';
import type { AuthoredStep } from '../authored/authoredStep.ts';
import { verbIn, verbRecords } from '../verbs/all.ts';
import { merged } from '../../../sim/data/merged.ts';
import type { TimedFault } from '../../../sim/faults/fault.ts';

/**
 * @param name - Of this step: the fault and its end are about the same server, even if another one leads by then.
 * @returns The fault, and what ends it.
 */
export function passingFault(
  step: AuthoredStep,
  asked: Fault,
  name: string,
  forUs: number,
): { readonly fault: TimedFault; readonly end: TimedFault } {
  const verb = verbIn(step);
  const end = verb && verbRecords[verb].end;
  if (end === null) throw new TypeError('the shape of a step allows `for` only beside a verb with an end');
  const fault = withNamedWords(asked, name);
  return { fault: merged(fault, { $for: forUs }), end: merged(end.of(fault), { $for: 'over' as const }) };
}

/** Names the words on which the end depends. */
function withNamedWords(fault: Fault, name: string): Fault {
  const named = (target: Target, place = 1): Target =>
    typeof target === 'string' ? `${target}/${name}.${place}` : target;
  if (fault.kind === 'hold') return fault; // It ends by its name.
  if ('process' in fault) return { ...fault, process: named(fault.process) };
  if ('from' in fault) return { ...fault, from: named(fault.from), to: named(fault.to, 2) };
  if ('between' in fault && fault.between !== 'all')
    return { ...fault, between: [named(fault.between[0]), named(fault.between[1], 2)] };
  return fault;
}
