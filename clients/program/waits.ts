/** What a program waits for, and whether it has stopped waiting at all. */
import type { Host } from '../host/host.ts';
import { Sleepers, type Turn } from './sleepers.ts';

/** Where in the program something was called, in a form that its runtime knows. */
export type Origin = unknown;

/** An `await` or a timer of a program. The runner ends one at a time, oldest first. */
interface Wait {
  readonly isDone: () => boolean;
  readonly resolve: () => void;
  readonly sinceUs: number;
  readonly origin: Origin;
  readonly turn: Turn;
}

/** So many requests in a row on a session that has ended are an endless loop. Each fails at once, so no time passes. */
const REFUSALS_MAX = 10_000;
/** So are this many waits that end in the instant in which they begin. */
const INSTANT_WAITS_MAX = 50_000;

export class Waits {
  /** Set when the program is in a loop in which no time passes. */
  loop: { readonly origin: Origin } | null = null;
  readonly sleepers = new Sleepers();
  private readonly host: Host;
  private readonly where: () => Origin;
  private readonly all: Wait[] = [];
  private timers = 0;
  private lastOrigin: Origin = null;
  private refusals = 0;
  private instantUs = 0;
  private instantWaits = 0;

  constructor(host: Host, where: () => Origin) {
    this.host = host;
    this.where = where;
  }

  get isEmpty(): boolean {
    return this.all.length + this.timers === 0;
  }

  /** Of the newest wait. */
  get origin(): Origin {
    return this.all.at(-1)?.origin ?? this.lastOrigin;
  }

  readonly isAnyDone = (): boolean => this.all.some(({ isDone }) => isDone());

  add(isDone: () => boolean, resolve: () => void): void {
    const { turn } = this.sleepers;
    this.all.push({ isDone, resolve, sinceUs: this.host.nowUs, origin: this.where(), turn });
  }

  /** Sets a timer in virtual time. @returns A function that cancels it. */
  after(ms: number, run: () => void): () => void {
    const [sinceUs, origin, turn] = [this.host.nowUs, this.where(), this.sleepers.turn];
    let isOver = false;
    const end = (): void => {
      if (!isOver) this.timers--;
      isOver = true;
      forget();
    };
    const resolve = (): void => {
      if (isOver) return;
      end();
      run();
    };
    const forget = this.sleepers.add(sinceUs + ms * 1_000, resolve);
    this.timers++;
    this.lastOrigin = origin;
    const cancel = this.host.after(ms, () =>
      this.all.push({ isDone: () => true, resolve, sinceUs, origin, turn }),
    );
    return () => {
      cancel();
      end();
    };
  }

  /** Ends the oldest wait that is done. */
  endOne(): void {
    const [wait] = this.all.splice(
      this.all.findIndex(({ isDone }) => isDone()),
      1,
    );
    if (wait === undefined) return;
    this.sleepers.beginTurn(wait.turn);
    const { nowUs } = this.host;
    if (nowUs > this.instantUs) [this.instantUs, this.instantWaits, this.refusals] = [nowUs, 0, 0];
    if (wait.sinceUs === nowUs && ++this.instantWaits > INSTANT_WAITS_MAX) this.loop = wait;
    else wait.resolve();
  }

  /** Notes a request that fails at once. @returns In an endless loop, a promise that never settles: the loop would catch an error. */
  refuse(): Promise<never> | null {
    if (this.sleepers.isOver) return new Promise(() => {});
    if (++this.refusals <= REFUSALS_MAX) return null;
    this.loop ??= { origin: this.where() };
    return new Promise(() => {});
  }
}
