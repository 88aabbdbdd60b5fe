/** Faults that only end others. A test sends them to clean up, so alone they change nothing. */
import { disturbanceIn } from '../../model/client/faults/clientFault.ts';
import type { Fault } from '../../sim/index.ts';

const TRUE_RATE_PPM = 1_000_000;

/** A `start` is one, too, unless its server is down. */
export function onlyEnds(fault: Fault): boolean {
  if (fault.kind === 'delay') return fault.latency === null;
  if (fault.kind === 'loss') return fault.lossPpm === 0;
  if (fault.kind === 'name') return fault.hiddenFrom.length === 0;
  if (fault.kind === 'settle') return fault.apart.length === 0;
  if (fault.kind === 'clock')
    return (fault.ratePpm ?? TRUE_RATE_PPM) === TRUE_RATE_PPM && (fault.jumpUs ?? 0) === 0;
  if (fault.kind === 'disk') {
    const { disk } = fault;
    return disk.kind === 'slow' ? disk.latency === null : disk.kind === 'repair' || disk.kind === 'free';
  }
  if (fault.kind !== 'command') return ['start', 'resume', 'heal', 'release'].includes(fault.kind);
  const command = fault.command as { readonly do?: string; readonly us?: number };
  return command.do === 'lag' ? command.us === 0 : disturbanceIn(fault)?.fault.kind === 'rejoin';
}
