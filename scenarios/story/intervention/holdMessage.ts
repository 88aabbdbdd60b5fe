/**
 * Holds a message that is already on its way.
 *
 * The kernel decides to hold a message when it is sent, so a `hold` must come before the event that sends it.
 * Until the message would have arrived, the run differs only by that one event.
 */
import type { TraceRow } from '../../../sim/index.ts';
import { eventsOfInstant } from './moments.ts';

/** The fields by which a `hold` finds exactly one message. */
export interface HoldOfMessage {
  readonly us: number;
  /**
   * Events of that instant before the one that sends it, including those of interventions (`positionAfterEvent`).
   */
  readonly events: number;
  readonly from: number;
  readonly to: number;
  readonly type: string;
  /** Its position among the messages of this type that the same event sends on this link. */
  readonly nth: number;
}

/**
 * @param rowAt - The rows of the run by their index.
 * @param sent - Index of the row that sent the message (`msg` of a row that is about it).
 * @returns Null where that row sends none.
 */
export function holdOfMessage(
  rowAt: (index: number) => TraceRow | undefined,
  sent: number,
): HoldOfMessage | null {
  const row = rowAt(sent);
  const type = row?.kind === 'send' ? typeOf(row) : null;
  if (row === undefined || type === null) return null;
  let nth = 1;
  for (let index = sent - 1; rowAt(index)?.event === row.event; index--) {
    const other = rowAt(index) as TraceRow;
    if (other.kind === 'send' && other.node === row.node && other.peer === row.peer && typeOf(other) === type)
      nth++;
  }
  // The event itself is one of its instant.
  const events = eventsOfInstant(rowAt, sent) - 1;
  return { us: row.t, events, from: row.node, to: row.peer, type, nth };
}

function typeOf({ data }: TraceRow): string | null {
  const type = (data as { readonly type?: unknown } | null)?.type;
  return typeof type === 'string' ? type : null;
}
