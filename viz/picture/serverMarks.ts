/** How a server is drawn: state, crown, votes, epoch and zxid. */
import { type Phase, weightOf } from '../../model/index.ts';
import type { ProcessId } from '../../sim/index.ts';
import { type BesideServer, besideServer } from './besideServer.ts';
import type { ClusterState } from '../trace/clusterState.ts';
import type { Focus } from './focus.ts';
import { type Glyph, type Look, looks, type Outline, type Shape } from '../app/style/palette.ts';
import { directionFrom, type Point, type Seat, type Seats, seatIn, towards } from './ring.ts';
import { lookOf, type ServerView, type Standing, standingOf } from '../trace/serverView.ts';
import { arcPath, bracketsPath, shapePath } from './shapes.ts';
import { type QuorumConfig, type Tally, tallyOf } from '../trace/tally.ts';

export interface ServerMark extends Point, BesideServer {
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
  /** Where it is between its election and its service, or that it leaves its role. */
  readonly phase: Exclude<Phase, 'election' | 'broadcast'> | 'leaving' | null;
  /** What its vote weighs, where votes differ in weight. */
  readonly weight: number | null;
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
  },
): readonly ServerMark[] {
  const { quorum } = config;
  return servers.map((server) => {
    const seat = seatIn(seats, server.id);
    const look = lookOf(server);
    const { outline, glyph } = looks[look];
    const shape = shapeOf(server, look);
    const isLooking = server.state === 'LOOKING' && !server.isStandalone;
    const tally = isLooking ? tallyOf(server, config) : null;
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
      phase: phaseShown(server),
      weight: quorum.kind === 'hierarchical' && !server.isObserver ? weightOf(quorum, server.id) : null,
      ...besideServer(server, seat, isLooking),
      tally,
      tallyRing: tally === null ? [] : tallyRingOf(tally, seat.radius),
      heardVotes: tally === null ? [] : heardVotesOf(server, seat, seats),
    };
  });
}

/** Of a paused server: that of the state it was in. A circle is a voter: an observer that looks for a leader does not vote. */
function shapeOf({ state, isObserver }: ServerView, look: Look): Shape {
  const beneath = look === 'PAUSED' ? (state ?? 'PAUSED') : look;
  return looks[isObserver && beneath === 'LOOKING' ? 'OBSERVING' : beneath].shape;
}

function phaseShown({ isUp, isLeaving, phase }: ServerView): ServerMark['phase'] {
  if (!isUp) return null;
  if (isLeaving) return 'leaving';
  return phase === 'election' || phase === 'broadcast' ? null : phase;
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
      ...towards({ x: 0, y: 0 }, directionFrom(seat, seatIn(seats, from)), seat.radius + 26),
    }));
}

const TALLY_OUTSIDE = 5;
const BRACKETS_OUTSIDE = 20;

function tallyRingOf({ count, needed }: Tally, radius: number): ServerMark['tallyRing'] {
  const gap = needed === 1 ? 0.001 : 0.025;
  return Array.from({ length: needed }, (_, k) => ({
    path: arcPath(radius + TALLY_OUTSIDE, k / needed + gap, (k + 1) / needed - gap),
    isFilled: k < count,
  }));
}
