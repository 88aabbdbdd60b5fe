/** The harm of a failure in the picture. It is loaded for failures only. */
import { zxidAsPair } from '../../model/zxid.ts';
import type { ProcessId } from '../../sim/index.ts';
import { isHeld } from '../trace/entries.ts';
import { logGridOf, suspectsAt } from '../trace/logGrid.ts';
import type { Explained } from '../trace/protocol.ts';
import type { Stage } from './scene.ts';

/** @returns What the marked cells of the logs say, by server. */
export function harmedIn(
  { replay: { summary, store }, layers, words }: Stage,
  i: number,
  explained: Explained | null,
): ReadonlyMap<ProcessId, string> {
  const suspects = layers.has('plain') ? [] : suspectsAt(i, summary, explained);
  const at = { state: store.stateAfter(i), proposals: summary.proposals, i };
  if (suspects.length === 0) return new Map();
  const { columns, rows } = logGridOf(at, { columnsMax: 1, hasSessions: false, suspects });
  const [column] = columns;
  return new Map(
    rows.flatMap(({ server, cells: [cell] }) => {
      if (column === undefined || cell?.isMarked !== true) return [];
      if (cell.isOnlyInMemory) return [[server, words.onlyInMemory] as const];
      const what = (cell.proposal ?? column.proposal)?.label || zxidAsPair(column.zxid);
      return [[server, isHeld(cell.standing) ? `✗ ${what}` : words.lacks(what)] as const];
    }),
  );
}
