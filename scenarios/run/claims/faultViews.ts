/** The faults in force, by the verbs of stories. */
import type { ZabProcess, ZabVocabulary } from '../../../model/index.ts';
import { faultsInForce } from '../../../sim/faults/lastingFaults.ts';
import { targetsIn } from '../../../sim/faults/targets.ts';
import type { Fault, World } from '../../../sim/index.ts';
import { FAULT, type FaultView } from '../ensembleView.ts';
import type { ZabStates } from '../serverFacts.ts';

const verbs: Readonly<Record<string, FaultView['kind']>> = {
  loss: 'dropPackets',
  move: 'newAddress',
  name: 'loseName',
  slow: 'slowDisk',
  fail: 'failDisk',
  fill: 'fillDisk',
  lie: 'ignoreSyncs',
};

function verbOf(fault: Fault): FaultView['kind'] {
  const kind = fault.kind === 'disk' ? fault.disk.kind : fault.kind;
  return verbs[kind] ?? (kind as FaultView['kind']);
}

/** @returns Those of servers, their links and their disks; `before` if they are the same. */
export function faultViewsOf(
  states: ZabStates,
  ids: readonly number[],
  before: readonly FaultView[],
): readonly FaultView[] {
  // The states of a run are its world.
  const faults = faultsInForce(states as World<ZabProcess, ZabVocabulary>).flatMap(({ fault, sinceUs }) => {
    const servers = ids.filter((id) => targetsIn(fault).includes(id));
    const view = { __proto__: FAULT, kind: verbOf(fault), servers, sinceMs: sinceUs / 1_000 };
    return servers.length === 0 ? [] : [view];
  });
  const isSame =
    faults.length === before.length &&
    (faults.length === 0 || JSON.stringify(faults) === JSON.stringify(before));
  return isSame ? before : faults;
}
