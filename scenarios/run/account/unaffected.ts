/** Faults that the kernel has applied, but that could affect no server in the whole run. */
import { isLag } from '../../../model/server/vocabulary.ts';
import { diskHindranceOf, type Fault, type Target } from '../../../sim/faults/fault.ts';
import type { RunDescription } from '../../story/resolve/resolved.ts';
import { chronicleOf, hasChronicle } from '../chronicle.ts';
import type { ZabRun } from '../runWith.ts';
import { serverAt } from '../serverFacts.ts';
import { conditionsOf } from './conditions.ts';

export function affectsNoServer(
  fault: Fault,
  servers: RunDescription['ensemble']['servers'],
  run: ZabRun,
): boolean {
  const started = conditionsOf(run)?.started;
  if (started === undefined) return false;
  const neverRuns = (target: Target): boolean =>
    servers.some(({ id }) => id === target && !started.includes(id));
  if (isLag(fault) && 'process' in fault)
    return hasChronicle(run) ? neverLearns(fault.process, run) : servers.length === 1;
  if (fault.kind === 'cut' || fault.kind === 'partition') {
    // Servers of older releases wait for each dial that gets no answer.
    const mayWait = started.some(
      (id) => (serverAt(run.world.states(), id)?.release.dialBlocks ?? 'nothing') !== 'nothing',
    );
    return separatesNone(fault, (target) => !mayWait && neverRuns(target));
  }
  if ('from' in fault) return [fault.from, fault.to].some(neverRuns);
  if (fault.kind === 'flap') return fault.between.some(neverRuns);
  return (fault.kind === 'clock' || fault.kind === 'disk') && neverRuns(fault.process);
}

function separatesNone(
  fault: Extract<Fault, { readonly kind: 'cut' | 'partition' }>,
  neverRuns: (target: Target) => boolean,
): boolean {
  const sides = (fault.kind === 'cut' ? [[fault.from], [fault.to]] : fault.sides).map((side) =>
    side.filter((one) => !neverRuns(one)),
  );
  const all = sides.flat();
  return sides.some((side) => all.every((one) => side.includes(one)));
}

/** Only followers and observers lag. */
function neverLearns(target: Target, run: ZabRun): boolean {
  const { syncs, elections } = chronicleOf(run);
  if (target === 'leader')
    return !syncs.some(({ learner }) => elections.some(({ leader }) => leader === learner));
  return typeof target === 'number' && !syncs.some(({ learner }) => learner === target);
}

/** Whether it has damaged a disk that its server has not read since. For a word such as `leader`, any server counts. */
export function isUnread(fault: Fault, run: ZabRun): boolean {
  if (fault.kind !== 'disk' || diskHindranceOf(fault.disk) !== 'data' || fault.disk.kind === 'lie')
    return false;
  const known = conditionsOf(run);
  if (known === undefined || run.breachCount > 0) return false;
  return typeof fault.process === 'number'
    ? !known.reread.includes(fault.process)
    : known.reread.length === 0;
}
