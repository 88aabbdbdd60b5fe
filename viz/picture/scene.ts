/**
 * The picture as data: a pure function of the story's cast, the trace and the cursor. However one arrives at a cursor, playing, stepping
 * back or jumping, the marks are the same.
 */
import type { ProcessId } from '../../sim/index.ts';
import type { Selection } from '../app/address.ts';
import type { ClusterState } from '../trace/clusterState.ts';
import { timeAt } from '../trace/columns.ts';
import type { Cursor } from '../trace/pace.ts';
import { committingLeaders } from '../trace/leaders.ts';
import type { Replay } from '../trace/replay.ts';
import type { ClientMark } from './clientMarks.ts';
import { type Focus, focusOf } from './focus.ts';
import {
  type LearnerLinkMark,
  learnerLinkMarks,
  type FocusMark,
  focusMark,
  type LinkMark,
  linkMarks,
} from './linkMarks.ts';
import { type MessageMark, messageMarks } from './messageMarks.ts';
import { type Frame, frameOf, type Seats, seatsOf } from './ring.ts';
import { type ServerMark, serverMarks } from './serverMarks.ts';
import type * as code from './extras.ts';
import type { SideMark } from './sideMarks.ts';
import { type TimerMark, timerMarks } from './timerMarks.ts';
import type { WallMark } from './wallMarks.ts';

/** What changes with the row alone. Layers from the back to the front. */
export interface StillScene {
  readonly seats: Seats;
  /** Null: not loaded. */
  readonly extras: Extras | null;
  readonly frame: Frame;
  readonly sides: readonly SideMark[];
  readonly links: readonly LinkMark[];
  readonly wall: WallMark | null;
  readonly learnerLinks: readonly LearnerLinkMark[];
  readonly focus: FocusMark | null;
  readonly clients: readonly ClientMark[];
  readonly servers: readonly ServerMark[];
}

/** What changes with the time between two rows, too. */
export interface MovingScene {
  readonly timers: readonly TimerMark[];
  readonly messages: readonly MessageMark[];
}

export type Scene = StillScene & MovingScene;

/** What can be chosen about the picture. */
export interface SceneOptions {
  readonly selection: Selection;
  readonly hasFlight: boolean;
  readonly showsQuiet: boolean;
}

export const plain: SceneOptions = { selection: null, hasFlight: true, showsQuiet: false };

/** A run, ready to be drawn at any cursor. */
export interface Stage {
  readonly replay: Replay;
  /** While no link is cut. */
  readonly seats: Seats;
  readonly extras: Extras | null;
}

/** Finds and draws partitions and clients. */
type Extras = typeof code;

/** @param extras - Null: without it, cuts are drawn as single links, and clients not at all. */
export const stageOf = (replay: Replay, extras: Extras | null): Stage => ({
  replay,
  seats: new Map(seatsOf(replay.summary.cast).map((seat) => [seat.id, seat])),
  extras,
});

function partitionAt({ replay, seats, extras }: Stage, state: ClusterState) {
  if (state.network.cuts.length === 0 || extras === null) return null;
  return extras.partitionIn(state, replay.summary.cast.config, seats);
}

/** @param cursor - At a row whose window is here. */
export const sceneAt = (stage: Stage, cursor: Cursor, options: SceneOptions = plain): Scene => ({
  ...stillAt(stage, cursor.i, options),
  ...movingAt(stage, cursor, options),
});

export function stillAt(stage: Stage, i: number, { selection }: SceneOptions): StillScene {
  const { replay } = stage;
  const { store, summary } = replay;
  const { cast } = summary;
  const state: ClusterState = store.stateAfter(i);
  const focus = focusAt(replay, i);
  const selected: ProcessId | null = selection?.kind === 'process' ? selection.id : null;
  const found = partitionAt(stage, state);
  const seats = found?.seats ?? stage.seats;
  const sides = found?.sides ?? [];
  const members = sides.map((side) => side.members);
  return {
    seats,
    extras: stage.extras,
    // That of the whole ring: the picture keeps its size.
    frame: frameOf(stage.seats),
    sides,
    links: linkMarks(state, seats, members),
    wall: found?.wall ?? null,
    learnerLinks: learnerLinkMarks(state, seats),
    focus: focusMark(focus, seats),
    clients: stage.extras?.clientMarks(state, seats, { focus, selected }) ?? [],
    servers: serverMarks(state, cast.config, seats, {
      committing: committingLeaders(state, cast.config),
      focus,
      selected,
    }),
  };
}

export function movingAt(
  stage: Stage,
  { i, us }: Cursor,
  { selection, hasFlight, showsQuiet }: SceneOptions,
): MovingScene {
  const { replay } = stage;
  const state = replay.store.stateAfter(i);
  const seats = partitionAt(stage, state)?.seats ?? stage.seats;
  const selectedSend = selection?.kind === 'message' ? selection.send : null;
  const at = { i, us, focus: focusAt(replay, i) };
  return {
    timers: timerMarks(state.servers, seats, us),
    messages: messageMarks(state, (message) => replay.future(message), seats, at, {
      hasFlight,
      showsQuiet,
      selectedSend,
    }),
  };
}

function focusAt({ store, columns }: Replay, i: number): Focus | null {
  const row = store.row(i);
  return row === undefined ? null : focusOf(row, timeAt(columns, row.msg));
}
