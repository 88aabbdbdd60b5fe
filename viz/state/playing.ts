/** Moves the cursor: from motion to motion, or with all traffic from row to row. */
import { effect, untracked } from '@preact/signals';
import { lastRowOfEvent } from '../trace/instants.ts';
import { paceOf } from '../trace/pace.ts';
import { cursorAtRow, type Replay } from '../trace/replay.ts';
import { Director } from './director.ts';
import { lessMotion } from './lessMotion.ts';
import type { Move } from './lab.ts';
import { Player } from './player.ts';
import type { Seeker } from './seeker.ts';
import type { LabState } from './state.ts';

export class Playing {
  readonly director: Director;
  private readonly player: Player;
  private readonly state: LabState;
  private readonly seeker: Seeker;
  /** The row of the reader's action whose outcome plays. */
  private actionRow = 0;

  constructor(state: LabState, seeker: Seeker) {
    this.state = state;
    this.seeker = seeker;
    this.director = new Director(state, (row) => seeker.goTo(row));
    this.player = new Player({
      show(to) {
        const run = state.replay.value;
        // If its window has not come, the cursor follows as soon as it has.
        if (run !== null && !seeker.show(run, to)) seeker.goTo(to.i);
      },
      stopped: () => {
        state.playing.value = null;
      },
      prefersLessMotion: () => lessMotion().matches,
    });
    // What played until now was another run: its times and rows are not those of the one that has come.
    effect(() => {
      if (state.replay.value !== null) untracked(() => this.stop());
    });
  }

  stop(): void {
    this.actionRow = 0;
    this.player.stop();
    this.director.stop();
  }

  /** With reduced motion the row is shown at once. */
  playUntil(row: number, pace: 'reading' | 'hurried'): void {
    if (lessMotion().matches) this.seeker.goTo(row);
    else if (this.state.layers.value.has('traffic')) this.move('play');
    else if (pace === 'reading') this.director.playUntil(row);
    else this.director.hurryTo(row);
    const run = this.state.replay.value;
    if (pace === 'hurried' && run !== null)
      this.actionRow = lastRowOfEvent(run.columns, Math.max(0, run.summary.interventions.at(-1) ?? 0));
  }

  /** Stops for an action by hand. If it comes while the one before it still plays, it comes after that one, and not instead of it. */
  catchUp(): void {
    const row = this.state.playing.value === null ? 0 : this.actionRow;
    this.director.finish();
    this.stop();
    if (this.state.cursor.value.i < row) this.seeker.goTo(row);
  }

  move(to: Move): void {
    const { replay, layers, playing, cursor, address, shown } = this.state;
    const run = replay.value;
    if (run === null) return;
    const { director } = this;
    const hasTraffic = layers.value.has('traffic');
    if (to === 'play') {
      if (playing.value === null) return this.play(run);
      return void (hasTraffic ? this.stop() : director.finish());
    }
    if (!hasTraffic && (to === 'stepForward' || to === 'nextKey')) return director.next();
    if (!hasTraffic && (to === 'stepBack' || to === 'previousKey')) return director.back();
    this.stop();
    const { selection } = address.value;
    const server = selection?.kind === 'process' ? selection.id : (shown.value?.row.node ?? 0);
    this.seeker.goTo(Math.max(this.state.firstRow.value, placeOf(run, to, cursor.value.i, server)));
  }

  /** From the end, it begins at the beginning. */
  private play(run: Replay): void {
    const { cursor, playing, address, layers, staging } = this.state;
    this.stop();
    const end = (layers.value.has('traffic') ? undefined : this.state.steps.value.at(-1)) ?? run.lastRow;
    const isOver = cursor.value.i >= end && staging.value === null;
    if (isOver) this.seeker.goTo(this.state.firstRow.value);
    if (isOver && !run.store.has(this.state.firstRow.value)) return;
    if (!layers.value.has('traffic')) return this.director.playUntil();
    const stepFrom = (i: number) => cursorAtRow(run, run.steps.next(i, 'detail'));
    this.player.speed = address.value.speed;
    const pace = layers.value.has('live') ? paceOf(run.columns, 'even') : run.pace;
    this.player.play({ pace, stepFrom }, cursor.value);
    playing.value = 'forwards';
  }
}

/** @param server - The one whose rows are followed. */
function placeOf({ steps, lastRow }: Replay, to: Exclude<Move, 'play'>, i: number, server: number): number {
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
    case 'previousOfServer':
      return steps.previousOf(server, i);
    case 'nextOfServer':
      return steps.nextOf(server, i);
    case 'alongMessage':
      return steps.alongMessage(i);
  }
}
