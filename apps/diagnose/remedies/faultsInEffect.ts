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

/** A process is down until it has read its disk, and a message is held later than its step. Other ends are in the list of faults in force. */
function ends(later: Line, span: FaultSpan): boolean {
  const { line } = span;
  if (later.id === 'line.diskLoaded' || later.id === 'line.resumed')
    return DOWN.includes(line.id) && later.node === line.node;
  if (later.id === 'line.released')
    return line.id === 'line.held' && concerns(span, later.params.from) && concerns(span, later.params.to);
  return later.id === 'line.settled';
}

/** A cut lasts until TCP has sent again what it dropped. @param endsUs - When the fault of a line has left the faults in force. */
export function faultSpans(
  lines: readonly Line[],
  endsUs?: ReadonlyMap<Line, number | undefined>,
): readonly FaultSpan[] {
  const spans: (Trouble & { line: Line; untilUs: number; endedUs: number | undefined })[] = [];
  for (const line of lines) {
    for (const span of spans) {
      if (span.untilUs === Number.POSITIVE_INFINITY && ends(line, span))
        span.untilUs = span.endedUs = line.atUs;
      if (line.id === 'line.awaitsRetransmission' && line.weight === 'key' && span.endedUs === line.atUs)
        span.untilUs = Math.max(span.untilUs, line.atUs + line.params.waitUs);
    }
    const trouble = troubleIn(line);
    const endedUs = isOfProcess(line) ? undefined : endsUs?.get(line);
    if (trouble !== null && trouble !== 'end')
      spans.push({
        line,
        ...trouble,
        endedUs,
        untilUs: line.id === 'line.reset' ? line.atUs + INSTANT_US : (endedUs ?? Number.POSITIVE_INFINITY),
      });
  }
  return spans;
}

export const isOfProcess = ({ id }: Line): boolean => DOWN.includes(id);
