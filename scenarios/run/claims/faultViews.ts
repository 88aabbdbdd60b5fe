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
  // The states of a run are its world.
  const ofKernel = faultsInForce(states as World<ZabProcess, ZabVocabulary>).map(
    ({ asked, fault, sinceUs }) => {
      const verb = verbsOfFaults.get(asked);
      const servers = ids.filter((id) => namedBy(fault, verb).includes(id));
      return { kind: verb ?? verbOf(fault), servers, sinceMs: sinceUs / 1_000 };
    },
  );
  const lags = ids
    .filter((id) => (serverAt(states, id)?.lagUs ?? 0) > 0)
    .map((id) => {
      const { sinceMs = atUs / 1_000 } =
        before.find(({ kind, servers }) => kind === 'lag' && servers[0] === id) ?? {};
      return { kind: 'lag', servers: [id], sinceMs } as const;
    });
  if (ofKernel.length + lags.length + before.length === 0) return before;
  const all = [...ofKernel, ...lags].filter(({ servers }) => servers.length > 0);
  const faults = [...new Map(all.map((one) => [JSON.stringify(one), { __proto__: FAULT, ...one }])).values()];
  return JSON.stringify(faults) === JSON.stringify(before) ? before : faults;
}
