/** What a step does to disks, in the words of the kernel. */
import type { DiskFault, Fault, Target } from '../../../sim/index.ts';
import type { AuthoredFault, AuthoredTargets, FaultStep } from '../authored/authoredStep.ts';
import { toLatency } from '../syntax/latencyText.ts';
import type { Path } from '../../text/mistakes/scenarioError.ts';
import type { Cast } from './servers.ts';
import { targetsOf } from './targets.ts';
import { diskOperations } from '../words/vocabulary.ts';
import { type FaultIn, faultsIn } from '../words/faults.ts';

const diskVerbs = faultsIn('disk');

export type DiskVerb = FaultStep<FaultIn<'disk'>>;

export const isDiskVerb = (step: AuthoredFault): step is DiskVerb => diskVerbs.some((verb) => verb in step);

export function diskFaultsOf(step: DiskVerb, cast: Cast, path: Path): readonly Fault[] {
  const each = (verb: string, targets: AuthoredTargets, disk: DiskFault): readonly Fault[] =>
    targetsOf(targets, cast, [...path, verb]).map((process: Target) => ({ kind: 'disk', process, disk }));

  if ('slowDisk' in step) {
    const { operations = diskOperations } = step;
    const latency = step.latency === 'normal' ? null : toLatency(step.latency);
    return each('slowDisk', step.slowDisk, { kind: 'slow', operations, latency });
  }
  if ('failDisk' in step) {
    const { operations = diskOperations, failures } = step;
    const times = failures === undefined ? {} : { times: failures };
    return each('failDisk', step.failDisk, { kind: 'fail', operations, ...times });
  }
  if ('repairDisk' in step) return each('repairDisk', step.repairDisk, { kind: 'repair' });
  if ('fillDisk' in step) return each('fillDisk', step.fillDisk, { kind: 'fill' });
  if ('freeDisk' in step) return each('freeDisk', step.freeDisk, { kind: 'free' });
  if ('flipByte' in step) return each('flipByte', step.flipByte, { kind: 'flip', what: step.of });
  return each('loseDisk', step.loseDisk, { kind: 'wipe' });
}
