/** Whether a failure is the fault of a disk alone. Only then may a report say that it is not a bug. */
import type { Failure } from '../../scenarios/run/failure.ts';
import type { Scenario } from '../../scenarios/story/authored/scenario.ts';
import { isOfRoll } from '../../scenarios/story/origin.ts';
import { faultRecords, isFaultVerb } from '../../scenarios/story/verbs/faults.ts';
import { propertyNames } from '../../scenarios/story/words/propertyNames.ts';
import { type Argument, falseStepsOf } from '../argument/step.ts';
import type { PathToBreach } from '../explain/traceToBreach.ts';

interface Arguments {
  readonly ofHarms: Argument;
  /** With that of the violation. */
  readonly whole: Argument;
}

/**
 * The failure needs these verbs. It may need a wrong rule, too, and with a changed rule there is no sound protocol to compare with. So the run
 * itself must show that each server has kept the rules, and that the false step is the assumption about disks.
 */
export function areDisksAlone(
  verbs: readonly string[],
  failure: Failure,
  { rows, breach, values }: PathToBreach,
  { ofHarms, whole }: Arguments,
): boolean {
  const isExcused = (verb: string): boolean =>
    isFaultVerb(verb) && faultRecords[verb].violates?.properties.includes(failure.property) === true;
  if ('guard' in values || (propertyNames.includes(failure.property) && !verbs.some(isExcused))) return false;
  const steps = falseStepsOf(ofHarms);
  // A server that has lost its last transactions gives their zxids to others.
  if (steps.length > 0) return steps.every((step) => step === 'disk' || step === 'zxid');
  const isAtFault = (row: number): boolean =>
    ['diskFault', 'diskLoaded', 'powerOff'].includes(rows[row]?.kind ?? '');
  return falseStepsOf(whole).includes('disk') || breach.some(isAtFault);
}

/** @returns The verbs as the story has them: a `roll` wipes disks with its key `emptyDisk`. */
export function verbsAsWritten(verbs: readonly string[], story: Scenario | undefined): readonly string[] {
  const losses = story?.steps.filter((step) => 'loseDisk' in step) ?? [];
  const areOfRolls = losses.length > 0 && losses.every(isOfRoll);
  return verbs.map((verb) => (verb === 'loseDisk' && areOfRolls ? 'emptyDisk' : verb));
}
