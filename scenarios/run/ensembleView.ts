/** What an invariant sees of an ensemble at one moment, and what it has looked at. */
import { readTree, znodesOf } from '../../model/index.ts';
import type { Tree } from '../../model/server/database/tree.ts';
import { pathMistake } from '../../model/znodes/requests/path.ts';
import { wrongArgument } from '../text/mistakes/wrongArgument.ts';
import { type AnsweredWrite, treeHas } from './answeredWrites.ts';
import { refuseGuesses } from './misspeltFields.ts';
import { refusingAsync } from './refusingAsync.ts';
import { modeOf, serverAt, type ZabStates } from './serverFacts.ts';

export interface EnsembleView<Memory = Record<string, unknown>> {
  /** Virtual milliseconds since the run began. */
  readonly atMs: number;
  readonly servers: readonly ServerView[];
  /** The writes that clients were told have succeeded, in the order of their answers. */
  readonly answered: readonly AnsweredWrite[];
  /** Yours to change. Each run begins with a copy of the option `memory`, or with `{}`. */
  readonly memory: Memory;
}

/** What an invariant can ask a server. */
export type Question =
  | { readonly ask: 'mode' | 'epoch' | 'zxid' }
  | { readonly ask: 'read' | 'exists' | 'children'; readonly path: string }
  | { readonly ask: 'has'; readonly write: AnsweredWrite };

/** What one call of an invariant has looked at. */
export class Looks {
  /** In the order in which they were asked. */
  readonly questions: Question[] = [];
  /** The server that was asked last. */
  server = 0;
  hasSeenRunning = false;
  hasSeenAnswered = false;
  hasSeenMemory = false;
}

const MODE: Question = { ask: 'mode' };
const EPOCH: Question = { ask: 'epoch' };
const ZXID: Question = { ask: 'zxid' };

/** A server at one moment: it does not change when the run continues. One that is down has no data in memory. */
export class ServerView {
  readonly id: number;
  readonly #mode: ReturnType<typeof modeOf>;
  readonly #epoch: number;
  readonly #zxid: number;
  readonly #tree: Tree | null;
  readonly #looks: Looks;

  constructor(id: number, states: ZabStates, looks = new Looks()) {
    const server = serverAt(states, id);
    this.id = id;
    this.#mode = modeOf(server);
    // A server that starts has not read its disk yet.
    const epoch = server?.currentEpoch ?? 0;
    const stored = epoch === 0 ? states.diskOf(id).contents.cells['currentEpoch'] : null;
    this.#epoch = typeof stored === 'number' ? stored : epoch;
    this.#zxid = server?.database.lastProcessedZxid ?? 0;
    this.#tree = server?.database.tree ?? null;
    this.#looks = looks;
    for (const [name, field] of ownFields) Object.defineProperty(this, name, field);
  }

  /** `leader`, `follower`, `observer` or `standalone`, as `srvr` prints it; `looking` without a leader; or `down`. */
  get mode(): ReturnType<typeof modeOf> {
    this.#note(MODE);
    return this.#mode;
  }

  /** The epoch of the last leader that it has accepted. While it is down, the one on its disk. */
  get epoch(): number {
    this.#note(EPOCH);
    return this.#epoch;
  }

  /** The last transaction that it has applied: a higher number is later. 0 while it is down. */
  get zxid(): number {
    this.#note(ZXID);
    return this.#zxid;
  }

  /** @returns The data of a znode as this server has it; null if it does not exist, or has no data. */
  read(path: string): string | null {
    const tree = this.#treeFor('read', path);
    return tree === null ? null : readTree(tree, path);
  }

  exists(path: string): boolean {
    const tree = this.#treeFor('exists', path);
    return tree !== null && znodesOf(tree).nodes.get(path) !== undefined;
  }

  /** @returns The sorted names of the children of a znode; null if it does not exist. */
  children(path: string): readonly string[] | null {
    const tree = this.#treeFor('children', path);
    return (tree && znodesOf(tree).nodes.get(path)?.children.keys().toSorted()) ?? null;
  }

  /** @returns Whether it has applied a write of `answered`. A later one, answered or not, may have replaced the data. */
  has(write: AnsweredWrite): boolean {
    if (typeof (write as Partial<AnsweredWrite> | undefined)?.zxid !== 'number')
      throw wrongArgument('', 'has', 'answered[…]', write);
    this.#note({ ask: 'has', write });
    return this.#tree !== null && treeHas(this.#tree, write);
  }

  /** Whether an invariant could not tell the two apart. */
  static areSame(one: ServerView, other?: ServerView): boolean {
    return (
      other !== undefined &&
      one.#tree === other.#tree &&
      one.#mode === other.#mode &&
      one.#epoch === other.#epoch &&
      one.#zxid === other.#zxid
    );
  }

  #treeFor(ask: 'read' | 'exists' | 'children', path: string): Tree | null {
    if (typeof (path as unknown) !== 'string' || pathMistake(path) !== null)
      throw wrongArgument('', ask, "'/a' | '/a/b' | …", path);
    this.#note({ ask, path });
    return this.#tree;
  }

  #note(question: Question): void {
    const looks = this.#looks;
    looks.questions.push(question);
    looks.server = this.id;
    looks.hasSeenRunning ||= this.#tree !== null;
  }
}

const memberOf = (name: string): PropertyDescriptor =>
  Object.getOwnPropertyDescriptor(ServerView.prototype, name) ?? {};

/** `{ ...server }` and `JSON.stringify` see only the fields of the object itself. */
const ownFields = ['mode', 'epoch', 'zxid'].map(
  (name) => [name, { ...memberOf(name), enumerable: true }] as const,
);

// A method may be taken from its server, as in `({ read }) => read('/a')`.
for (const name of ['read', 'exists', 'children', 'has']) {
  const method = memberOf(name).value as (value: unknown) => unknown;
  Object.defineProperty(ServerView.prototype, name, {
    get(this: ServerView) {
      return method.bind(this);
    },
  });
}

export class WatchedEnsemble<Memory> implements EnsembleView<Memory> {
  readonly atMs: number;
  readonly servers: readonly ServerView[];
  #answered: readonly AnsweredWrite[] | undefined;
  readonly #known: Pick<EnsembleView<Memory>, 'answered' | 'memory'>;
  readonly #looks: Looks;

  /** @param ids - Of the servers. */
  constructor(
    states: ZabStates,
    ids: readonly number[],
    atUs: number,
    known: Pick<EnsembleView<Memory>, 'answered' | 'memory'>,
    looks: Looks,
  ) {
    this.atMs = atUs / 1_000;
    this.servers = refusingAsync(ids.map((id) => new ServerView(id, states, looks)));
    this.#known = { answered: known.answered, memory: known.memory };
    this.#looks = looks;
  }

  /** A function that only names it among its parameters has not looked at it. Each call gets its own list, which it may sort. */
  get answered(): readonly AnsweredWrite[] {
    const looks = this.#looks;
    this.#answered ??= new Proxy(refusingAsync(this.#known.answered.slice()), {
      get(writes, key) {
        looks.hasSeenAnswered = true;
        const value: unknown = Reflect.get(writes, key);
        // A method of the list itself is ten times as fast.
        return typeof value === 'function' && key !== 'constructor' ? (value.bind(writes) as unknown) : value;
      },
    });
    return this.#answered;
  }

  get memory(): Memory {
    this.#looks.hasSeenMemory = true;
    return this.#known.memory;
  }
}

refuseGuesses(
  ServerView.prototype,
  ['id', 'mode', 'epoch', 'zxid', 'read', 'exists', 'children', 'has'],
  ['role', 'state', 'status', 'isLeader', 'leader', 'running', 'up', 'down', 'data', 'log', 'lastZxid'],
);
refuseGuesses(
  WatchedEnsemble.prototype,
  ['atMs', 'servers', 'answered', 'memory'],
  ['leader', 'leaders', 'writes', 'time', 'now', 'clients'],
);
