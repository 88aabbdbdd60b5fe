/** Where two runs part, and what happens after that in one of them alone. */
import type { Line } from '../../../scenarios/run/narration/line.ts';
import { type Columns, kindAt, timeAt } from '../../trace/columns.ts';
import { firstRowAt } from '../../trace/instants.ts';
import type { Replay } from '../../trace/replay.ts';

export interface Divergence {
  /** The first row of the shown run that differs. */
  readonly row: number;
  readonly atUs: number;
  /** The first key moment that only the other run has, and that only the shown one has; null: none. */
  readonly only: readonly [Line | null, Line | null];
  /** Both runs have all key moments, so these differ only in a remark, such as whether a server is up to date. */
  readonly isInBoth: boolean;
}

type Run = Pick<Replay, 'columns' | 'keys'>;

/** What broke is shown apart from what happened. */
export const eventsOf = ({ columns, summary: { keys } }: Replay): Run => ({ columns, keys });

/**
 * @param tell - Key moments are the same if it says the same of them: with another seed, everything happens a little sooner or later.
 * @returns Null: nothing differs, but that one run may be longer.
 */
export function divergenceOf(other: Run, shown: Run, tell: (line: Line) => string): Divergence | null {
  // An event is the same in both runs, even if a remark about it holds in only one.
  const fact = (line: Line): string => tell({ ...line, params: { ...line.params, holds: [] } } as Line);
  const onlyBy = (name: typeof tell) =>
    [firstOnlyIn(other.keys, shown.keys, name), firstOnlyIn(shown.keys, other.keys, name)] as const;
  const events = onlyBy(fact);
  const isInBoth = events.every((line) => line === null);
  const only = isInBoth ? onlyBy(tell) : events;
  // Rows without their data do not show that a client writes something else.
  const moments = only.flatMap((line) => (line === null ? [] : [line.atUs]));
  const atUs = Math.min(firstOtherTime(other.columns, shown.columns), ...moments);
  return atUs === Number.POSITIVE_INFINITY
    ? null
    : {
        row: Math.min(firstRowAt(shown.columns.times, atUs), shown.columns.length - 1),
        atUs,
        only,
        isInBoth,
      };
}

/** @returns Infinity if the rows that both have are the same. */
function firstOtherTime(one: Columns, other: Columns): number {
  for (let i = 0, j = 0; ; i++, j++) {
    i = nextEvent(one, i);
    j = nextEvent(other, j);
    if (i >= one.length || j >= other.length) return Number.POSITIVE_INFINITY;
    const isSame =
      one.times[i] === other.times[j] &&
      one.nodes[i] === other.nodes[j] &&
      one.peers[i] === other.peers[j] &&
      kindAt(one, i) === kindAt(other, j);
    if (!isSame) return Math.min(timeAt(one, i), timeAt(other, j));
  }
}

/** The judgement of a story is not an event: runs that were changed have none. */
function nextEvent(columns: Columns, from: number): number {
  let i = from;
  while (i < columns.length && kindAt(columns, i) === 'expect') i++;
  return i;
}

/** What a story expects is judged in runs without changes alone. */
const isVerdict = ({ id }: Line): boolean => /asExpected$/i.test(id);

function firstOnlyIn(
  keys: readonly Line[],
  others: readonly Line[],
  tell: (line: Line) => string,
): Line | null {
  const left = new Map<string, number>();
  for (const name of others.map(tell)) left.set(name, (left.get(name) ?? 0) + 1);
  for (const line of keys) {
    const name = tell(line);
    const count = left.get(name) ?? 0;
    if (count === 0 && !isVerdict(line)) return line;
    left.set(name, count - 1);
  }
  return null;
}
