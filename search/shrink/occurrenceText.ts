/** An event as one line, as `readOccurrence` reads it: `2nd appended by 3`. */
import type { AuthoredWhen } from '../../scenarios/story/authored/authoredStep.ts';
import { ordinal } from '../../scenarios/text/format.ts';

const NEEDS_QUOTES = /^(?:|null|true|false|-?\d+)$|^\s|\s$|[,"\p{Cc}]/u;

export function occurrenceText({ event, by, nth = 1, ...fields }: AuthoredWhen): string {
  const place = nth === 1 ? '' : `${ordinal(nth)} `;
  const whose = by === undefined ? '' : ` by ${by}`;
  const narrowed = Object.entries(fields).map(
    ([field, value]) =>
      `${field} ${typeof value === 'string' && NEEDS_QUOTES.test(value) ? JSON.stringify(value) : value}`,
  );
  return `${place}${event}${whose}${narrowed.length === 0 ? '' : ` with ${narrowed.join(', ')}`}`;
}
