/** Moves the cursor: by steps, and during playback. */
import { effect, type ReadonlySignal, type Signal } from '@preact/signals';
import type { ProcessId } from '../../sim/index.ts';
import type { Cursor } from '../trace/pace.ts';
import { chiefMoments, shortPaceOf } from '../trace/shortPace.ts';
import { type Leg, timedPace } from '../trace/timedPace.ts';
import { cursorAtRow, type Replay } from '../trace/replay.ts';
import type { Speed } from './address.ts';
import type { Act, Direction, Move } from './lab.ts';
import { Player, type PlayedRun } from './player.ts';

/** What this needs of the lab. */
interface Stage {
  readonly replay: ReadonlySignal<Replay | null>;
  readonly cursor: ReadonlySignal<Cursor>;
  readonly playing: Signal<Direction | null>;
  readonly speed: () => Speed;
  /** Whose rows are followed. */
  readonly server: () => ProcessId;
  readonly goTo: (row: number) => void;
  /** @returns False where the window of that row has not come yet. */
  readonly show: (run: Replay, to: Cursor) => boolean;
}

export const lessMotion = (): MediaQueryList => matchMedia('(prefers-reduced-motion: reduce)');

export function playerOn(stage: Stage): { readonly player: Player } & Pick<Act, 'move' | 'playLegs'> {
  const player = new Player({
    show(to) {
      const run = stage.replay.value;
      // If its window has not come, the cursor follows as soon as it has.
      if (run !== null && !stage.show(run, to)) stage.goTo(to.i);
    },
    stopped: () => {
      stage.playing.value = null;
    },
    prefersLessMotion: () => lessMotion().matches,
  });
  // What played until now was another run: its times and rows are not those of the one that has come.
  effect(() => {
    if (stage.replay.value !== null) player.stop();
  });
  return { player, move: (to) => move(stage, player, to), playLegs: (legs) => playLegs(stage, player, legs) };
}

function playLegs(stage: Stage, player: Player, legs: readonly Leg[]): void {
  const [run, last] = [stage.replay.value, legs.at(-1)];
  if (run === null || last === undefined) return;
  player.stop();
  if (lessMotion().matches) return stage.goTo(last.row);
  const from = stage.cursor.value;
  player.speed = 1;
  player.play({ pace: timedPace(run, from, legs), stepFrom: () => from }, from, 'forwards');
  stage.playing.value = player.direction;
}

function move(stage: Stage, player: Player, to: Move): void {
  const run = stage.replay.value;
  if (run === null) return;
  if (to === 'play' || to === 'playBackwards') {
    const way = to === 'play' ? 'forwards' : 'backwards';
    const stops = to === 'play' ? player.direction !== null : player.direction === way;
    return stops ? player.stop() : play(stage, player, run, way);
  }
  player.stop();
  stage.goTo(placeOf(run, to, stage.cursor.value.i, stage.server()));
}

/** Forwards from the end begins at the beginning. */
function play(stage: Stage, player: Player, run: Replay, direction: Direction): void {
  const { cursor, playing, speed, goTo } = stage;
  const isOver = direction === 'forwards' && cursor.value.i >= run.lastRow;
  if (isOver && !run.store.has(0)) return goTo(0);
  const chosen = speed();
  const isShort = chosen === 'moments';
  const weight = isShort ? 'key' : 'detail';
  const played: PlayedRun = {
    pace: isShort ? shortPaceOf(run) : run.pace,
    stepFrom: (i, way) =>
      cursorAtRow(run, way === 'forwards' ? run.steps.next(i, weight) : run.steps.previous(i, weight)),
  };
  player.speed = isShort ? 1 : chosen;
  player.play(played, isOver ? cursorAtRow(run, 0) : cursor.value, direction);
  playing.value = player.direction;
}

/** @param server - The one whose rows are followed. */
function placeOf(
  run: Replay,
  to: Exclude<Move, 'play' | 'playBackwards'>,
  i: number,
  server: number,
): number {
  const { steps, lastRow } = run;
  switch (to) {
    case 'toStart':
      return 0;
    case 'toEnd':
      return lastRow;
    case 'stepBack':
      return steps.previous(i, 'detail');
    case 'stepForward':
      return steps.next(i, 'detail');
    case 'previousKey':
      return steps.previous(i, 'key');
    case 'nextKey':
      return steps.next(i, 'key');
    case 'previousChief':
      return chiefMoments(run).findLast((row) => row < i) ?? 0;
    case 'nextChief':
      return chiefMoments(run).find((row) => row > i) ?? lastRow;
    case 'previousOfServer':
      return steps.previousOf(server, i);
    case 'nextOfServer':
      return steps.nextOf(server, i);
    case 'alongMessage':
      return steps.alongMessage(i);
  }
}
