/** Where a run opens: a story at its question, a failure at its harm, logs at their longest outage. */
import { timeAt } from '../trace/columns.ts';
import { firstRowAt, lastRowOfEvent } from '../trace/instants.ts';
import type { Replay } from '../trace/replay.ts';
import { troubleOf } from '../trace/trouble.ts';
import type { Address } from './address.ts';
import { lessMotion } from './lessMotion.ts';
import { isPlain } from './requests.ts';
import type { Screen } from './lab.ts';

/** @returns The row at which a figure begins. */
export const firstRowOf = ({ columns }: Replay, { from = 0 }: Pick<Address, 'from'>): number =>
  Math.max(0, firstRowAt(columns.times, from * 1_000_000) - 1);

/**
 * @param before - A row that must come later.
 * @returns The running ensemble before its first fault or request; or, if the votes of its first election are told, its first instant.
 */
export function openingRowOf({ summary, columns }: Replay, before = Infinity): number {
  const { happenings: all, overview } = summary;
  const request = all.find(({ kind }) => kind === 'request');
  const action = Math.min(before, overview.troubles[0]?.from ?? Infinity, request?.row ?? Infinity);
  const calm = all.filter(({ row }) => row < action);
  const isAboutVotes =
    before === Infinity && calm.some(({ kind, line }) => kind === 'line' && line?.id === 'line.voteChanged');
  const settled = isAboutVotes
    ? undefined
    : calm.findLast(({ line }) => /leaderEstablished|learnerReady/.test(line?.id ?? ''));
  const first = all.findLast(({ row }) => timeAt(columns, row) === timeAt(columns, all[0]?.row ?? 0));
  return lastRowOfEvent(columns, ((action < Infinity && settled) || first)?.row ?? 0);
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
