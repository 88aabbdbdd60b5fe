/** How a server is drawn: its state by shape and colour, its crown, and its vote. */
import type { ProcessId } from '../../sim/index.ts';
import { type Look, looks, type Outline, type Shape } from '../look/palette.ts';
import type { ClusterState } from '../trace/clusterState.ts';
import {
  ballotCastBy,
  type DiskTrouble,
  lookOf,
  type ServerView,
  type Standing,
  standingOf,
} from '../trace/serverView.ts';
import { type Point, type Seats, seatIn } from './ring.ts';
import { bracketsPath, glyphPaths, shapePath } from './shapes.ts';

export interface ServerMark extends Point {
  readonly key: string;
  readonly id: ProcessId;
  readonly radius: number;
  readonly look: Look;
  readonly shape: Shape;
  readonly outline: Outline;
  readonly path: string;
  /** Below its number: a cross if it is down, two bars if it is paused. */
  readonly sign: string | null;
  /** It has a leader or leads, but does not serve clients. */
  readonly isHollow: boolean;
  readonly crown: Crown | null;
  readonly isFocused: boolean;
  readonly isSelected: boolean;
  /** What brackets it when it is selected. */
  readonly brackets: string;
  /** The server that it votes for if the picture has no room for the places of votes, and the place of that ballot, from its centre. */
  readonly ballot: number | null;
  readonly ballotPlace: Point;
  readonly disk: (Point & { readonly troubles: readonly DiskTrouble[] }) | null;
}

/** `open`: elected, not established. `full`: established. `deserted`: established, but it has lost its quorum. */
type Crown = 'open' | 'full' | 'deserted';

const crowns: Readonly<Record<Standing, Crown>> = {
  elected: 'open',
  established: 'full',
  deserted: 'deserted',
};

const BRACKETS_OUTSIDE = 13;

export function serverMarks(
  { servers }: ClusterState,
  seats: Seats,
  at: {
    readonly backed: readonly ProcessId[];
    readonly focused: ProcessId | null;
    readonly selected: ProcessId | null;
    readonly hasBallots: boolean;
  },
): readonly ServerMark[] {
  return servers.map((server) => {
    const { id, x, y, radius, angle } = seatIn(seats, server.id);
    const look = lookOf(server);
    const { outline, glyph } = looks[look];
    const shape = shapeOf(server, look);
    const isLooking = server.state === 'LOOKING' && !server.isStandalone;
    const standing = standingOf(server, at.backed);
    const side = Math.cos(angle) < -0.01 ? -1 : 1;
    const { disk } = server.facts;
    return {
      key: `s${id}`,
      id,
      x,
      y,
      radius,
      look,
      shape,
      outline,
      path: shapePath(shape, radius),
      sign: glyph === undefined ? null : glyphPaths[glyph],
      isHollow: server.isUp && !isLooking && !server.isServing && (standing ?? 'elected') === 'elected',
      crown: standing === null ? null : crowns[standing],
      isFocused: at.focused === id,
      isSelected: at.selected === id,
      brackets: bracketsPath(radius + BRACKETS_OUTSIDE),
      ballot: isLooking && at.hasBallots ? (ballotCastBy(server)?.leader ?? null) : null,
      ballotPlace: { x: side * (radius + 12), y: -0.3 * radius },
      disk: disk.length === 0 ? null : { troubles: disk, x: -side * 1.02 * radius, y: 0 },
    };
  });
}

/** Of a paused server: that of the state it was in. A circle is a voter: an observer that looks for a leader does not vote. */
function shapeOf({ state, isObserver }: ServerView, look: Look): Shape {
  const beneath = look === 'PAUSED' ? (state ?? 'PAUSED') : look;
  return looks[isObserver && beneath === 'LOOKING' ? 'OBSERVING' : beneath].shape;
}
