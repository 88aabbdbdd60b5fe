/**
 * Finds stale reads: a client reads what another has changed, although that change was answered before the read was asked. ZooKeeper
 * allows this, so it is no property. A write that was answered later is concurrent, and does not count.
 */
import type { Reply, Zxid } from '../../model/index.ts';
import { CONFIG_PATH } from '../../model/configuration/membership.ts';
import type { Answered, ClientRequest } from '../../model/client/outcomes/replies.ts';
import type { Caller, Pending, RequestEvent } from '../../model/client/outcomes/requests.ts';
import { textOf } from '../../model/znodes/wire/utf8.ts';
import { type ProcessId, type SeenObservation, SharedMap } from '../../sim/index.ts';
import { writesAnsweredIn } from './answeredWrites.ts';
import { parentOf } from '../../model/client/faults/requestPattern.ts';

/** A write whose client has its answer. */
export interface NewerWrite {
  /** A `write` step is a `set`. `closeSession` has deleted the ephemeral znode at `path`. */
  readonly type: 'create' | 'set' | 'delete' | 'closeSession' | 'reconfig';
  readonly path: string;
  readonly data: string | null;
  readonly zxid: Zxid;
  readonly client: ProcessId;
  readonly server: ProcessId;
  readonly answeredUs: number;
}

/** What a read has returned. A `read` step shows no version. */
type Shown =
  | { readonly kind: 'absent' }
  | { readonly kind: 'exists'; readonly version: number }
  | { readonly kind: 'data'; readonly data: string | null; readonly version: number | null }
  | { readonly kind: 'children'; readonly children: readonly string[] };

export interface StaleRead {
  readonly verb: 'read' | 'get' | 'exists' | 'children';
  readonly path: string;
  readonly client: ProcessId;
  readonly server: ProcessId;
  readonly askedUs: number;
  readonly answeredUs: number;
  readonly shown: Shown;
  /** The client has asked this server for a `sync` after the write was answered, and got its reply before this one. */
  readonly isAfterSync: boolean;
  readonly missed: NewerWrite;
}

interface Known extends NewerWrite {
  readonly session: string | null;
  /** Of its answer. Several rows have the same time. */
  readonly row: number;
}

/** The newest answered write of each child of a znode, by name. */
interface Family {
  readonly writes: SharedMap<Known>;
  readonly zxidMax: Zxid;
}

/** What had been answered when a read or a sync was asked. */
interface Before {
  readonly row: number;
  readonly own: Known | undefined;
  readonly family: Family | undefined;
}

const VERBS: Readonly<Partial<Record<ClientRequest['type'], StaleRead['verb']>>> = {
  get: 'read',
  getData: 'get',
  exists: 'exists',
  getChildren: 'children',
  getChildren2: 'children',
};

const nameOf = (path: string): string => path.slice(path.lastIndexOf('/') + 1);
const isRemoval = ({ type }: NewerWrite): boolean => type === 'delete' || type === 'closeSession';

/** Follows one run. */
export class StaleReads {
  private families = new Map<string, Family>();
  /** The session of each ephemeral znode. */
  private owners = new Map<string, string>();
  private waiting = new Map<Pending, Before>();
  /** By caller: its last answered sync, and the row in which it was asked. */
  private syncs = new Map<number, { readonly server: ProcessId; readonly row: number }>();

  copy(): StaleReads {
    const other = new StaleReads();
    other.families = new Map(this.families);
    other.owners = new Map(this.owners);
    other.waiting = new Map(this.waiting);
    other.syncs = new Map(this.syncs);
    return other;
  }

  /** @param event - What the row means in the view of requests. @returns The stale read that is answered there, if any. */
  note(event: RequestEvent, seen: SeenObservation): StaleRead | null {
    if (event.kind === 'session' || event.kind === 'notified') return null;
    const { pending, caller } = event;
    if (event.kind === 'asked') {
      this.noteAsked(pending, seen.row);
      return null;
    }
    const before = this.waiting.get(pending);
    this.waiting.delete(pending);
    if (event.kind !== 'answered') return null;
    const { answered } = event;
    if (before === undefined) this.noteWrites(caller, answered, seen);
    else if (answered.request.type !== 'sync') return this.judge(event, before, seen.atUs);
    else if (answered.reply.error === 'OK')
      this.syncs.set(caller.id, { server: answered.server, row: before.row });
    return null;
  }

  private noteAsked(pending: Pending, row: number): void {
    const { request } = pending;
    if (request.type === 'sync') this.waiting.set(pending, { row, own: undefined, family: undefined });
    else if (VERBS[request.type] !== undefined && 'path' in request) {
      const own = this.families.get(parentOf(request.path))?.writes.get(nameOf(request.path));
      this.waiting.set(pending, { row, own, family: this.families.get(request.path) });
    }
  }

  private noteWrites({ client, session }: Caller, answered: Answered, seen: SeenObservation): void {
    const { request, reply, server } = answered;
    if (reply.error !== 'OK') return;
    const keep = (type: NewerWrite['type'], path: string, data: string | null): void =>
      this.keep({
        type,
        path,
        data,
        zxid: reply.zxid,
        client,
        server,
        answeredUs: seen.atUs,
        session,
        row: seen.row,
      });
    for (const { type, path, data, ephemeral } of writesAnsweredIn(seen)) {
      if (ephemeral && session !== null) this.owners.set(path, session);
      else if (type !== 'set') this.owners.delete(path);
      keep(type, path, data);
    }
    if (request.type === 'reconfig' && reply.body?.type === 'data')
      keep('reconfig', CONFIG_PATH, textOf(reply.body.data ?? ''));
    if (request.type !== 'closeSession' || session === null) return;
    for (const [path, owner] of this.owners)
      if (owner === session && this.owners.delete(path)) keep('closeSession', path, null);
  }

  /** Answers do not come in the order of their zxids. */
  private keep(write: Known): void {
    const [parent, name] = [parentOf(write.path), nameOf(write.path)];
    const { writes, zxidMax } = this.families.get(parent) ?? { writes: SharedMap.empty<Known>(), zxidMax: 0 };
    if ((writes.get(name)?.zxid ?? 0) <= write.zxid)
      this.families.set(parent, { writes: writes.set(name, write), zxidMax: Math.max(zxidMax, write.zxid) });
  }

  private judge(
    { caller, pending, answered }: Extract<RequestEvent, { readonly kind: 'answered' }>,
    before: Before,
    answeredUs: number,
  ): StaleRead | null {
    const { request, server } = answered;
    const verb = VERBS[request.type];
    const known = verb === undefined ? undefined : missedBy(answered, before);
    const shown = known && shownIn(answered);
    if (!shown || known === undefined || verb === undefined || !('path' in request)) return null;
    const { session, row, ...missed } = known;
    // A session that misses its own write violates a property.
    if (session !== null && session === caller.session) return null;
    const sync = this.syncs.get(caller.id);
    const isAfterSync = sync?.server === server && sync.row > row;
    const { client } = caller;
    return {
      verb,
      path: request.path,
      client,
      server,
      askedUs: pending.atUs,
      answeredUs,
      shown,
      isAfterSync,
      missed,
    };
  }
}

/** @returns A write that the server had not applied, and that would have changed the reply. */
function missedBy(answered: Answered, { own, family }: Before): Known | undefined {
  const zxid = stateOf(answered.reply);
  if (zxid === null || Math.max(own?.zxid ?? 0, family?.zxidMax ?? 0) <= zxid) return undefined;
  const shown = shownIn(answered);
  if (shown === null) return undefined;
  if (own !== undefined && own.zxid > zxid && contradicts(own, shown)) return own;
  // A `read` step finds no value also in a parent that a `write` step has created.
  if (answered.request.type === 'get' || (shown.kind !== 'children' && shown.kind !== 'absent'))
    return undefined;
  const names = new Set(shown.kind === 'children' ? shown.children : []);
  let newest: Known | undefined;
  for (const [name, write] of family?.writes.toJSON() ?? [])
    if (write.zxid > (newest?.zxid ?? zxid) && names.has(name) === isRemoval(write)) newest = write;
  return newest;
}

/** @returns How far the server was. With ZOOKEEPER-1412 the reply to a read does not say. */
const stateOf = ({ zxid, body }: Reply): Zxid | null =>
  zxid >= 0 ? zxid : body?.type === 'data' || body?.type === 'stat' ? body.stat.mzxid : null;

function contradicts(write: NewerWrite, shown: Shown): boolean {
  if (shown.kind === 'absent') return !isRemoval(write);
  if (isRemoval(write)) return true;
  if (shown.kind !== 'data') return shown.kind === 'exists' && write.type === 'set';
  // The same value again shows only in the version.
  return shown.data !== write.data || (shown.version !== null && write.type === 'set');
}

/** @returns Null if the reply says nothing about the znode. */
function shownIn({ request, reply: { error, body }, value }: Answered): Shown | null {
  if (error !== 'OK') return error === 'NONODE' ? { kind: 'absent' } : null;
  if (request.type === 'get')
    return value === null ? { kind: 'absent' } : { kind: 'data', data: value, version: null };
  switch (body?.type) {
    case 'data':
      return {
        kind: 'data',
        data: body.data === null ? null : textOf(body.data),
        version: body.stat.version,
      };
    case 'stat':
      return { kind: 'exists', version: body.stat.version };
    case 'children':
      return { kind: 'children', children: body.children.toSorted() };
    default:
      return null;
  }
}

/** @param data - Of `/zookeeper/config`. */
export const memberIdsIn = (data: string | null): readonly number[] =>
  [...(data ?? '').matchAll(/^server\.(\d+)=/gm)].map(([, id]) => Number(id)).toSorted((a, b) => a - b);
