/** Faults that only end others. A test sends them to clean up, so alone they change nothing. */
import { disturbanceIn } from '../../model/client/faults/clientFault.ts';
import { type Fault, isEnd } from '../../sim/faults/fault.ts';

/** A `start` is one, too, unless its server is down. */
export function onlyEnds(fault: Fault): boolean {
  if (fault.kind !== 'command') return isEnd(fault);
  const command = fault.command as { readonly do?: string; readonly us?: number };
  return command.do === 'lag' ? command.us === 0 : disturbanceIn(fault)?.fault.kind === 'rejoin';
}
