/**
 * How long playing takes. Half a second of silence and a burst of messages within one millisecond cannot share one speed, so each
 * row that has something to tell rests on the screen for a while, by its weight, and the time to the next such row is drawn out by its
 * logarithm. Silent rows in between lie where their time puts them: pings and timers do not make a silence longer.
 */
import { causeAt, type Columns, kindAt, timeAt, weightAt } from './columns.ts';
import { countWhile } from '../../sim/data/countWhile.ts';

const REST_MS = { silent: 0, detail: 60, key: 900 } as const;
/** Added to the way of a request, and to that of its reply. Their rows are silent: a read would be over within one frame. */
const REQUEST_MS = 500;

/** A place in the run: the last row that has happened, and the virtual time, which may be past that row's. */
export interface Cursor {
  readonly i: number;
  readonly us: number;
}

export interface Pace {
  readonly lengthMs: number;
  msAt(cursor: Cursor): number;
  cursorAt(ms: number): Cursor;
}

/** @param kind - `even`: slow motion in which no row rests, so pings are seen, too. Only silence is cut short. */
export function paceOf(columns: Columns, kind: 'told' | 'even' = 'told'): Pace {
  const isEven = kind === 'even';
  const rest = (i: number): number => (isEven ? 0 : REST_MS[weightAt(columns, i)]);
  const slow = isEven ? new Set<number>() : requestsAndReplies(columns);
  const last = columns.length - 1;
  const timeOf = (i: number): number => timeAt(columns, i);
  /** When row i happens, in milliseconds of playing. */
  const starts = new Float64Array(Math.max(1, columns.length));
  for (let from = 0; from < last;) {
    let to = from + 1;
    while (!isEven && to < last && rest(to) === 0) to++;
    const [fromUs, toUs] = [timeOf(from), timeOf(to)];
    const leavesMs = startOf(from) + rest(from);
    const msPerUs = toUs === fromUs ? 0 : (isEven ? evenMs : travelMs)(toUs - fromUs) / (toUs - fromUs);
    for (let i = from + 1; i <= to; i++) starts[i] = leavesMs + (timeOf(i) - fromUs) * msPerUs;
    from = to;
  }
  if (slow.size > 0) slowDown(starts, columns, slow);
  function startOf(i: number): number {
    return starts[i] ?? 0;
  }
  return {
    lengthMs: startOf(last) + rest(last),
    msAt({ i, us }) {
      const t = timeOf(i);
      if (i >= last || us <= t) return startOf(i);
      const next = timeOf(i + 1);
      const leavesAt = startOf(i) + rest(i);
      return leavesAt + ((us - t) / (next - t)) * (startOf(i + 1) - leavesAt);
    },
    cursorAt(ms) {
      const i = ms <= 0 ? 0 : lastAtMost(starts, ms); // The first rows may all be at place 0.
      const t = timeOf(i);
      const travelled = ms - startOf(i) - rest(i);
      if (i >= last || travelled <= 0) return { i, us: t };
      const whole = startOf(i + 1) - startOf(i) - rest(i);
      return { i, us: t + (timeOf(i + 1) - t) * Math.min(1, travelled / whole) };
    },
  };
}

/** @returns The rows that send them. */
function requestsAndReplies(columns: Columns): ReadonlySet<number> {
  const sends = new Set<number>();
  if (!columns.kindNames.includes('command')) return sends;
  for (let i = 0; i < columns.length; i++) {
    const kind = kindAt(columns, i);
    if (kind === 'send' && kindAt(columns, causeAt(columns, i)) === 'command') sends.add(i);
    if (kind === 'requestAnswered') sends.add(causeAt(columns, causeAt(columns, i)));
  }
  return sends;
}

/** Of messages that travel at the same time, the last one sets the speed. */
function slowDown(starts: Float64Array, columns: Columns, sends: ReadonlySet<number>): void {
  let [addedMs, msPerUs, end] = [0, 0, -1];
  for (let i = 0; i < columns.length; i++) {
    const us = timeAt(columns, i);
    if (i <= end) addedMs += (us - timeAt(columns, i - 1)) * msPerUs;
    starts[i] = (starts[i] ?? 0) + addedMs;
    if (!sends.has(i)) continue;
    end = columns.ends[i] ?? -1;
    msPerUs = REQUEST_MS / Math.max(1, timeAt(columns, end) - us);
  }
}

/** By the logarithm of the time. */
const travelMs = (us: number): number => 140 * Math.log10(1 + us / 100);
const evenMs = (us: number): number => Math.min(us / 3, 250 + us / 1_000);

/** @returns The last index whose start is not after `ms`. */
const lastAtMost = (starts: Float64Array, ms: number): number =>
  Math.max(0, countWhile(starts, (start) => start <= ms) - 1);
