/** All traffic: each message in flight, the timers, and the message of the current row. Loaded when it is switched on. */
import { timeAt } from '../trace/columns.ts';
import type { Cursor } from '../trace/pace.ts';
import type { Replay } from '../trace/replay.ts';
import { serviceIn } from '../trace/service.ts';
import type { PictureWords } from '../words/picture.ts';
import { attr, type Layer } from './attributes.ts';
import { type Focus, focusOf } from './focus.ts';
import { type FocusMark, focusMark } from './linkMarks.ts';
import { type MessageMark, messageMarks } from './messageMarks.ts';
import type { Picture } from './painter.ts';
import { paintMessages } from './paintMessages.ts';
import { seatsIn } from './partition.ts';
import { plain, type SceneOptions, type Stage, stillAt, type StillScene } from './scene.ts';
import { sessionMarks, type TimerMark, timerMarks } from './timerMarks.ts';

/** What changes with the time between two rows, too. */
export interface MovingScene {
  readonly focus: FocusMark | null;
  readonly timers: readonly TimerMark[];
  readonly messages: readonly MessageMark[];
}

export type Scene = StillScene & MovingScene;

/** @param cursor - At a row whose window is here. */
export const sceneAt = (stage: Stage, cursor: Cursor, options: SceneOptions = plain): Scene => ({
  ...stillAt(stage, cursor.i, options),
  ...movingAt(stage, cursor, options),
});

export function movingAt(
  { replay, layers, layout }: Stage,
  { i, us }: Cursor,
  { selection, hasFlight, showsQuiet }: SceneOptions,
): MovingScene {
  const state = replay.store.stateAfter(i);
  const seats = seatsIn(state, layout);
  const selectedSend = selection?.kind === 'message' ? selection.send : null;
  const at = { i, us, focus: focusAt(replay, i) };
  const timers = layers.has('votes') ? timerMarks(state.servers, seats, us) : [];
  return {
    timers: [...timers, ...(layers.has('sessions') ? sessionMarks(serviceIn(state), seats, us) : [])],
    focus: focusMark(at.focus, seats),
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

export function paintTraffic({ layers, drawTimers }: Picture, scene: MovingScene): void {
  paintFocus(layers.focus, scene);
  drawTimers(scene.timers);
  paintMessages(layers.tails, layers.messages, scene.messages);
}

/** Everything at once: for pictures that do not move. */
export function drawWhole(picture: Picture, scene: Scene, words: PictureWords): void {
  picture.draw(scene, words);
  paintTraffic(picture, scene);
}

function paintFocus(layer: Layer, { focus }: MovingScene): void {
  const parts =
    focus === null ? [] : [['focusLane', focus.path] as const, ['focusHead', focus.arrowHead] as const];
  const paths = layer
    .selectAll<SVGPathElement, (typeof parts)[number]>('path')
    .data(parts, ([name]) => name)
    .join('path');
  attr(paths, 'class', ([name]) => name);
  attr(paths, 'd', ([, path]) => path);
}
