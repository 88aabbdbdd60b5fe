/** Which faults of a narration were in effect at some time. */
import { type Trouble, troubleIn } from '../../../scenarios/run/narration/faultRow.ts';
import type { Line } from '../../../scenarios/run/narration/line.ts';
import type { Party } from '../../../scenarios/text/narration/words.ts';

/** A fault, from its line to the line that ends it. */
export interface FaultSpan extends Trouble {
  readonly line: Line;
  /** Infinite if nothing ends it. */
  readonly untilUs: number;
}

/** A reset is over at once, and its effects come a little later. */
const INSTANT_US = 1_000_000;

const isSame = (a: Party, b: Party): boolean => JSON.stringify(a) === JSON.stringify(b);

export const concerns = ({ parties }: Pick<FaultSpan, 'parties'>, party: Party): boolean =>
  parties?.some((one) => isSame(one, party)) ?? true;

const DOWN: readonly Line['id'][] = ['line.killed', 'line.poweredOff', 'line.exited', 'line.paused'];

function ends(later: Line, fault: Omit<FaultSpan, 'untilUs'>): boolean {
  const { line } = fault;
  const isBetween = (pair: readonly Party[]): boolean =>
    fault.parties !== null && pair.every((party) => concerns(fault, party));
  switch (later.id) {
    case 'line.settled':
      return true;
    case 'line.healed':
      return fault.isCut === true && (later.params.between === 'all' || isBetween(later.params.between));
    case 'line.portOpened':
      return line.id === 'line.portBlocked' && isBetween(later.params.between);
    case 'line.partitioned':
      return line.id === later.id;
    case 'line.recovered':
    case 'line.resumed':
      return DOWN.includes(line.id) && later.node === line.node;
    case 'line.disk':
      return line.id === later.id && later.node === line.node && troubleIn(later) === 'end';
    case 'line.nameChanged':
      return line.id === later.id && isSame(line.params.process, later.params.process);
    case 'line.released':
      return line.id === 'line.held' && isBetween([later.params.from, later.params.to]);
    case 'line.delayed':
    case 'line.packetsDropped':
      return line.id === later.id && isBetween([later.params.from, later.params.to]);
    default:
      return line.id === later.id && troubleIn(later) === 'end';
  }
}

/** A cut lasts until TCP has sent again what it dropped. */
export function faultSpans(lines: readonly Line[]): readonly FaultSpan[] {
  const spans: (Trouble & { line: Line; untilUs: number; endedUs?: number })[] = [];
  for (const line of lines) {
    for (const span of spans) {
      if (span.untilUs === Number.POSITIVE_INFINITY && ends(line, span))
        span.untilUs = span.endedUs = line.atUs;
      if (line.id === 'line.awaitsRetransmission' && line.weight === 'key' && span.endedUs === line.atUs)
        span.untilUs = Math.max(span.untilUs, line.atUs + line.params.waitUs);
    }
    const trouble = troubleIn(line);
    if (trouble !== null && trouble !== 'end')
      spans.push({
        line,
        ...trouble,
        untilUs: line.id === 'line.reset' ? line.atUs + INSTANT_US : Number.POSITIVE_INFINITY,
      });
  }
  return spans;
}

export const isOfProcess = ({ id }: Line): boolean => DOWN.includes(id);
