/** The motions of a run in the detail that its picture can show. */
import type { Line } from '../../api/index.ts';
import { type Happening, ofKind } from '../trace/happening.ts';
import { type Motion, motionsOf } from '../trace/motions.ts';
import type { Explained } from '../trace/protocol.ts';
import type { Replay } from '../trace/replay.ts';
import { troubleOf } from '../trace/trouble.ts';
import type { Layers } from './lab.ts';

/** @param stops - Of a lesson. */
export function motionsIn(
  { summary, columns }: Replay,
  layers: Layers,
  explained: Explained | null,
  stops: readonly number[],
): readonly Motion[] {
  const { proposals, interventions, overview, members } = summary;
  const trouble = troubleOf(summary)?.row ?? null;
  const suspected = layers.has('plain') ? [] : [explained?.harm?.zxid, explained?.damage.focus.marked?.zxid];
  const isShown = (zxid: number): boolean => proposals.get(zxid)?.label !== '' || suspected.includes(zxid);
  const writes = ofKind(summary.happenings, 'proposal').filter(({ zxid = 0 }) => isShown(zxid));
  const isAboutOneWrite =
    writes.length === 1 &&
    interventions.length + overview.troubles.length === 0 &&
    members.every(({ zxid }) => zxid === 0);
  const ends = [trouble, explained?.harm?.row].flatMap((row) =>
    row === null || row === undefined || layers.has('plain') ? [] : [row],
  );
  return motionsOf(withBug(summary.happenings, explained?.bug?.acts), columns, {
    detail: !layers.has('logs') ? 'requests' : isAboutOneWrite ? 'packets' : 'writes',
    hasRounds: layers.has('rounds'),
    isShown,
    stops: [...stops, ...ends].toSorted((a, b) => a - b),
  });
}

/** The row at which the bug acts is a motion of its own. */
function withBug(all: readonly Happening[], line: Line | undefined): readonly Happening[] {
  if (line === undefined) return all;
  const { row, node } = line;
  const others = all.filter((one) => one.row !== row || one.kind !== 'other');
  return others.toSpliced(others.findLastIndex((one) => one.row <= row) + 1, 0, {
    kind: 'bug',
    row,
    node,
    line,
    sent: [],
  });
}
