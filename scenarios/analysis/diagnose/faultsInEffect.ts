/** Which faults of a narration were in effect at some time. */
import { isDiskRepair, type Line } from '../../run/narration/line.ts';
import type { Party } from '../../text/narration/words.ts';

/** A fault, from its line to the line that ends it. */
export interface FaultSpan {
  readonly line: Line;
  /** The servers and clients that it concerns; null: all. */
  readonly parties: readonly Party[] | null;
  /** Infinite if nothing ends it. */
  readonly untilUs: number;
}

/** A reset is over at once, and its effects come a little later. */
const INSTANT_US = 1_000_000;

const isSame = (a: Party, b: Party): boolean => JSON.stringify(a) === JSON.stringify(b);

export const concerns = ({ parties }: Pick<FaultSpan, 'parties'>, party: Party): boolean =>
  parties?.some((one) => isSame(one, party)) ?? true;

/** @returns Whom a line of a fault concerns; undefined for all other lines. */
function partiesOf(line: Line): readonly Party[] | null | undefined {
  switch (line.id) {
    case 'line.killed':
    case 'line.poweredOff':
    case 'line.exited':
    case 'line.paused':
    case 'line.moved':
    case 'line.clockChanged':
      return [line.params.process];
    case 'line.nameChanged':
      return line.params.resolves ? undefined : null;
    case 'line.disk':
      return isDiskRepair(line.params.fault) ? undefined : [line.params.process];
    case 'line.delayed':
      return line.params.latency === null ? undefined : [line.params.from, line.params.to];
    case 'line.packetsDropped':
      return line.params.percent === 0 ? undefined : [line.params.from, line.params.to];
    case 'line.cut':
    case 'line.portBlocked':
    case 'line.held':
      return [line.params.from, line.params.to];
    case 'line.flapping':
    case 'line.reset':
    case 'line.forgotten':
      return line.params.between;
    case 'line.partitioned':
    case 'line.bridged':
    case 'line.ring':
    case 'line.majoritiesRing':
      return null;
    default:
      return undefined;
  }
}

const CUTS: readonly Line['id'][] = [
  'line.cut',
  'line.portBlocked',
  'line.flapping',
  'line.partitioned',
  'line.bridged',
  'line.ring',
  'line.majoritiesRing',
];
const DOWN: readonly Line['id'][] = ['line.killed', 'line.poweredOff', 'line.exited', 'line.paused'];

function ends(later: Line, fault: Omit<FaultSpan, 'untilUs'>): boolean {
  const { line } = fault;
  const isBetween = (pair: readonly Party[]): boolean =>
    fault.parties !== null && pair.every((party) => concerns(fault, party));
  switch (later.id) {
    case 'line.settled':
      return true;
    case 'line.healed':
      return CUTS.includes(line.id) && (later.params.between === 'all' || isBetween(later.params.between));
    case 'line.portOpened':
      return line.id === 'line.portBlocked' && isBetween(later.params.between);
    case 'line.partitioned':
      return line.id === later.id;
    case 'line.recovered':
    case 'line.resumed':
      return DOWN.includes(line.id) && later.node === line.node;
    case 'line.disk':
      return line.id === later.id && later.node === line.node && isDiskRepair(later.params.fault);
    case 'line.nameChanged':
      return line.id === later.id && isSame(line.params.process, later.params.process);
    case 'line.released':
      return line.id === 'line.held' && isBetween([later.params.from, later.params.to]);
    case 'line.delayed':
    case 'line.packetsDropped':
      return line.id === later.id && isBetween([later.params.from, later.params.to]);
    default:
      return false;
  }
}

/** A cut lasts until TCP has sent again what it dropped. */
export function faultSpans(lines: readonly Line[]): readonly FaultSpan[] {
  const spans: { line: Line; parties: readonly Party[] | null; untilUs: number; endedUs?: number }[] = [];
  for (const line of lines) {
    for (const span of spans) {
      if (span.untilUs === Number.POSITIVE_INFINITY && ends(line, span))
        span.untilUs = span.endedUs = line.atUs;
      if (line.id === 'line.awaitsRetransmission' && line.weight === 'key' && span.endedUs === line.atUs)
        span.untilUs = Math.max(span.untilUs, line.atUs + line.params.waitUs);
    }
    const parties = partiesOf(line);
    if (parties !== undefined)
      spans.push({
        line,
        parties,
        untilUs: line.id === 'line.reset' ? line.atUs + INSTANT_US : Number.POSITIVE_INFINITY,
      });
  }
  return spans;
}

export const isOfProcess = ({ id }: Line): boolean => DOWN.includes(id);
