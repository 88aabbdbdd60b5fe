/**
 * Lines about the faults of a story. In the row, ids have replaced words such as `leader`; a word that is still there matched no server,
 * so the fault did nothing. A fault of one process has its line where it takes effect.
 */
import type { Fault, Target, TraceRow } from '../../../sim/index.ts';
import type { Party } from '../../text/narration/words.ts';
import type { Narration, Narrated } from './narration.ts';
import { partyOf } from './processes.ts';

export function narrateFault({ scenario }: Narration, { data }: TraceRow): Narrated {
  const fault = data as Fault;
  const party = (target: Target): Party => partyOf(scenario, target);
  const parties = (targets: readonly Target[]): readonly Party[] => targets.map(party);
  const pair = ([one, other]: readonly [Target, Target]): readonly [Party, Party] => [
    party(one),
    party(other),
  ];
  if (hasNoTarget(fault)) return null;
  switch (fault.kind) {
    case 'partition':
      return ['key', { id: 'line.partitioned', params: { sides: fault.sides.map(parties) } }];
    case 'bridge': {
      const params = { among: parties(fault.among), through: party(fault.through) };
      return ['key', { id: 'line.bridged', params }];
    }
    case 'ring':
      return ['key', { id: 'line.ring', params: { among: parties(fault.among) } }];
    case 'majoritiesRing':
      return ['key', { id: 'line.majoritiesRing', params: { among: parties(fault.among) } }];
    case 'flap': {
      const { downUs, upUs, times = null } = fault;
      return ['key', { id: 'line.flapping', params: { between: pair(fault.between), downUs, upUs, times } }];
    }
    case 'cut': {
      const { from, to, ways, port, refuses = false } = fault;
      const params = { from: party(from), to: party(to), ways };
      if (port === undefined) return ['key', { id: 'line.cut', params }];
      return from === to ? null : ['key', { id: 'line.portBlocked', params: { ...params, port, refuses } }];
    }
    case 'heal': {
      const between = fault.between === 'all' ? 'all' : pair(fault.between);
      if (fault.port !== undefined && between !== 'all')
        return ['key', { id: 'line.portOpened', params: { between, port: fault.port } }];
      return ['key', { id: 'line.healed', params: { between } }];
    }
    case 'delay': {
      const { from, to, ways, latency } = fault;
      return ['key', { id: 'line.delayed', params: { from: party(from), to: party(to), ways, latency } }];
    }
    case 'settle': {
      const { processes, apart } = fault;
      return [
        'key',
        { id: 'line.settled', params: { processes: parties(processes), apart: parties(apart) } },
      ];
    }
    case 'reset':
      return ['key', { id: 'line.reset', params: { between: pair(fault.between) } }];
    case 'forget':
      return ['key', { id: 'line.forgotten', params: { between: pair(fault.between) } }];
    case 'loss': {
      const { from, to, ways, lossPpm } = fault;
      const params = { from: party(from), to: party(to), ways, percent: lossPpm / 10_000 };
      return ['key', { id: 'line.packetsDropped', params }];
    }
    case 'move':
      return ['key', { id: 'line.moved', params: { process: party(fault.process) } }];
    case 'name':
      return [
        'key',
        {
          id: 'line.nameChanged',
          params: { process: party(fault.process), resolves: fault.hiddenFrom.length === 0 },
        },
      ];
    case 'hold':
    case 'release':
    case 'command':
      return null; // It has its line when it takes effect.
    default:
      return ['detail', { id: 'line.step', params: { verb: fault.kind, process: party(fault.process) } }];
  }
}

function hasNoTarget(fault: Fault): boolean {
  switch (fault.kind) {
    case 'cut':
    case 'delay':
    case 'loss':
      return typeof fault.from === 'string' || typeof fault.to === 'string';
    case 'move':
      return typeof fault.process === 'string';
    case 'heal':
    case 'reset':
    case 'forget':
    case 'flap':
      return fault.between !== 'all' && fault.between.some((target) => typeof target === 'string');
    default:
      return false;
  }
}
