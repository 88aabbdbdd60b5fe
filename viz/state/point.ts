/** Where a run opens: a story at its question, a failure at its harm, logs at their longest outage. */
import { timeAt } from '../trace/columns.ts';
import { firstRowAt, lastRowOfEvent } from '../trace/instants.ts';
import type { Happening } from '../trace/happening.ts';
import type { Replay } from '../trace/replay.ts';
import { troubleOf } from '../trace/trouble.ts';
import type { Address } from './address.ts';
import { lessMotion } from './lessMotion.ts';
import { isPlain } from './requests.ts';
import type { Screen } from './lab.ts';

/** @returns The row at which a figure begins. */
export const firstRowOf = ({ columns }: Replay, { from = 0 }: Pick<Address, 'from'>): number =>
  Math.max(0, firstRowAt(columns.times, from * 1_000_000) - 1);

/** @returns The first thing to see: the running ensemble before its first fault or request, or else its first servers as they start. */
export function openingRowOf(
  { summary: { happenings, overview }, columns }: Replay,
  before = Infinity,
): number {
  const request = happenings.find(({ kind }) => kind === 'request');
  const action = Math.min(before, overview.troubles[0]?.from ?? Infinity, request?.row ?? Infinity);
  const starts = happenings.filter(({ line }) => line?.id === 'line.started');
  const isSettled = ({ row, line }: Happening): boolean =>
    action < Infinity && row < action && /^line\.(?:leader|learner)Active/.test(line?.id ?? '');
  const isFirst = ({ row }: Happening): boolean => timeAt(columns, row) === starts[0]?.line?.atUs;
  return lastRowOfEvent(columns, (happenings.findLast(isSettled) ?? starts.findLast(isFirst))?.row ?? 0);
}

export function pointOf(replay: Replay, address: Address, screen: Screen): number {
  const { summary, columns, lastRow } = replay;
  // Until its lesson is loaded, a run must not show how it ends.
  if (address.lesson !== null && address.layers === undefined && !address.lesson.startsWith('try-')) return 0;
  const isFigure = address.layers !== undefined;
  if (address.view === 'election' && screen !== 'present' && (isFigure || screen === 'embed')) return lastRow;
  if (isFigure) return firstRowOf(replay, address);
  // With less motion nothing plays by itself, so the first server has started.
  if (screen === 'start' && isPlain(address)) return lessMotion().matches ? openingRowOf(replay) : 0;
  if (summary.name === 'reconstruction') {
    const [longest] = summary.outages.toSorted(
      (a, b) => (b.untilUs ?? Infinity) - b.fromUs - ((a.untilUs ?? Infinity) - a.fromUs),
    );
    return longest === undefined ? lastRow : lastRowOfEvent(columns, longest.row);
  }
  // The class guesses from the numbers who will lead.
  if (screen === 'present' || screen === 'embed')
    return address.view === 'election' ? 0 : openingRowOf(replay);
  // A story that teaches asks its question first, also if it is about a violation.
  const teaches = address.source.kind === 'story' && summary.showsBug === undefined;
  const trouble = teaches ? null : (troubleOf(summary)?.row ?? null);
  return (
    trouble ??
    (screen === 'run' && summary.asks !== null && address.lesson === null ? openingRowOf(replay) : lastRow)
  );
}
