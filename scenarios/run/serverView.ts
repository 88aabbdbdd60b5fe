/** A server, as a claim sees it. */
import {
  containsQuorum,
  dataOf,
  type LogRecord,
  znodeAt,
  type ZnodeHolder,
  znodesOf,
} from '../../model/index.ts';
import type { Tree } from '../../model/server/database/tree.ts';
import { pathMistake } from '../../model/znodes/requests/path.ts';
import { wrongArgument } from '../text/mistakes/wrongArgument.ts';
import { type AnsweredWrite, changes, type Client, placeIn, treeHas } from './answeredWrites.ts';
import { guardedList, refusingOthers } from './unknownFields.ts';
import { modeOf, serverAt, type ZabStates } from './serverFacts.ts';
import { FIELDS, Looks, type OfPath, type Question, type Write } from './looks.ts';
import {
  type Details,
  detailsOf,
  differIn,
  differInRoles,
  type Followed,
  followsTrees,
  type Quorum,
} from './serverDetails.ts';
import { isRecord, type LoggedTransaction, loggedView, recordBehind } from './transactions.ts';

const MODE: Question = { ask: 'mode' };
const EPOCH: Question = { ask: 'epoch' };
const ZXID: Question = { ask: 'zxid' };

export interface ViewSetting {
  readonly looks: Looks;
  readonly ownerOf: (session: string) => Client;
  /** Of a server that has never run. */
  readonly voters: () => Quorum;
}

const unwatched = (): ViewSetting => ({
  looks: new Looks(),
  ownerOf: (session) => session,
  voters: () => ({ kind: 'majority', voters: [] }),
});

/** Whom a server proposes or has accepted as its leader. */
export interface VoteView {
  readonly leader: number;
  /** The epoch and the last zxid of that candidate. */
  readonly epoch: number;
  readonly zxid: number;
  /** The round of the election. */
  readonly round: number;
}

const VOTE = Object.create(refusingOthers(['leader', 'epoch', 'zxid', 'round'])) as object;

/** A server at one moment: it does not change when the run continues. One that is down has no data in memory. */
export class ServerView {
  readonly id: number;
  readonly #mode: ReturnType<typeof modeOf>;
  readonly #epoch: number;
  readonly #zxid: number;
  readonly #tree: Tree | null;
  readonly #holder: ZnodeHolder | null;
  readonly #details: Details;
  readonly #looks: Looks;
  readonly #setting: ViewSetting;

  /** @param before - The last view of the same server. */
  constructor(id: number, states: ZabStates, setting = unwatched(), before?: ServerView) {
    const server = serverAt(states, id);
    this.id = id;
    this.#mode = modeOf(server);
    this.#epoch = epochAt(states, id);
    this.#zxid = server?.database.lastProcessedZxid ?? 0;
    this.#tree = server?.database.tree ?? null;
    this.#holder = server && {
      database: { tree: server.database.tree },
      config: server.config,
      release: server.release,
      reconfig: server.reconfig,
    };
    this.#details = detailsOf(states, id, before === undefined ? {} : before.#details);
    this.#looks = setting.looks;
    this.#setting = setting;
    for (const [name, field] of ownFields) Object.defineProperty(this, name, field);
  }

  /** `leader`, `follower`, `observer` or `standalone` while it serves; `looking` without a leader; or `down`. */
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

  /** The highest epoch that it has promised to follow. While it is down, the one on its disk. */
  get acceptedEpoch(): number {
    return this.#electionFor({ ask: 'acceptedEpoch' }).acceptedEpoch;
  }

  /** Null while it is down or between a role and the next election, and for an observer or a standalone server. */
  get vote(): VoteView | null {
    const { vote, round } = this.#electionFor({ ask: 'vote' });
    const view = vote && {
      __proto__: VOTE,
      leader: vote.leader,
      epoch: vote.peerEpoch,
      zxid: vote.zxid,
      round,
    };
    return view;
  }

  /** Whom it follows, from the end of its election on; a leader has its own id. Null during an election, and while it is down. */
  get leader(): number | null {
    return this.#electionFor({ ask: 'leader' }).leader;
  }

  /** The ids of the voters in its own list, ascending. While it is down, those that it had last. */
  get voters(): readonly number[] {
    return this.#listOf(this.#quorumFor({ ask: 'voters' }).voters.toSorted((a, b) => a - b));
  }

  /** Its transactions in order, committed or not, with those that are only in its newest snapshot. Also while it is down. */
  get log(): readonly LoggedTransaction[] {
    this.#note({ ask: 'log' }, 'log');
    const { written, durable } = this.#details;
    return this.#looks.transactionsOf(written.history.length, (index) => {
      const record = written.history.at(index) as LogRecord;
      return loggedView(record, isRecord(durable.history.find(record.zxid), record));
    });
  }

  /** @returns Whether these servers or ids are a quorum by its own list, with its weights and groups. */
  isQuorum(servers: Iterable<number | ServerView>): boolean {
    const distinct: number[] = [];
    for (const one of Symbol.iterator in Object(servers) ? servers : [Number.NaN]) {
      const id = typeof one === 'object' ? one.id : one;
      if (!Number.isInteger(id)) throw wrongArgument('', 'isQuorum', '[1, 2] | servers.filter(…)', servers);
      if (!distinct.includes(id)) distinct.push(id);
    }
    return containsQuorum(this.#quorumFor({ ask: 'isQuorum', ids: distinct }), distinct);
  }

  /** @returns Whether a write or a transaction would survive a power failure now, in its log or in a snapshot. Also while it is down. */
  hasOnDisk(write: Write): boolean {
    this.#noteWrite('hasOnDisk', write);
    const { written, durable } = this.#details;
    // A truncation that is not synced yet may reach the disk before its power fails.
    return isOf(durable.history.find(write.zxid), write) && isOf(written.history.find(write.zxid), write);
  }

  /** @returns The data of a znode as this server has it; null if it does not exist, or has no data. */
  read(path: string): string | null {
    return dataOf(this.#znodeFor('read', path));
  }

  exists(path: string): boolean {
    return this.#znodeFor('exists', path) !== undefined;
  }

  /** @returns The sorted names of the children of a znode; null if it does not exist. */
  children(path: string): readonly string[] | null {
    const node = this.#znodeFor('children', path);
    return node ? this.#listOf(node.children.keys().toSorted()) : null;
  }

  /** @returns How often the data of a znode has been set; null if it does not exist. */
  version(path: string): number | null {
    return this.#znodeFor('version', path)?.version ?? null;
  }

  /** @returns The client whose session owns an ephemeral znode; null if there is no such znode, or it is not ephemeral. */
  owner(path: string): Client | null {
    const lifetime = this.#znodeFor('owner', path)?.lifetime;
    return lifetime?.type === 'ephemeral' ? this.#setting.ownerOf(lifetime.session) : null;
  }

  /** @returns Whether it has applied a write or a transaction. A later one, answered or not, may have replaced the data. */
  has(write: Write): boolean {
    this.#noteWrite('has', write);
    const tree = this.#tree;
    if (tree === null) return false;
    if (isWrite(write)) return treeHas(tree, write);
    return isOf(tree.history.at(placeIn(tree.history, write.zxid)), write);
  }

  /** @internal */
  static bound(view: ServerView, name: string, method: (value: unknown) => unknown): unknown {
    const { methods } = view.#looks;
    if (!methods.has(name)) methods.set(name, 'read');
    return (value: unknown) => {
      methods.set(name, 'called');
      return method.call(view, value);
    };
  }

  /** As `exists`, but it does not count as a look of the claim. @internal */
  static hasZnode(view: ServerView, path: string): boolean {
    return view.#tree !== null && znodesOf(view.#tree).nodes.get(path) !== undefined;
  }

  /** Whether the server is still as this view shows it. @param readsDisk - Also if it is down. @internal */
  static shows(view: ServerView, states: ZabStates, readsDisk: boolean): boolean {
    const server = serverAt(states, view.id);
    if (server === null)
      return view.#tree === null && (!readsDisk || view.#epoch === epochAt(states, view.id));
    const { tree, lastProcessedZxid } = server.database;
    return (
      view.#tree === tree &&
      view.#holder?.config === server.config &&
      view.#zxid === lastProcessedZxid &&
      view.#mode === modeOf(server) &&
      view.#epoch === epochAt(states, view.id)
    );
  }

  /** Whether its details are, too; with `followed`, only those. @internal */
  static showsDetails(view: ServerView, states: ZabStates, followed?: Followed): boolean {
    const now = detailsOf(states, view.id, view.#details);
    return now === view.#details || (followed !== undefined && !differIn(followed, view.#details, now));
  }

  /** @returns The ranges of zxids that the server has applied or stored in between; null if it may have lost any. @internal */
  static progress(from: ServerView | undefined, to: ServerView, followed: Followed) {
    if (from === undefined || differInRoles(followed, from.#details, to.#details)) return null;
    const ranges: (readonly [number, number])[] = [];
    if (followsTrees(followed)) {
      if (from.#mode !== to.#mode || from.#epoch !== to.#epoch || from.#zxid > to.#zxid) return null;
      if (from.#zxid < to.#zxid) ranges.push([from.#zxid, to.#zxid]);
    }
    if (!followed.log && !followed.disk) return ranges;
    for (const part of PARTS) {
      const [old, now] = [from.#details[part], to.#details[part]];
      if (old === now) continue;
      if (!now.history.beginsWith(old.history)) return null;
      ranges.push([old.history.lastZxid, now.history.lastZxid]);
    }
    return ranges;
  }

  #listOf<Item>(items: readonly Item[]): readonly Item[] {
    return this.#looks.isPlain ? items : guardedList(items);
  }

  #electionFor(question: Question): Details['election'] {
    this.#note(question, 'election');
    return this.#details.election;
  }

  #quorumFor(question: Question): Quorum {
    this.#note(question, 'voters');
    return this.#details.election.quorum ?? this.#setting.voters();
  }

  #noteWrite(ask: 'has' | 'hasOnDisk', write: Write): void {
    if (typeof (write as Partial<Write> | undefined)?.zxid !== 'number')
      throw wrongArgument('', ask, 'answered[…]', write);
    this.#note({ ask, write }, ask === 'has' ? 'tree' : 'disk');
  }

  #znodeFor(ask: OfPath, path: string): ReturnType<typeof znodeAt> {
    if (typeof (path as unknown) !== 'string' || pathMistake(path) !== null)
      throw wrongArgument('', ask, "'/a' | '/a/b' | …", path);
    this.#note({ ask, path });
    return this.#holder === null ? undefined : znodeAt(this.#holder, path);
  }

  #note(question: Question, part: keyof Followed = 'tree'): void {
    const looks = this.#looks;
    looks.followed[part] = true;
    looks.questions.push(question);
    looks.server = this.id;
    looks.hasSeenRunning ||= this.#tree !== null;
  }
}

const PARTS = ['written', 'durable'] as const;

/** A claim may have copied it. */
const isWrite = (write: Write): write is AnsweredWrite => 'ephemeral' in write;

/** A bug, or a standalone server that has lost a transaction, can give its zxid to another one. */
function isOf(record: LogRecord | undefined, write: Write): boolean {
  if (record?.zxid !== write.zxid) return false;
  if (isWrite(write)) return changes(record, write.path);
  const own = recordBehind(write) ?? ('record' in write ? (write.record as LogRecord) : record);
  return isRecord(record, own);
}

/** A server that starts has not read its disk yet. */
function epochAt(states: ZabStates, id: number): number {
  const epoch = serverAt(states, id)?.currentEpoch ?? 0;
  const stored = epoch === 0 ? states.diskOf(id).contents.cells['currentEpoch'] : null;
  return typeof stored === 'number' ? stored : epoch;
}

const memberOf = (name: string): PropertyDescriptor =>
  Object.getOwnPropertyDescriptor(ServerView.prototype, name) ?? {};

/** `{ ...server }` and `JSON.stringify` see only the fields of the object itself. */
const ownFields = ['mode', 'epoch', 'zxid'].map(
  (name) => [name, { ...memberOf(name), enumerable: true }] as const,
);

const METHODS = ['read', 'exists', 'children', 'version', 'owner', 'has', 'hasOnDisk', 'isQuorum'];

// A method may be taken from its server, as in `({ read }) => read('/a')`.
for (const name of METHODS) {
  const method = memberOf(name).value as (value: unknown) => unknown;
  Object.defineProperty(ServerView.prototype, name, {
    get(this: ServerView) {
      return ServerView.bound(this, name, method);
    },
  });
}

const SERVER_FIELDS = ['id', ...FIELDS, ...METHODS];
Object.setPrototypeOf(ServerView.prototype, refusingOthers(SERVER_FIELDS));
