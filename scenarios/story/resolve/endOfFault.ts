/** What ends a fault that lasts `for` a while. */
import { isLag } from '../../../model/server/vocabulary.ts';
import type { Fault, FaultKind, Target } from '../../../sim/index.ts';
import type { PassingKind } from '../words/faults.ts';

/**
 * @param name - Of this step: the fault and its end are about the same server, even if another one leads by then.
 * @returns The fault, and what ends it.
 */
export function passingFault(asked: Fault, name: string): { readonly fault: Fault; readonly end: Fault } {
  const fault = withNamedWords(asked, name);
  return { fault, end: endOf(fault) };
}

function endOf(fault: Fault): Fault {
  switch (fault.kind) {
    case 'kill':
    case 'powerOff':
      return { kind: 'start', process: fault.process };
    case 'pause':
      return { kind: 'resume', process: fault.process };
    case 'cut':
      return {
        kind: 'heal',
        between: [fault.from, fault.to],
        ...(fault.port === undefined ? {} : { port: fault.port }),
      };
    case 'name':
      return { ...fault, hiddenFrom: [] };
    case 'flap':
      return { kind: 'heal', between: fault.between };
    case 'partition':
    case 'bridge':
    case 'ring':
    case 'majoritiesRing':
      return { kind: 'heal', between: 'all' };
    case 'delay':
      return { ...fault, latency: null };
    case 'loss':
      return { ...fault, lossPpm: 0 };
    case 'hold':
      return { kind: 'release', name: fault.name };
    case 'disk': {
      const { process, disk } = fault;
      if (disk.kind === 'slow') return { kind: 'disk', process, disk: { ...disk, latency: null } };
      return { kind: 'disk', process, disk: { kind: disk.kind === 'fill' ? 'free' : 'repair' } };
    }
    case 'command':
      if (isLag(fault)) return { ...fault, command: { do: 'lag', us: 0 } };
      return { ...fault, command: { ...(fault.command as object), fault: { kind: 'rejoin' } } };
    default:
      throw new TypeError(`${fault.kind satisfies Exclude<FaultKind, PassingKind>} has no end`);
  }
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
