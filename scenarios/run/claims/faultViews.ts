/** The faults in force, by the verbs of stories. */
import type { ZabProcess, ZabVocabulary } from '../../../model/index.ts';
import type { Target } from '../../../sim/faults/fault.ts';
import { faultsInForce } from '../../../sim/faults/lastingFaults.ts';
import { targetsIn } from '../../../sim/faults/targets.ts';
import type { Fault, World } from '../../../sim/index.ts';
import { verbsOfFaults } from '../../story/resolve/verbsOfFaults.ts';
import { FAULT, type FaultView } from '../ensembleView.ts';
import { serverAt, type ZabStates } from '../serverFacts.ts';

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

/** The servers that a step has named. Of the links of `slow` that is the sender, and of those of `blockPort` the receiver. */
function namedBy(fault: Fault, verb: string | undefined): readonly Target[] {
  if (verb === undefined || !('from' in fault)) return targetsIn(fault);
  return [verb === 'slow' ? fault.from : fault.to];
}

/** @returns Those of servers, their links and their disks; `before` if they are the same. */
export function faultViewsOf(
  states: ZabStates,
  ids: readonly number[],
  atUs: number,
  before: readonly FaultView[],
): readonly FaultView[] {
  const faults: FaultView[] = [];
  const add = (view: FaultView): void => {
    if (view.servers.length > 0 && !faults.some((other) => isSame(view, other))) faults.push(view);
  };
  // The states of a run are its world.
  for (const { asked, fault, sinceUs } of faultsInForce(states as World<ZabProcess, ZabVocabulary>)) {
    const verb = verbsOfFaults.get(asked);
    const named = namedBy(fault, verb);
    add({
      kind: verb ?? verbOf(fault),
      servers: ids.filter((id) => named.includes(id)),
      sinceMs: sinceUs / 1_000,
    });
  }
  for (const id of ids) {
    if ((serverAt(states, id)?.lagUs ?? 0) === 0) continue;
    const { sinceMs = atUs / 1_000 } =
      before.find(({ kind, servers }) => kind === 'lag' && servers[0] === id) ?? {};
    add({ kind: 'lag', servers: [id], sinceMs });
  }
  return faults.length === before.length && before.every((one, at) => isSame(one, faults[at]))
    ? before
    : faults.map((one) => ({ __proto__: FAULT, ...one }));
}

const isSame = (one: FaultView, other?: FaultView): boolean =>
  one.kind === other?.kind && one.sinceMs === other.sinceMs && one.servers.join() === other.servers.join();
