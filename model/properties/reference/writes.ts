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
import {
  type Node,
  newNode,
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

export interface Executed {
  readonly state: State;
  readonly reply: Expected;
  readonly changes: readonly Change[];
}

const DONE: Expected = { error: 'OK', body: null };

export const refusal = (error: ErrorCode): Expected => ({ error, body: null });
export const success = (body: ReplyBody): Expected => ({ error: 'OK', body });

/** A write that fails, as a whole or in a part, changes nothing. */
export function execute(state: State, write: Write, session: string, stamp: Stamp): Executed {
  const execution = new Execution(state, session, stamp);
  const reply = execution.write(write);
  const { nodes, sessions, access, changes, hasFailed } = execution;
  return hasFailed ? { state, reply, changes: [] } : { state: { nodes, sessions, access }, reply, changes };
}

export const allowsAll = (acl: readonly RequestedAcl[] | null, perms: number): boolean =>
  acl?.some((one) => one.scheme === 'world' && one.id === 'anyone' && (one.perms & perms) === perms) === true;

const OPEN: readonly RequestedAcl[] = [{ perms: 31, scheme: 'world', id: 'anyone' }];

const isVersion = (actual: number, wanted: number): boolean => wanted === -1 || wanted === actual;

class Execution {
  nodes: State['nodes'];
  sessions: State['sessions'];
  access: State['access'];
  hasFailed = false;
  readonly changes: Change[] = [];
  private readonly session: string;
  private readonly stamp: Stamp;

  constructor({ nodes, sessions, access }: State, session: string, stamp: Stamp) {
    this.nodes = nodes;
    this.sessions = sessions;
    this.access = access;
    this.session = session;
    this.stamp = stamp;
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
    if (node !== undefined) return this.setData(path, node, data);
    const parent = parentOf(path);
    const above = this.nodes.get(parent) === undefined ? this.put(parent, null) : null;
    return above?.type === 'error' ? above : this.create({ type: 'create', path, data, acl: OPEN, flags: 0 });
  }

  private part(part: PartRequest): PartResult {
    if ('flags' in part) return this.create(part);
    const { path } = part;
    const node = this.nodes.get(path);
    if (node === undefined) return this.fail('NONODE');
    if (!isVersion(node.version, part.version)) return this.fail('BADVERSION');
    if (part.type === 'check') return { type: 'check' };
    if (part.type === 'delete') {
      if (node.children.names.size > 0) return this.fail('NOTEMPTY');
      this.remove(path, 'delete');
      return { type: 'delete' };
    }
    return this.setData(path, node, part.data);
  }

  /** Tuned: here and in `changeParent` a literal makes the copy. A spread is several times slower. */
  private setData(
    path: string,
    { created, version, aversion, session, children }: Node,
    data: string | null,
  ): PartResult {
    const changed = {
      data,
      created,
      modified: this.stamp,
      version: (version + 1) | 0,
      aversion,
      session,
      children,
    };
    this.nodes = this.nodes.replace(path, changed);
    this.changes.push({ type: 'NodeDataChanged', path });
    return { type: 'setData', stat: statOf(changed) };
  }

  private create({ type, path: prefix, data, acl, flags, counters }: CreateRequest): PartResult {
    const parent = this.nodes.get(parentOf(prefix));
    if (parent === undefined) return this.fail('NONODE');
    const isSequential = flags === 2 || flags === 3 || flags === 6;
    const path = isSequential ? prefix + String(parent.children.sequence).padStart(10, '0') : prefix;
    if (this.nodes.get(path) !== undefined) return this.fail('NODEEXISTS');
    if (parent.session !== null) return this.fail('NOCHILDRENFOREPHEMERALS');
    const node = newNode(data, this.stamp, flags === 1 || flags === 3 ? this.session : null, counters);
    this.nodes = this.nodes.replace(path, node);
    this.changeEphemerals(node, (paths) => paths.set(path, true));
    this.noteAcl(acl);
    this.changes.push({ type: 'NodeCreated', path });
    this.changeParent(path, 'create');
    return type === 'create' ? { type, path } : { type: 'create2', path, stat: statOf(node) };
  }

  private remove(path: string, cause: 'delete' | 'close'): void {
    this.changeEphemerals(this.nodes.get(path) as Node, (paths) => paths.delete(path));
    this.nodes = this.nodes.delete(path);
    this.changes.push({ type: 'NodeDeleted', path });
    this.changeParent(path, cause);
  }

  private setAcl({ path, acl, version }: Extract<Write, { readonly type: 'setACL' }>): Expected {
    const node = this.nodes.get(path);
    if (node === undefined) return replyOf(this.fail('NONODE'));
    if (!isVersion(node.aversion, version)) return replyOf(this.fail('BADVERSION'));
    const changed = { ...node, aversion: node.aversion + 1 };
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
    const { data, created, modified, version, aversion, session } = parent;
    this.nodes = this.nodes.replace(path, { data, created, modified, version, aversion, session, children });
    this.changes.push({ type: 'NodeChildrenChanged', path });
  }

  private changeEphemerals({ session }: Node, change: (paths: SharedMap<true>) => SharedMap<true>): void {
    if (session === null) return;
    const owner: Session | undefined = this.sessions.get(session);
    if (owner !== undefined)
      this.sessions = this.sessions.replace(session, { ...owner, ephemerals: change(owner.ephemerals) });
  }

  private noteAcl(acl: readonly RequestedAcl[] | null): void {
    if (this.access === 'restricted' || allowsAll(acl, 31)) return;
    this.access = allowsAll(acl, 1) ? 'readable' : 'restricted';
  }

  private fail(error: ErrorCode): PartResult {
    this.hasFailed = true;
    return { type: 'error', error };
  }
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
