/**
 * Which rows are faults, and which fault explains a row that no message caused: silence, slowness, errors.
 */
import type { ZabObservation } from '../../model/index.ts';
import { hindranceOf, isDiskRepair, isEnd, overlapIn, placeOf } from '../../sim/faults/fault.ts';
import type { DiskFault, Fault, TraceRow } from '../../sim/index.ts';

/** @returns Whether a row is a fault. Repairs, starts and requests are not. */
export function isDisturbance({ kind, data }: TraceRow): boolean {
  switch (kind) {
    case 'kill':
    case 'powerOff':
    case 'exit':
    case 'pause':
    case 'clockChange':
    case 'messageHeld':
      return true;
    case 'hang':
      return !(data as { readonly isOver: boolean }).isOver;
    case 'clientDisturbed':
      return !['rejoin', 'trigger'].includes((data as Of<typeof kind>).fault);
    case 'diskFault':
      // With an overlap, the row states an earlier fault again, or one that is weaker.
      return !isDiskRepair(data as DiskFault) && overlapIn(data) === undefined;
    case 'fault':
      return isLinkTrouble(data as Fault);
    default:
      return false;
  }
}

/**
 * @returns Whether the story, and not the protocol, caused the row. In a run without faults the chain begins
 *   at such a row.
 */
export const isFromOutside = ({ kind }: TraceRow): boolean => kind === 'start' || kind === 'command';

/** Other faults have rows of their own when they take effect. */
const isLinkTrouble = (fault: Fault): boolean =>
  placeOf(fault) === 'network' && hindranceOf(fault) !== 'nothing' && !isEnd(fault);

/** Which faults may explain a row: those of one process, or also those of links (any link fault counts). */
export interface Blamed {
  readonly process: number;
  readonly links: boolean;
}

/**
 * @returns Which faults may explain the row although no message does: a silent peer is dead or its link is
 *   cut; a late disk operation has a disk fault. Null for all other rows.
 */
export function blamedFor(row: TraceRow): Blamed | null {
  switch (row.kind) {
    case 'diskDone':
      return { process: row.node, links: false };
    case 'leaderLost':
      return { process: (row.data as Of<'leaderLost'>).leader, links: true };
    case 'learnerDropped':
      return { process: (row.data as Of<'learnerDropped'>).learner, links: true };
    case 'connectionLost':
      return { process: (row.data as Of<'connectionLost'>).peer, links: true };
    case 'steppedDown':
      return { process: -1, links: true };
    default:
      return null;
  }
}

type Of<Kind extends ZabObservation['kind']> = Extract<ZabObservation, { readonly kind: Kind }>;
