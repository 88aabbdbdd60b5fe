/** The causes of a row, as the trace records them. */
import { causeAt, type Columns, isOutsideAt, kindAt, nodeAt } from '../../trace/columns.ts';

/** Rows that add nothing as a cause: the row of a changed vote, for example, repeats the comparison before it. */
const asides: ReadonlySet<string> = new Set([
  'voteCompared',
  'voteRecorded',
  'quorumSeen',
  'messageOverwritten',
  'notificationIgnored',
]);

/**
 * Goes back from row `i` as far as its causes go. Earlier rows of the same event come before its trigger; of a
 * message only its arrival is named, for it says what was sent.
 *
 * @returns At most `most` rows, the nearest first.
 */
export function narratedCauses(columns: Columns, i: number, most = 4): readonly number[] {
  const found: number[] = [];
  let from = i;
  for (let at = before(columns, i); at >= 0 && found.length < most; from = at, at = before(columns, at)) {
    const isSameMessage = kindAt(columns, at) === 'send' && columns.ends[at] === from;
    if (isNarrated(columns, at) && !isSameMessage && !asides.has(kindAt(columns, at))) found.push(at);
  }
  return found;
}

/** @returns The row before it in the same event and process that has a sentence, else its cause; −1: none. */
function before(columns: Columns, at: number): number {
  const event = columns.events[at];
  const node = nodeAt(columns, at);
  if (isOutsideAt(columns, at)) return causeAt(columns, at); // Steps of the story are not reasons of each other.
  for (let row = at - 1; row >= 0 && columns.events[row] === event; row--)
    if (nodeAt(columns, row) === node && isNarrated(columns, row)) return row;
  return causeAt(columns, at);
}

const isNarrated = ({ weights }: Columns, i: number): boolean => (weights[i] ?? 0) > 0;
