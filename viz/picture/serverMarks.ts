/** How a server is drawn: state, crown and votes. */
import type { ProcessId } from '../../sim/index.ts';
import type { PictureWords } from './words.ts';
import type { ClusterState } from '../trace/clusterState.ts';
import type { Focus } from './focus.ts';
import { type Glyph, type Look, looks, type Outline, type Shape } from '../app/style/palette.ts';
import {
  directionFrom,
  type Layers,
  type Point,
  type Seat,
  type Seats,
  seatIn,
  towards,
  widthOf,
} from './ring.ts';
import {
  ballotCastBy,
  type DiskTrouble,
  lookOf,
  type ServerView,
  type Standing,
  standingOf,
} from '../trace/serverView.ts';
import { arcPath, bracketsPath, shapePath } from './shapes.ts';
import type { QuorumConfig } from '../trace/members.ts';
import { type Tally, tallyOf } from '../trace/tally.ts';

export interface ServerMark extends Point {
  readonly key: string;
  readonly id: ProcessId;
  readonly radius: number;
  readonly look: Look;
  /** Of a paused server: the state it was in. */
  readonly was: Look | null;
  readonly shape: Shape;
  readonly outline: Outline;
  readonly path: string;
  readonly glyph: Glyph;
  /** It has a leader or leads, but does not serve clients. */
  readonly isHollow: boolean;
  readonly crown: Crown | null;
  readonly isFocused: boolean;
  readonly isSelected: boolean;
  /** What brackets it when it is selected. */
  readonly brackets: string;
  /** Below its number: its tally, or where it is between its election and its service. */
  readonly lower: string;
  /** The place of the sign of its state, from its centre. */
  readonly badge: Point;
  /** The server that it votes for while it looks for a leader; drawn in place of that sign. */
  readonly ballot: number | null;
  readonly disk: (Point & { readonly troubles: readonly DiskTrouble[] }) | null;
  /** While it looks for a leader: how many agree with it. */
  readonly tally: Tally | null;
  /** One arc for each vote that a quorum takes. */
  readonly tallyRing: readonly { readonly path: string; readonly isFilled: boolean }[];
  readonly heardVotes: readonly HeardVoteMark[];
}

/** `open`: elected, not established. `full`: established. `deserted`: established, but it has lost its quorum. */
type Crown = 'open' | 'full' | 'deserted';

/** A vote that was heard: it lies towards its voter. */
export interface HeardVoteMark extends Point {
  readonly voter: ProcessId;
  readonly digit: number;
  readonly agrees: boolean;
}

export function serverMarks(
  { servers }: ClusterState,
  config: QuorumConfig,
  seats: Seats,
  at: {
    readonly committing: readonly ProcessId[];
    readonly focus: Focus | null;
    readonly selected: ProcessId | null;
    readonly layers: Layers;
    readonly words: PictureWords;
  },
): readonly ServerMark[] {
  return servers.map((server) => {
    const seat = seatIn(seats, server.id);
    const look = lookOf(server);
    const { outline, glyph } = looks[look];
    const shape = shapeOf(server, look);
    const isLooking = server.state === 'LOOKING' && !server.isStandalone;
    const isVoting = isLooking && at.layers.has('votes');
    const tally = isVoting ? tallyOf(server, config) : null;
    const side = Math.cos(seat.angle) < -0.01 ? -1 : 1;
    const { disk } = server.facts;
    return {
      key: `s${server.id}`,
      id: server.id,
      x: seat.x,
      y: seat.y,
      radius: seat.radius,
      look,
      was: look === 'PAUSED' ? server.state : null,
      shape,
      outline,
      path: shapePath(shape, seat.radius),
      glyph,
      isHollow: server.isUp && !isLooking && !server.isServing,
      crown: crownOf(server, at.committing),
      isFocused: at.focus?.server === server.id,
      isSelected: at.selected === server.id,
      brackets: bracketsPath(seat.radius + BRACKETS_OUTSIDE),
      lower: lowerText(server, tally, seat.radius, at.words),
      badge: { x: side * 1.1 * seat.radius, y: -0.3 * seat.radius },
      ballot: isVoting ? (ballotCastBy(server)?.leader ?? null) : null,
      disk: disk.length === 0 ? null : { troubles: disk, x: -side * 1.02 * seat.radius, y: 0 },
      tally,
      tallyRing: tally === null ? [] : tallyRingOf(tally, seat.radius),
      heardVotes: tally === null || !at.layers.has('epochs') ? [] : heardVotesOf(server, seat, seats),
    };
  });
}

/** Of a paused server: that of the state it was in. A circle is a voter: an observer that looks for a leader does not vote. */
function shapeOf({ state, isObserver }: ServerView, look: Look): Shape {
  const beneath = look === 'PAUSED' ? (state ?? 'PAUSED') : look;
  return looks[isObserver && beneath === 'LOOKING' ? 'OBSERVING' : beneath].shape;
}

/** A word that does not fit is left out: the server is hollow then, too. */
function lowerText(
  { isUp, isLeaving, phase }: ServerView,
  tally: Tally | null,
  radius: number,
  words: PictureWords,
): string {
  const name = isLeaving ? 'leaving' : phase;
  const isOnItsWay = isUp && name !== null && name !== 'election' && name !== 'broadcast';
  const text = isOnItsWay ? words.phases[name] : tally === null ? '' : `${tally.count}/${tally.needed}`;
  return radius >= 30 && widthOf(text) <= 1.5 * radius ? text : '';
}

function crownOf(server: ServerView, committing: readonly ProcessId[]): Crown | null {
  const standing = standingOf(server, committing);
  return standing === null ? null : crowns[standing];
}

const crowns: Readonly<Record<Standing, Crown>> = {
  elected: 'open',
  established: 'full',
  deserted: 'deserted',
};

function heardVotesOf({ id, vote, heard }: ServerView, seat: Seat, seats: Seats): readonly HeardVoteMark[] {
  return heard
    .filter(({ from }) => from !== id && seats.has(from))
    .map(({ from, vote: theirs }) => ({
      voter: from,
      digit: theirs.leader,
      agrees: theirs.leader === vote?.leader,
      ...towards({ x: 0, y: 0 }, directionFrom(seat, seatIn(seats, from)), seat.radius + 28),
    }));
}

const TALLY_OUTSIDE = 5;
const BRACKETS_OUTSIDE = 13;

function tallyRingOf({ count, needed }: Tally, radius: number): ServerMark['tallyRing'] {
  const gap = needed === 1 ? 0.001 : 0.025;
  return Array.from({ length: needed }, (_, k) => ({
    path: arcPath(radius + TALLY_OUTSIDE, k / needed + gap, (k + 1) / needed - gap),
    isFilled: k < count,
  }));
}
