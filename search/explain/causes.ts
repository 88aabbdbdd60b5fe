/**
 * The shortest path back from a row to a fault. Each row knows the row that caused it and the row before it
 * on its process. Both are earlier, so one sweep over the rows, latest first, finds the cheapest path to each
 * of them.
 *
 * A message costs less than the memory of a process: its sender explains more than what happened before. A
 * fault that prevented something (a dead peer sends nothing, a slow disk answers late) is not the recorded
 * cause of any row. For such rows the last fault that can explain them counts as the cause.
 */
import { isOutside, type TraceRow } from '../../sim/index.ts';
import { blamedFor, isDisturbance, isFromOutside } from './disturbances.ts';
import { overlapIn } from '../../sim/faults/fault.ts';

const COST = { sameEvent: 0, message: 1, blame: 1, wait: 2, memory: 5 } as const;

interface Search {
  /** Index: row. Infinity where no path leads. */
  readonly cost: Float64Array;
  /** Index: row. The next row on the cheapest path. */
  readonly next: Int32Array;
}

/**
 * @param from - Index of the row to explain.
 * @returns The rows from the fault to `from`, ascending. In a run without faults they begin with another step
 *   of the story. `from` alone if nothing caused it.
 */
export function wayBack(rows: readonly TraceRow[], from: number): readonly number[] {
  const search = sweep(rows, from);
  const origin = cheapest(rows, search, from, isDisturbance) ?? cheapest(rows, search, from, isFromOutside);
  return origin === null ? [from] : wayFrom(search, origin, from);
}

/** @returns For each row, by index, whether it is in the causal past of one of `of`. */
export function pastOf(rows: readonly TraceRow[], of: readonly number[]): Uint8Array {
  const isPast = new Uint8Array(rows.length);
  for (const row of of) isPast[row] = 1;
  for (let index = Math.max(-1, ...of); index >= 0; index--) {
    const row = rows[index];
    if (isPast[index] === 0 || row === undefined) continue;
    if (row.cause >= 0) isPast[row.cause] = 1;
    if (row.prevLocal >= 0) isPast[row.prevLocal] = 1;
  }
  return isPast;
}

function sweep(rows: readonly TraceRow[], from: number): Search {
  const search: Search = {
    cost: new Float64Array(from + 1).fill(Number.POSITIVE_INFINITY),
    next: new Int32Array(from + 1).fill(-1),
  };
  const troubles = troublesUpTo(rows, from);
  search.cost[from] = 0;
  for (let index = from; index >= 0; index--) {
    const row = rows[index];
    if (row === undefined || search.cost[index] === Number.POSITIVE_INFINITY) continue;
    // A path ends at the first fault: what happened before that fault is another chain.
    if (index < from && isDisturbance(row)) continue;
    relax(search, index, row.cause, costOfCause(rows, row));
    // Steps of the story follow one another, but none causes the next.
    if (!isOutside(row)) relax(search, index, row.prevLocal, costOfMemory(rows, row));
    const blamed = blamedFor(row);
    if (blamed !== null) relax(search, index, lastTrouble(troubles, index, blamed), COST.blame);
  }
  return search;
}

function relax({ cost, next }: Search, from: number, to: number, step: number): void {
  if (to < 0) return;
  const through = (cost[from] as number) + step;
  if (through >= (cost[to] as number)) return;
  cost[to] = through;
  next[to] = from;
}

function costOfCause(rows: readonly TraceRow[], row: TraceRow): number {
  const cause = rows[row.cause];
  if (cause === undefined || cause.event === row.event) return COST.sameEvent;
  return cause.node === row.node ? COST.wait : COST.message;
}

const costOfMemory = (rows: readonly TraceRow[], row: TraceRow): number =>
  rows[row.prevLocal]?.event === row.event ? COST.sameEvent : COST.memory;

/** Rows of faults, and of ends that leave other faults in force; ascending. */
function troublesUpTo(rows: readonly TraceRow[], last: number): readonly TraceRow[] {
  return rows.slice(0, last + 1).filter((row) => isDisturbance(row) || overlapIn(row.data ?? {})?.isEnd);
}

function lastTrouble(
  troubles: readonly TraceRow[],
  before: number,
  { process, links }: { readonly process: number; readonly links: boolean },
): number {
  const fits = (row: TraceRow): boolean =>
    row.i < before &&
    isDisturbance(row) &&
    (links ? isOutside(row) || row.node === process : row.node === process && row.kind === 'diskFault');
  const last = troubles.findLast(fits);
  if (last === undefined) return -1;
  // If it has ended within a longer fault of the same process, that one is to blame.
  const end = troubles.find(({ i, data }) => i < before && overlapIn(data)?.ended?.sinceUs === last.t);
  const longer =
    end &&
    overlapIn(end.data)?.lasting.findLast(
      ({ on }) => process < 0 || on.process === process || on.peer === process,
    );
  return (longer && troubles.findLast((row) => row.t === longer.sinceUs && fits(row)))?.i ?? last.i;
}

function cheapest(
  rows: readonly TraceRow[],
  { cost }: Search,
  from: number,
  isOrigin: (row: TraceRow) => boolean,
): number | null {
  let best: number | null = null;
  // Of equally short paths, take the one that begins last.
  for (let index = from; index >= 0; index--) {
    const row = rows[index];
    if (row === undefined || !isOrigin(row)) continue;
    if ((cost[index] as number) < (best === null ? Number.POSITIVE_INFINITY : (cost[best] as number)))
      best = index;
  }
  return best;
}

function wayFrom({ next }: Search, origin: number, to: number): readonly number[] {
  const way: number[] = [];
  for (let row = origin; row >= 0; row = next[row] as number) {
    way.push(row);
    if (row === to) break;
  }
  return way;
}
