/**
 * The tasks of a program that wait for time to pass. One that sleeps when the program returns may be a forgotten `await`, the loser of a
 * race, or a loop in the background. Only what it does next tells them apart, so it is woken after the run has ended.
 */

/** What a program does between the end of one wait and the end of the next. */
export interface Turn {
  /** The one in which that wait began. */
  readonly parent: Turn | null;
  readonly requests: string[];
  /** The program has called `Promise.race` or `Promise.any` in it. */
  hasRace?: boolean;
}

interface Sleeper {
  readonly dueUs: number;
  readonly turn: Turn;
  readonly wake: () => void;
}

/** What a task would have done after its program had returned. */
export type Undone = { readonly request: string } | { readonly error: unknown };

/** Of sleeps that begin after the end. A loop that only sleeps has no last one. */
const LATER_WAKES_MAX = 200;

/** A loop may number its znodes. */
const withoutNumbers = (request: string): string => request.replaceAll(/\d+/g, '');

export class Sleepers {
  turn: Turn = { parent: null, requests: [] };
  /** The run has ended: requests are only noted. */
  isOver = false;
  /** The program has called `assert.rejects`, so it may be a test of a refusal. */
  expectsRefusal = false;
  private readonly turns = new WeakMap<object, Turn>();
  private readonly all = new Set<Sleeper>();
  private error: Undone | null = null;

  /** @returns A function that forgets it. */
  add(dueUs: number, wake: () => void): () => void {
    const sleeper = { dueUs, turn: this.turn, wake };
    this.all.add(sleeper);
    return () => void this.all.delete(sleeper);
  }

  /** @param parent - The turn in which the wait began that ends now. */
  beginTurn(parent: Turn): void {
    this.turn = { parent, requests: [] };
  }

  noteRequest(name: string, request?: object): void {
    this.turn.requests.push(name);
    if (request !== undefined) this.turns.set(request, this.turn);
  }

  noteIntention(what: 'race' | 'refusal'): void {
    if (what === 'race') this.turn.hasRace = true;
    else this.expectsRefusal = true;
  }

  /** Call it in the turn in which the program has returned. @returns Whether the request is of a task that has lost a race. */
  hasLostRace(request: object): boolean {
    const awaited = new Set(lineOf(this.turn));
    const own = this.turns.get(request);
    const parting = own && [...lineOf(own)].find((turn) => awaited.has(turn));
    return parting?.hasRace === true && parting !== this.turn;
  }

  /** An error that the program has not caught. */
  noteError(error: unknown): void {
    if (this.isOver) this.error ??= { error };
  }

  /**
   * Wakes each, in the order of their times. Call it in the turn in which the program has returned.
   *
   * @param untilUs - Those that sleep longer would never wake.
   * @returns The first error, or the first request that its task has not made before; null if there is none.
   */
  async wakeAll(untilUs: number, idle: () => Promise<void>): Promise<Undone | null> {
    this.isOver = true;
    if (this.all.size === 0) return null;
    const awaited = new Set(lineOf(this.turn));
    const first = [...this.all].sort((a, b) => a.dueUs - b.dueUs);
    for (let wakes = 0; wakes < first.length + LATER_WAKES_MAX; wakes++) {
      const [oldest] = this.all;
      const sleeper = first[wakes] ?? oldest;
      if (sleeper === undefined) break;
      if (!this.all.delete(sleeper) || sleeper.dueUs > untilUs) continue;
      this.beginTurn(sleeper.turn);
      sleeper.wake();
      await idle();
      const request = this.turn.requests.find((one) => !hasMade(one, sleeper.turn, awaited));
      if (request !== undefined) return { request };
      if (this.error !== null) return this.error;
    }
    return null;
  }
}

function* lineOf(last: Turn): Generator<Turn> {
  for (let turn: Turn | null = last; turn !== null; turn = turn.parent) yield turn;
}

/** @param awaited - The turns that led to the return. A task began in one of them, and made its first request there. */
function hasMade(request: string, last: Turn, awaited: ReadonlySet<Turn>): boolean {
  if (awaited.has(last)) return false;
  const wanted = withoutNumbers(request);
  for (const turn of lineOf(last)) {
    if (turn.requests.some((one) => withoutNumbers(one) === wanted)) return true;
    if (awaited.has(turn)) break;
  }
  return false;
}
