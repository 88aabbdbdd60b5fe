/** The reference server executes a write: its reply, the next state, and the events that watches can report. */
import { SharedMap } from '../../../sim/data/sharedMap.ts';
import type { ErrorCode } from '../../znodes/requests/errorCode.ts';
import type { PartResult, Reply, ReplyBody } from '../../znodes/requests/reply.ts';
import type {
  CreateRequest,
  PartRequest,
  RequestedAcl,
  WriteRequest,
} from '../../znodes/requests/request.ts';
import type { WatchEvent } from '../../znodes/watches/watches.ts';
import type { Acl, Lifetime } from '../../znodes/tree/znode.ts';
import { ADMIN, type Asker, CREATE, DELETE, listFor, permits, READ, WRITE } from './permissions.ts';
import { type Applied, exceedsQuota } from './quotas.ts';
import {
  type Node,
  newNode,
  OPEN,
  parentOf,
  SEQUENCE_MAX,
  type Session,
  type Stamp,
  type State,
  statOf,
} from './state.ts';

export type Write =
  | PartRequest
  | Extract<WriteRequest, { readonly type: 'setACL' | 'multi' | 'createSession' | 'closeSession' }>
  /** The `write` of stories: it sets a znode, or creates it and its missing parents. */
  | { readonly type: 'put'; readonly path: string; readonly data: string };

export type Expected = Omit<Reply, 'zxid'>;
export type Change = Omit<WatchEvent, 'zxid'>;

/** With the list that decides who may hear of it. */
export interface Effect extends Change {
  readonly acl: readonly Acl[];
  /** Of a container or a TTL znode that is created. */
  readonly lifetime?: Lifetime | undefined;
}

/** Whose permissions count. `leader`: none, for the write repeats what the leader has allowed. */
export type Author =
  | 'leader'
  | {
      readonly asker: Asker | null;
      /** Whether the leader has applied all earlier writes. Until then it may check against the list before a `setACL`. */
      readonly isSettled: boolean;
      readonly applied?: Applied;
    };

export interface Executed {
  readonly state: State;
  readonly reply: Expected;
  readonly changes: readonly Effect[];
  /** The outcome depends on an identity or a list that is not known. */
  readonly isUnsure: boolean;
}

const DONE: Expected = { error: 'OK', body: null };

export const refusal = (error: ErrorCode): Expected => ({ error, body: null });
export const success = (body: ReplyBody): Expected => ({ error: 'OK', body });

/** The version after which a znode's data or ACL is at version 0 again. 3.10.0 skips −1, which stands for any version. */
export type LastVersion = -1 | -2;

/** A write that fails, as a whole or in a part, changes nothing. */
export function execute(
  state: State,
  write: Write,
  session: string,
  stamp: Stamp,
  author: Author = 'leader',
  lastVersion: LastVersion = -1,
): Executed {
  const execution = new Execution(state, session, stamp, author, lastVersion);
  const reply = execution.write(write);
  const { nodes, sessions, isRestricted, changes, hasFailed, isUnsure } = execution;
  return hasFailed
    ? { state, reply, changes: [], isUnsure }
    : { state: { nodes, sessions, isRestricted }, reply, changes, isUnsure };
}

/** Five bytes of `ephemeralOwner` hold it. */
const TTL_MAX_MS = 1_099_511_627_775;

const isVersion = (actual: number, wanted: number): boolean => wanted === -1 || wanted === actual;

class Execution {
  nodes: State['nodes'];
  sessions: State['sessions'];
  isRestricted: boolean;
  hasFailed = false;
  isUnsure = false;
  readonly changes: Effect[] = [];
  private readonly author: Author;
  private readonly session: string;
  private readonly stamp: Stamp;
  private readonly lastVersion: LastVersion;

  constructor(
    { nodes, sessions, isRestricted }: State,
    session: string,
    stamp: Stamp,
    author: Author,
    lastVersion: LastVersion,
  ) {
    this.nodes = nodes;
    this.sessions = sessions;
    this.isRestricted = isRestricted;
    this.author = author;
    this.session = session;
    this.stamp = stamp;
    this.lastVersion = lastVersion;
  }

  write(write: Write): Expected {
    switch (write.type) {
      case 'createSession': {
        const opened = { timeoutMs: write.timeoutMs, ephemerals: SharedMap.empty<true>(), xid: 0 };
        this.sessions = this.sessions.replace(this.session, this.sessions.get(this.session) ?? opened);
        return DONE;
      }
      case 'closeSession':
        for (const path of this.sessions.get(this.session)?.ephemerals.keys() ?? [])
          this.remove(path, 'close');
        this.sessions = this.sessions.delete(this.session);
        return DONE;
      case 'setACL':
        return this.setAcl(write);
      case 'multi':
        return this.multi(write.parts);
      case 'put': {
        const result = this.put(write.path, write.data);
        return result.type === 'error' ? refusal(result.error) : DONE;
      }
      default:
        return replyOf(this.part(write));
    }
  }

  private multi(parts: readonly PartRequest[]): Expected {
    const results: PartResult[] = [];
    for (const [failed, part] of parts.entries()) {
      const result = this.part(part);
      results.push(result);
      if (result.type !== 'error') continue;
      const errorAt = (index: number): PartResult =>
        index === failed ? result : { type: 'error', error: index < failed ? 'OK' : 'RUNTIMEINCONSISTENCY' };
      return success({ type: 'results', results: parts.map((_, index) => errorAt(index)) });
    }
    return success({ type: 'results', results });
  }

  private put(path: string, data: string | null): PartResult {
    const node = this.nodes.get(path);
    if (node !== undefined)
      return this.may(WRITE, node) ? this.setData(path, node, data) : this.fail('NOAUTH');
    const parent = parentOf(path);
    const above = this.nodes.get(parent) === undefined ? this.put(parent, null) : null;
    return above?.type === 'error' ? above : this.create({ type: 'create', path, data, acl: OPEN, flags: 0 });
  }

  private part(part: PartRequest): PartResult {
    if ('flags' in part) return this.create(part);
    const { path } = part;
    const node = this.nodes.get(path);
    if (part.type === 'delete' && !this.mayDelete(path, node)) return this.fail('NOAUTH');
    if (node === undefined) return this.fail('NONODE');
    if (part.type !== 'delete' && !this.may(part.type === 'check' ? READ : WRITE, node))
      return this.fail('NOAUTH');
    const growth = part.type === 'setData' ? (part.data?.length ?? 0) - (node.data?.length ?? 0) : 0;
    if (this.exceedsQuota(path, 0, growth)) return this.fail('QUOTAEXCEEDED');
    if (!isVersion(node.version, part.version)) return this.fail('BADVERSION');
    if (part.type === 'check') return { type: 'check' };
    if (part.type === 'delete') {
      if (node.children.names.size > 0) return this.fail('NOTEMPTY');
      this.remove(path, 'delete');
      return { type: 'delete' };
    }
    return this.setData(path, node, part.data);
  }

  private versionAfter(version: number): number {
    return version === this.lastVersion ? 0 : (version + 1) | 0;
  }

  /** Tuned: here and in `changeParent` a literal makes the copy. A spread is several times slower. */
  private setData(
    path: string,
    { created, version, aversion, acl, session, children }: Node,
    data: string | null,
  ): PartResult {
    const changed = {
      data,
      created,
      modified: this.stamp,
      version: this.versionAfter(version),
      aversion,
      acl,
      session,
      children,
    };
    this.nodes = this.nodes.replace(path, changed);
    this.changes.push({ type: 'NodeDataChanged', path, acl });
    return { type: 'setData', stat: statOf(changed) };
  }

  private create(request: CreateRequest): PartResult {
    const { type, path: prefix, data, flags, counters } = request;
    if (request.type === 'createTTL' && (request.ttlMs < 1 || request.ttlMs > TTL_MAX_MS))
      return this.fail('BADARGUMENTS');
    const acl = this.listOf(request.acl);
    if (acl === 'invalid') return this.fail('INVALIDACL');
    const parent = this.nodes.get(parentOf(prefix));
    if (parent === undefined) return this.fail('NONODE');
    if (!this.may(CREATE, parent)) return this.fail('NOAUTH');
    const isSequential = flags === 2 || flags === 3 || flags === 6;
    const path = isSequential ? prefix + String(parent.children.sequence).padStart(10, '0') : prefix;
    if (this.nodes.get(path) !== undefined) return this.fail('NODEEXISTS');
    if (parent.session !== null) return this.fail('NOCHILDRENFOREPHEMERALS');
    if (this.exceedsQuota(path, 1, data?.length ?? 0)) return this.fail('QUOTAEXCEEDED');
    const node = newNode(data, acl, this.stamp, flags === 1 || flags === 3 ? this.session : null, counters);
    this.nodes = this.nodes.replace(path, node);
    this.changeEphemerals(node, (paths) => paths.set(path, true));
    this.noteAcl(acl);
    this.changes.push({ type: 'NodeCreated', path, acl, lifetime: lifetimeOf(request) });
    this.changeParent(path, 'create');
    return type === 'create' ? { type, path } : { type: 'create2', path, stat: statOf(node) };
  }

  private remove(path: string, cause: 'delete' | 'close'): void {
    const node = this.nodes.get(path) as Node;
    this.changeEphemerals(node, (paths) => paths.delete(path));
    this.nodes = this.nodes.delete(path);
    this.changes.push({ type: 'NodeDeleted', path, acl: node.acl });
    this.changeParent(path, cause);
  }

  private setAcl({ path, acl: asked, version }: Extract<Write, { readonly type: 'setACL' }>): Expected {
    const acl = this.listOf(asked);
    if (acl === 'invalid') return replyOf(this.fail('INVALIDACL'));
    const node = this.nodes.get(path);
    if (node === undefined) return replyOf(this.fail('NONODE'));
    if (!this.may(ADMIN, node)) return replyOf(this.fail('NOAUTH'));
    if (!isVersion(node.aversion, version)) return replyOf(this.fail('BADVERSION'));
    const changed = { ...node, acl, aversion: this.versionAfter(node.aversion) };
    this.nodes = this.nodes.replace(path, changed);
    this.noteAcl(acl);
    return success({ type: 'stat', stat: statOf(changed) });
  }

  private changeParent(child: string, cause: 'create' | 'delete' | 'close'): void {
    const path = parentOf(child);
    const name = child.slice(child.lastIndexOf('/') + 1);
    const parent = this.nodes.get(path) as Node;
    const { names, pzxid, cversion, sequence, hasLostEphemeral } = parent.children;
    const isUncounted = cause === 'create' && sequence === SEQUENCE_MAX;
    const children = {
      names: cause === 'create' ? names.replace(name, true) : names.delete(name),
      pzxid: isUncounted ? pzxid : this.stamp.zxid,
      cversion: (cversion + (isUncounted ? -1 : 1)) | 0,
      sequence: cause === 'create' && !isUncounted ? sequence + 1 : sequence,
      hasLostEphemeral: hasLostEphemeral || cause === 'close',
    };
    const { data, created, modified, version, aversion, acl, session } = parent;
    this.nodes = this.nodes.replace(path, {
      data,
      created,
      modified,
      version,
      aversion,
      acl,
      session,
      children,
    });
    this.changes.push({ type: 'NodeChildrenChanged', path, acl });
  }

  private changeEphemerals({ session }: Node, change: (paths: SharedMap<true>) => SharedMap<true>): void {
    if (session === null) return;
    const owner: Session | undefined = this.sessions.get(session);
    if (owner !== undefined)
      this.sessions = this.sessions.replace(session, { ...owner, ephemerals: change(owner.ephemerals) });
  }

  private may(permission: number, { acl, aversion }: Node): boolean {
    const { author } = this;
    if (author === 'leader') return true;
    const verdict = permits(acl, permission, author.asker);
    if (verdict === null || (aversion > 0 && !author.isSettled)) this.isUnsure = true;
    return verdict !== false;
  }

  private exceedsQuota(path: string, znodes: number, bytes: number): boolean {
    const { author } = this;
    if (author === 'leader' || author.applied === undefined) return false;
    return author.asker?.rules.enforcesQuotas === true && exceedsQuota(author.applied, path, znodes, bytes);
  }

  /** Before 3.6.0 a missing znode is reported first. */
  private mayDelete(path: string, node: Node | undefined): boolean {
    const { author } = this;
    const parent = this.nodes.get(parentOf(path));
    if (author === 'leader' || parent === undefined || this.may(DELETE, parent)) return true;
    return node === undefined && author.asker?.rules.deleteLooksFirst === true;
  }

  private listOf(asked: readonly RequestedAcl[] | null): readonly Acl[] | 'invalid' {
    const { author } = this;
    const list = author === 'leader' ? (asked as readonly Acl[]) : listFor(asked, author.asker);
    if (list === null) this.isUnsure = true;
    return list ?? OPEN;
  }

  private noteAcl(acl: readonly Acl[]): void {
    if (permits(acl, READ, null) === null) this.isRestricted = true;
  }

  private fail(error: ErrorCode): PartResult {
    this.hasFailed = true;
    return { type: 'error', error };
  }
}

function lifetimeOf(request: CreateRequest): Lifetime | undefined {
  if (request.type === 'createTTL') return { type: 'ttl', ttlMs: request.ttlMs };
  return request.type === 'createContainer' ? { type: 'container' } : undefined;
}

function replyOf(result: PartResult): Expected {
  switch (result.type) {
    case 'error':
      return refusal(result.error);
    case 'create':
      return success({ type: 'path', path: result.path });
    case 'create2':
      return success({ type: 'created', path: result.path, stat: result.stat });
    case 'setData':
      return success({ type: 'stat', stat: result.stat });
    default:
      return DONE;
  }
}
