/** One session of a program. Its methods are those of ZooKeeper's own client; each fails with a `KeeperError`, whose `code` says why. */
import type { Acl, PartRequest, Stat } from '../../model/index.ts';
import { textOf } from '../../model/znodes/wire/utf8.ts';
import type { AnnouncedState, Session, SessionEvent, SessionOptions } from '../session/session.ts';
import { type Creation, KeeperError, ZooKeeper } from '../session/zooKeeper.ts';
import type { ClientProcess } from './clientProcess.ts';
import { checkCall, type Data, dataOf, rawBytesOf } from './programArguments.ts';

/** Everyone may do everything, as `OPEN_ACL_UNSAFE` says. */
const OPEN_ACL = [{ perms: 31, scheme: 'world', id: 'anyone' }] as const;

export interface CreateOptions {
  readonly ephemeral?: boolean;
  readonly sequential?: boolean;
  /** Open to all by default. */
  readonly acl?: readonly Acl[];
}

type Asking = NonNullable<SessionOptions['onAsk']>;

export interface Transactions {
  changes: number;
  commits: number;
}

interface SessionSettings {
  readonly servers: readonly string[];
  readonly timeoutMs: number;
  readonly root: string;
  readonly rules: SessionOptions['rules'];
  readonly onState: (state: AnnouncedState) => void;
  readonly onRefuse: NonNullable<SessionOptions['onRefuse']>;
  /** Counts, for all clients of the program. */
  readonly transactions: Transactions;
  /** @param session - Its id. */
  readonly onAsk: (session: string, ...asked: Parameters<Asking>) => ReturnType<Asking>;
}

export class ProgramZooKeeper {
  private readonly owner: ClientProcess;
  private readonly inner: ZooKeeper;
  private readonly events: SessionEvent[] = [];
  private readonly transactions: Transactions;

  constructor(owner: ClientProcess, { onState, onAsk, transactions, ...settings }: SessionSettings) {
    this.transactions = transactions;
    this.owner = owner;
    const onEvent = (event: SessionEvent): void => {
      this.events.push(event);
      if (event.type === 'None') onState(event.state);
    };
    this.inner = new ZooKeeper(owner, {
      ...settings,
      onEvent,
      onAsk: (request) => onAsk(this.session, request),
    });
  }

  /** For requests that programs of users cannot make. */
  static sessionOf(zk: ProgramZooKeeper): Session {
    return zk.inner.session;
  }

  /** @returns Whether it has a session. */
  async begin(): Promise<boolean> {
    const { session } = this.inner;
    await this.owner.until(() => session.state !== 'CONNECTING');
    return session.state === 'CONNECTED';
  }

  /** `CONNECTING`, `CONNECTED`, `CLOSED` or `AUTH_FAILED`: what the client knows, which can be late. */
  get state(): string {
    return this.inner.session.state;
  }

  /** The id of the session, as `0x100000000000001`. */
  get session(): string {
    return this.inner.session.id;
  }

  /** @returns The path of the new znode, with its number if it is sequential. */
  async create(path: string, data: Data = '', options: CreateOptions = {}): Promise<string> {
    checkCall('create', arguments);
    const { acl = OPEN_ACL } = options;
    return await this.inner.create({
      path,
      data: dataOf('create', data),
      acl,
      mode: modeOf(options),
      ttlMs: 0,
    });
  }

  /** @param version - That the data must have; −1: any. */
  async delete(path: string, version = -1): Promise<void> {
    checkCall('delete', arguments);
    await this.inner.delete(path, version);
  }

  async getData(path: string, watch = false): Promise<{ readonly data: string | null; readonly stat: Stat }> {
    checkCall('getData', arguments);
    const { data, stat } = await this.inner.getData(path, watch);
    return { data: data === null ? null : textOf(data), stat };
  }

  async setData(path: string, data: Data, version = -1): Promise<Stat> {
    checkCall('setData', arguments);
    return await this.inner.setData(path, dataOf('setData', data), version);
  }

  /** @returns Null if there is no such znode. */
  async exists(path: string, watch = false): Promise<Stat | null> {
    checkCall('exists', arguments);
    return await this.inner.exists(path, watch);
  }

  /** @returns Their names, in the order of Java's hash set: a caller that needs an order must sort them. */
  async getChildren(path: string, watch = false): Promise<readonly string[]> {
    checkCall('getChildren', arguments);
    return (await this.inner.getUnsortedChildren(path, watch)).names;
  }

  /** A watch that stays: on this znode and its children, or with `recursive` on all below it. */
  async addWatch(path: string, options: { readonly recursive?: boolean } = {}): Promise<void> {
    checkCall('addWatch', arguments);
    await this.inner.addWatch(path, options.recursive === true ? 'recursive' : 'persistent');
  }

  async sync(path = '/'): Promise<void> {
    checkCall('sync', arguments);
    await this.inner.sync(path);
  }

  /** Several changes that happen together or not at all: `zk.transaction().check('/a', 3).create('/b').commit()`. */
  transaction(): Transaction {
    checkCall('transaction', arguments);
    return new Transaction((parts) => this.inner.multi(parts), this.transactions);
  }

  /**
   * Changes the members of the ensemble. It needs `addAuth('digest', 'super:test')`.
   *
   * @param change - Lines such as `server.4=localhost:2891:3891;2184`, and ids to remove; `version`: that the configuration must have.
   * @returns The new configuration, as `/zookeeper/config` has it.
   */
  async reconfig(change: {
    readonly add?: readonly string[];
    readonly remove?: readonly (number | string)[];
    readonly members?: readonly string[];
    readonly version?: number;
  }): Promise<{ readonly data: string; readonly stat: Stat }> {
    checkCall('reconfig', arguments);
    const [joining = null, leaving = null, members = null] = [change.add, change.remove, change.members].map(
      (items) => (items === undefined ? null : [items].flat().join(',')),
    );
    const { data, stat } = await this.inner.reconfigure({
      joining,
      leaving,
      members,
      from: change.version ?? -1,
    });
    return { data: textOf(data ?? ''), stat };
  }

  /** Who this client is, for znodes that not everyone may use. If the servers refuse it, the session ends. */
  async addAuth(scheme: string, auth: Data): Promise<void> {
    checkCall('addAuth', arguments);
    await this.inner.addAuth(scheme, rawBytesOf(auth));
  }

  /** Waits for the next event: of a watch, or of the session (`state` is Disconnected, SyncConnected, Expired or AuthFailed). */
  async nextEvent(): Promise<SessionEvent> {
    checkCall('nextEvent', arguments);
    await this.owner.until(() => this.events.length > 0 || !this.inner.session.isAlive);
    const event = this.events.shift();
    if (event === undefined) throw new KeeperError('SESSIONEXPIRED', null);
    return event;
  }

  async sleep(ms: number): Promise<void> {
    checkCall('sleep', arguments);
    await this.owner.sleep(ms);
  }

  async close(): Promise<void> {
    checkCall('close', arguments);
    await this.inner.session.close();
  }
}

/** Collects changes. Its methods return it, so that they can be chained. */
export class Transaction {
  private readonly send: ZooKeeper['multi'];
  private readonly parts: PartRequest[] = [];
  private readonly counts: Transactions;

  constructor(send: ZooKeeper['multi'], counts: Transactions) {
    this.counts = counts;
    this.send = send;
  }

  create(path: string, data: Data = '', options: CreateOptions = {}): this {
    checkCall('create', arguments);
    const { ephemeral = false, sequential = false, acl = OPEN_ACL } = options;
    const flags = (ephemeral ? 1 : 0) + (sequential ? 2 : 0);
    return this.add({ type: 'create', path, data: dataOf('create', data), acl, flags });
  }

  delete(path: string, version = -1): this {
    checkCall('delete', arguments);
    return this.add({ type: 'delete', path, version });
  }

  setData(path: string, data: Data, version = -1): this {
    checkCall('setData', arguments);
    return this.add({ type: 'setData', path, data: dataOf('setData', data), version });
  }

  /** The znode must exist, with this version of its data. */
  check(path: string, version = -1): this {
    checkCall('check', arguments);
    return this.add({ type: 'check', path, version });
  }

  /**
   * @returns For each change, the path of a new znode, the stat after new data, or null.
   * @throws KeeperError with the path of the change that failed; then nothing has been changed.
   */
  async commit(): Promise<readonly (string | Stat | null)[]> {
    checkCall('commit', arguments);
    this.counts.commits++;
    return await this.send(this.parts);
  }

  private add(part: PartRequest): this {
    this.counts.changes++;
    this.parts.push(part);
    return this;
  }
}

function modeOf({ ephemeral = false, sequential = false }: CreateOptions): Creation['mode'] {
  if (sequential) return ephemeral ? 'ephemeralSequential' : 'sequential';
  return ephemeral ? 'ephemeral' : 'persistent';
}
