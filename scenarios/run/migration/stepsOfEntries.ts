/** For one entry of the list of faults in force: the step that ends it, and the step that begins it. */
import { disturbanceIn } from '../../../model/client/faults/clientFault.ts';
import { type InForce, TRUE_RATE_PPM } from '../../../sim/faults/fault.ts';
import type { Latency } from '../../../sim/index.ts';
import type { AuthoredLatency } from '../../story/authored/values.ts';
import type { Fields } from '../../story/parts.ts';
import { type Cast, clientProcess } from '../../story/resolve/servers.ts';
import { duration } from '../../text/format.ts';

/** The step may end other entries, too: `heal` opens both directions and all ports of a link. */
export function endOf({ on: { kind, process, peer, part } }: InForce): Fields | null {
  const link = [process, peer];
  switch (kind) {
    case 'cut':
    case 'port':
      return { heal: link };
    case 'delay':
      return { delay: link, ways: 'one', latency: 'normal' };
    case 'loss':
      return { dropPackets: link, ways: 'one', percent: 0 };
    case 'hold':
      return { letGo: part };
    case 'pause':
    case 'hang':
      return { resume: process };
    case 'command':
      return part === 'lag' ? { lag: process, upTo: '0s' } : { heal: 'all' };
    case 'clock':
      return { clock: process, rate: 1 };
    case 'name':
      return { restoreName: process };
    case 'address':
      return { ownAddress: process, is: 'good' };
    case 'slow':
      return { slowDisk: process, latency: 'normal', operations: [part] };
    case 'fail':
    case 'lie':
      return { repairDisk: process };
    case 'fill':
      return { freeDisk: process };
    case 'down':
    case 'forget':
    case 'move':
      return null;
  }
}

/** @returns Null for the kinds that a step of `endOf` never ends by the way. */
export function beginningOf({ on, value, fault }: InForce, cast: Cast): Fields | null {
  const { kind, process, peer, part } = on;
  const link = [process, peer];
  if (kind === 'cut') return { cut: link, ways: 'one' };
  if (kind === 'port') return { cut: link, ways: 'one', port: part, refuse: value };
  if (kind === 'delay') return { delay: link, ways: 'one', latency: authored(value as Latency) };
  if (kind === 'loss') return { dropPackets: link, ways: 'one', percent: Number(value) / 10_000 };
  if (kind === 'hang') return { hang: process, thread: part };
  if (kind === 'clock') return { clock: process, rate: Number(value) / TRUE_RATE_PPM };
  if (kind === 'slow') return { slowDisk: process, latency: authored(value as Latency), operations: [part] };
  if (kind === 'lie') return { ignoreSyncs: process };
  if (kind === 'fail')
    return { failDisk: process, operations: [part], ...(Number.isFinite(value) && { failures: value }) };
  if (part === 'lag') return { lag: process, upTo: duration(Number(value)) };
  const command = disturbanceIn(fault);
  if (command?.fault.kind !== 'isolate') return null;
  const { reaches, refuses, expires } = command.fault;
  const { client } = command;
  return {
    isolate: typeof client === 'number' ? client - clientProcess(cast, 0) : client,
    ...(reaches.length > 0 && { with: reaches }),
    refuse: refuses,
    expires,
  };
}

const range = (bounds: readonly number[]): string => bounds.map(duration).join('..');

function authored(latency: Latency): AuthoredLatency {
  switch (latency.kind) {
    case 'constant':
      return duration(latency.us);
    case 'uniform':
      return range([latency.minUs, latency.maxUs]);
    case 'exponential':
      return { exponential: duration(latency.meanUs), atLeast: duration(latency.minUs ?? 0) };
    case 'heavyTailed':
      return { heavyTailed: duration(latency.minUs) };
    case 'bimodal': {
      const { fast, slow, slowPpm } = latency;
      return { bimodal: { fast: range(fast), slow: range(slow), slowPercent: slowPpm / 10_000 } };
    }
  }
}
