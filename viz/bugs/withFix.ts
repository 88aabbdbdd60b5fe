/** Plays the faults of a failure again with a fix, up to where the two runs part. */
import type { Lab } from '../state/lab.ts';
import { openingRowOf } from '../state/point.ts';
import { firstRowAt, lastRowOfEvent } from '../trace/instants.ts';
import type { Replay } from '../trace/replay.ts';
import { divergenceOf, eventsOf } from './compare/divergence.ts';

/** @param fix - As in `--set`. */
export function playWithFix(lab: Lab, fix: Readonly<Record<string, string>>): void {
  const [broken, request] = [lab.replay.peek(), lab.request.peek()];
  // Where only the timing differs, there is nothing to see yet.
  const partingRow = (fixed: Replay): number => {
    const [own, other] =
      (broken && divergenceOf(eventsOf(fixed), eventsOf(broken), lab.speech.peek().tell))?.only ?? [];
    if (own && own.atUs <= (other?.atUs ?? Infinity)) return lastRowOfEvent(fixed.columns, own.row);
    return other ? Math.max(0, firstRowAt(fixed.columns.times, other.atUs + 1) - 1) : fixed.lastRow;
  };
  lab.act.ask({ ...request, settings: { ...request.settings, ...fix } }, openingRowOf, partingRow);
}
