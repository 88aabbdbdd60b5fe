/**
 * The picture as data: a pure function of the run, the cursor, the layers and the room. However one arrives at a cursor, playing, stepping
 * back or jumping, the marks are the same.
 */
import type { ProcessId } from '../../sim/index.ts';
import type { Selection } from '../app/address.ts';
import { timeAt } from '../trace/columns.ts';
import { committingLeaders } from '../trace/leaders.ts';
import type { Cursor } from '../trace/pace.ts';
import type { Replay } from '../trace/replay.ts';
import { serviceIn } from '../trace/service.ts';
import { type ClientMark, clientMarks } from './clientMarks.ts';
import { type Focus, focusOf } from './focus.ts';
import {
  type FocusMark,
  focusMark,
  type LearnerLinkMark,
  learnerLinkMarks,
  type LinkMark,
  linkMarks,
} from './linkMarks.ts';
import { type MessageMark, messageMarks } from './messageMarks.ts';
import { partitionIn, seatsIn } from './partition.ts';
import { type PlateMark, plateMarks } from './plates.ts';
import { type Frame, type Layers, type Layout, layoutOf, type Seats, type Size } from './ring.ts';
import { type ServerMark, serverMarks } from './serverMarks.ts';
import type { SideMark } from './sideMarks.ts';
import { sessionMarks, type TimerMark, timerMarks } from './timerMarks.ts';
import type { WallMark } from './wallMarks.ts';
import type { PictureWords } from './words.ts';
import { type ZnodeMarks, znodeMarks } from './znodeMarks.ts';
import { type QuorumMark, quorumMarks } from './quorumMarks.ts';

/** What changes with the row alone. Layers from the back to the front. */
export interface StillScene {
  readonly seats: Seats;
  readonly frame: Frame;
  readonly sides: readonly SideMark[];
  readonly quorums: readonly QuorumMark[];
  readonly links: readonly LinkMark[];
  readonly wall: WallMark | null;
  readonly learnerLinks: readonly LearnerLinkMark[];
  readonly focus: FocusMark | null;
  readonly znodes: ZnodeMarks;
  readonly clients: readonly ClientMark[];
  readonly servers: readonly ServerMark[];
  readonly plates: readonly PlateMark[];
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
  readonly words: PictureWords;
  readonly layers: Layers;
  /** While no link is cut. */
  readonly layout: Layout;
}

/** For a picture that has no screen: in a file, or in a test. */
const USUAL_ROOM: Size = { width: 900, height: 560 };

export function stageOf(
  replay: Replay,
  words: PictureWords,
  layers: Layers = new Set(replay.summary.show.layers),
  room: Size = USUAL_ROOM,
): Stage {
  return { replay, words, layers, layout: layoutOf(replay.summary.cast, layers, room) };
}

/** @param cursor - At a row whose window is here. */
export const sceneAt = (stage: Stage, cursor: Cursor, options: SceneOptions = plain): Scene => ({
  ...stillAt(stage, cursor.i, options),
  ...movingAt(stage, cursor, options),
});

export function stillAt(
  { replay, words, layers, layout }: Stage,
  i: number,
  { selection }: SceneOptions,
): StillScene {
  const { store, summary } = replay;
  const { config } = summary.cast;
  const state = store.stateAfter(i);
  // The event at the cursor is a detail, like the names of messages.
  const focus = layers.has('epochs') ? focusAt(replay, i) : null;
  const selected: ProcessId | null = selection?.kind === 'process' ? selection.id : null;
  const found = partitionIn(state, config, layout);
  const seats = found?.seats ?? layout.seats;
  const sides = found?.sides ?? [];
  const service = layers.has('clients') ? serviceIn(state) : [];
  return {
    seats,
    frame: layout.frame,
    sides,
    // In a partition, each side has its own line and count.
    quorums: layers.has('members') && found === null ? quorumMarks(state.servers, config, seats, words) : [],
    links: linkMarks(
      state,
      seats,
      sides.map((side) => side.members),
    ),
    wall: found?.wall ?? null,
    learnerLinks: learnerLinkMarks(state, seats),
    focus: focusMark(focus, seats),
    znodes: znodeMarks(service, layers, layout),
    clients: clientMarks(service, state.network, seats, {
      focus,
      selected,
      layers,
      words,
      width: layout.clientWidth,
    }),
    servers: serverMarks(state, config, seats, {
      committing: committingLeaders(state, config),
      focus,
      selected,
      layers,
      words,
    }),
    plates: plateMarks({ state, proposals: summary.proposals, i, summary, layers, words }, layout, seats),
  };
}

export function movingAt(
  { replay, layers, layout }: Stage,
  { i, us }: Cursor,
  { selection, hasFlight, showsQuiet }: SceneOptions,
): MovingScene {
  const state = replay.store.stateAfter(i);
  const seats = seatsIn(state, layout);
  const selectedSend = selection?.kind === 'message' ? selection.send : null;
  const at = { i, us, focus: focusAt(replay, i) };
  const hasNames = layers.has('epochs');
  const timers = layers.has('votes') ? timerMarks(state.servers, seats, us) : [];
  return {
    timers: [
      ...timers.filter(({ name }) => hasNames || name === 'finalize'),
      ...(layers.has('sessions') ? sessionMarks(serviceIn(state), seats, us) : []),
    ],
    messages: messageMarks(state, (message) => replay.future(message), seats, at, {
      hasFlight,
      hasNames,
      showsQuiet,
      selectedSend,
    }),
  };
}

function focusAt({ store, columns }: Replay, i: number): Focus | null {
  const row = store.row(i);
  return row === undefined ? null : focusOf(row, timeAt(columns, row.msg));
}
