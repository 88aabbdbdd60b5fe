/** The argument of a claim. It notes what the claim looks at, and computes nothing else. */
import type { WriteView } from '../answeredWrites.ts';
import type { ClaimView } from '../ensembleView.ts';
import { refuse, refusingOthers } from '../unknownFields.ts';
import { type Commit, type CommittedTransaction, committedView } from '../transactions.ts';
import type { Looks } from '../looks.ts';
import type { ServerView } from '../serverView.ts';
import type { SharedLog } from '../../../sim/data/sharedLog.ts';
import { clonableFault, type FaultView } from './faultViews.ts';
import { watchedMemory } from './memory.ts';

/** Replaced whenever anything in it changes. */
export interface State {
  readonly servers: readonly ServerView[];
  /** How many writes are answered. */
  readonly answered: number;
  readonly committed: SharedLog<Commit>;
  readonly faults: readonly FaultView[];
  readonly writable: boolean;
  /** How often a server has loaded or replaced its data. */
  readonly loads: number;
}

interface Source<Memory> {
  readonly state: State;
  readonly atUs: number;
  readonly memory: Memory;
  readonly looks: Looks;
  /** Grows while the run continues. */
  readonly writes: readonly WriteView[];
  readonly changed: () => WriteView[];
  /** Called when the claim looks at `changed`. */
  readonly onChanged: () => void;
}

class View<Memory> implements ClaimView<Memory> {
  readonly #source: Source<Memory>;
  #servers: readonly ServerView[] | undefined;
  #answered: readonly WriteView[] | undefined;
  #changed: readonly WriteView[] | undefined;

  constructor(source: Source<Memory>) {
    this.#source = source;
  }

  get atMs(): number {
    this.#source.looks.hasSeenTime = true;
    return this.#source.atUs / 1_000;
  }

  get servers(): readonly ServerView[] {
    return (this.#servers ??= this.#source.looks.listOf({ copy: () => [...this.#source.state.servers] }));
  }

  get answered(): readonly WriteView[] {
    const { looks, writes, state } = this.#source;
    return (this.#answered ??= looks.listOf({
      copy: () => writes.slice(0, state.answered),
      onLook: () => {
        looks.hasSeenAnswered = looks.answeredList = true;
      },
      shared: { items: writes, length: state.answered },
    }));
  }

  get changed(): readonly WriteView[] {
    const { looks, changed, onChanged } = this.#source;
    return (this.#changed ??= looks.listOf({
      copy: () => {
        const list = changed();
        looks.changes = list.length;
        return list;
      },
      onLook: () => {
        looks.hasSeenAnswered = true;
        onChanged();
      },
    }));
  }

  get committed(): readonly CommittedTransaction[] {
    const { looks, state } = this.#source;
    const at = (index: number) => committedView(state.committed.at(index) as Commit);
    return looks.transactionsOf(state.committed.length, at, () => {
      looks.hasSeenCommitted = looks.followed.committed = true;
    });
  }

  get faults(): readonly FaultView[] {
    const { looks, state } = this.#source;
    looks.others.faults = state.faults;
    return looks.listOf({
      copy: () => (looks.isPlain ? state.faults.map(clonableFault) : [...state.faults]),
    });
  }

  get writable(): boolean {
    const { looks, state } = this.#source;
    return (looks.others.writable = state.writable);
  }

  get memory(): Memory {
    this.#source.looks.hasSeenMemory = true;
    return watchedMemory(this.#source.memory, this.#source.looks);
  }
}

const FIELDS = ['atMs', 'servers', 'answered', 'changed', 'faults', 'writable', 'memory'];

/** `{ ...view }` sees only the fields of the object itself. */
const ownFields = Object.fromEntries(
  FIELDS.map((name) => [
    name,
    { ...Object.getOwnPropertyDescriptor(View.prototype, name), enumerable: true },
  ]),
);

const KNOWN = [...FIELDS, 'committed'];

Object.setPrototypeOf(View.prototype, refusingOthers(KNOWN));

/** To define those fields for each call would cost more than the call. */
const withFields: ProxyHandler<object> = {
  get(view, key): unknown {
    if (typeof key !== 'string' || key in view) return (view as Record<string | symbol, unknown>)[key];
    return refuse(key, KNOWN);
  },
  ownKeys: () => FIELDS,
  getOwnPropertyDescriptor: (_view, key) => (typeof key === 'string' ? ownFields[key] : undefined),
};

export function viewOf<Memory>(source: Source<Memory>): ClaimView<Memory> {
  const view = new View(source);
  return source.looks.isPlain
    ? Object.defineProperties(view, ownFields)
    : new Proxy<View<Memory>>(view, withFields);
}
