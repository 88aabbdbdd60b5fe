/** The znodes that clients own or watch, in a row below them, and a line for each owner and each watch. */
import { shortened, withoutZeros } from '../../scenarios/run/logEntry.ts';
import type { ProcessId } from '../../sim/index.ts';
import type { ClientService } from '../trace/service.ts';
import { xy } from './lane.ts';
import type { Cell } from './cell.ts';
import { type Layout, type Point, seatIn, widthOf } from './ring.ts';
import type { Layers } from '../state/lab.ts';

interface ZnodeLine {
  readonly key: string;
  readonly kind: 'owns' | 'watches';
  readonly client: ProcessId;
  readonly znode: string;
  readonly path: string;
  /** Where the eye of a watch is. */
  readonly middle: Point;
}

export interface ZnodeMarks {
  readonly cells: readonly Cell[];
  readonly lines: readonly ZnodeLine[];
}

const BELOW_NAME = 54;
const HEIGHT = 28;
const WIDTH_MIN = 110;

export function znodeMarks(
  all: readonly ClientService[],
  layers: Layers,
  { seats, frame, znodesY }: Layout,
): ZnodeMarks {
  const ties = all
    .filter(({ client }) => seats.has(client.id))
    .flatMap(({ client: { id: client }, holds, waitsWith, watches }) => [
      ...(layers.has('locks') ? [...holds, ...waitsWith] : []).map(
        (znode) => ({ kind: 'owns', client, znode }) as const,
      ),
      ...(layers.has('watches') ? watches : []).map((znode) => ({ kind: 'watches', client, znode }) as const),
    ]);
  // Each znode is near its owner, so that few lines cross.
  const owned = ties.filter(({ kind }) => kind === 'owns');
  const paths = [...new Set([...owned, ...ties].map(({ znode }) => znode))].slice(
    0,
    Math.floor(frame.width / WIDTH_MIN),
  );
  const room = Math.min(220, frame.width / Math.max(1, paths.length));
  const xOf = (znode: string): number => room * (paths.indexOf(znode) - (paths.length - 1) / 2);
  const cells = paths.map((znode): Cell => {
    const text = pathText(znode, Math.floor((room - 16) / 10.4));
    const width = widthOf(text) + 14;
    return {
      key: znode,
      look: 'znode',
      text,
      width,
      height: HEIGHT,
      x: xOf(znode) - width / 2,
      y: znodesY,
      action: null,
    };
  });
  const lines = ties
    .filter(({ znode }) => paths.includes(znode))
    .map((tie): ZnodeLine => {
      const seat = seatIn(seats, tie.client);
      const [start, end] = [
        { x: seat.x, y: seat.y + BELOW_NAME },
        { x: xOf(tie.znode), y: znodesY - HEIGHT / 2 },
      ];
      const middle = { x: 0.65 * start.x + 0.35 * end.x, y: 0.65 * start.y + 0.35 * end.y };
      return {
        ...tie,
        key: `${tie.kind} ${tie.client} ${tie.znode}`,
        path: `M${xy(start)}L${xy(end)}`,
        middle,
      };
    });
  return { cells, lines };
}

/** The end of a path says more than its beginning. */
function pathText(path: string, max: number): string {
  const signs = Array.from(shortened(withoutZeros(path).slice(-200), 200));
  return signs.length <= max ? signs.join('') : `…${signs.slice(1 - max).join('')}`;
}
