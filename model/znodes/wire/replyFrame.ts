/** Replies and events on the wire, written by a server and read by a client. Source: zookeeper.jute, `MultiResponse`. */
import { type ErrorCode, errorCodes } from '../requests/errorCode.ts';
import type { PartResult, Reply, ReplyBody } from '../requests/reply.ts';
import type { RequestType } from '../requests/request.ts';
import type { Acl, Stat } from '../tree/znode.ts';
import type { WatchEvent } from '../watches/watches.ts';
import type { Zxid } from '../../zxid.ts';
import { type JuteReader, MalformedFrame } from './juteReader.ts';
import { JuteWriter } from './juteWriter.ts';
import { ERROR_OPCODE, opcodes, typeOfOpcode, xids } from './opcode.ts';
import { writeAcl, writeMultiHeader } from './requestFrame.ts';

const NO_SESSION = '0x0';
/** The state of a connected client, which every event of a znode carries. Source: `KeeperState.SyncConnected`. */
const CONNECTED = 3;

/** Source: `Watcher.Event.EventType`. */
const eventTypes: Readonly<Record<WatchEvent['type'], number>> = {
  NodeCreated: 1,
  NodeDeleted: 2,
  NodeDataChanged: 3,
  NodeChildrenChanged: 4,
};

/** @returns The frame of a reply. */
export function replyFrame(xid: number, { zxid, error, body }: Reply): Uint8Array {
  const to = new JuteWriter();
  writeHeader(xid, zxid, errorCodes[error], to);
  if (body !== null) writeBody(body, to);
  return to.frame();
}

/** @returns The frame that says what a watch has seen. */
export function eventFrame({ type, path, zxid }: WatchEvent): Uint8Array {
  const to = new JuteWriter();
  writeHeader(xids.event, zxid, 0, to);
  to.int(eventTypes[type]);
  to.int(CONNECTED);
  to.text(path);
  return to.frame();
}

function writeHeader(xid: number, zxid: Zxid, error: number, to: JuteWriter): void {
  to.int(xid);
  to.long(zxid);
  to.int(error);
}

function writeBody(body: ReplyBody, to: JuteWriter): void {
  switch (body.type) {
    case 'stat':
      return writeStat(body.stat, to);
    case 'path':
      return to.text(body.path);
    case 'created':
      to.text(body.path);
      return writeStat(body.stat, to);
    case 'data':
      to.buffer(body.data);
      return writeStat(body.stat, to);
    case 'children':
      to.list(body.children, (name) => to.text(name));
      if (body.stat !== null) writeStat(body.stat, to);
      return;
    case 'acl':
      writeAcl(body.acl, to);
      return writeStat(body.stat, to);
    case 'number':
      return to.int(body.number);
    case 'watching':
      return to.int(0);
    case 'noToken':
      return to.buffer(null);
    case 'ephemerals':
      return to.list(body.paths, (path) => to.text(path));
    case 'who':
      return to.list(body.users, ({ scheme, user }) => {
        to.text(scheme);
        to.text(user);
      });
    case 'results':
      for (const result of body.results) writeResult(result, to);
      return writeMultiHeader(ERROR_OPCODE, true, -1, to);
  }
}

function writeResult(result: PartResult, to: JuteWriter): void {
  if (result.type === 'error') {
    const code = errorCodes[result.error];
    writeMultiHeader(ERROR_OPCODE, false, code, to);
    return to.int(code);
  }
  writeMultiHeader(opcodes[result.type], false, 0, to);
  switch (result.type) {
    case 'create':
      return to.text(result.path);
    case 'create2':
      to.text(result.path);
      return writeStat(result.stat, to);
    case 'setData':
      return writeStat(result.stat, to);
    case 'getData':
      to.buffer(result.data);
      return writeStat(result.stat, to);
    case 'getChildren':
      return to.list(result.children, (name) => to.text(name));
    case 'delete':
    case 'check':
  }
}

function writeStat(stat: Stat, to: JuteWriter): void {
  to.long(stat.czxid);
  to.long(stat.mzxid);
  to.long(stat.ctimeMs);
  to.long(stat.mtimeMs);
  to.int(stat.version);
  to.int(stat.cversion);
  to.int(stat.aversion);
  to.id(stat.ephemeralOwner ?? NO_SESSION);
  to.int(stat.dataLength);
  to.int(stat.numChildren);
  to.long(stat.pzxid);
}

/** What a server sends after the handshake. */
export type Received =
  | { readonly type: 'event'; readonly event: WatchEvent }
  | { readonly type: 'reply'; readonly xid: number; readonly reply: Reply };

const names = new Map<number, ErrorCode>(
  Object.entries(errorCodes).map(([name, code]) => [code, name as ErrorCode]),
);
const events = new Map<number, WatchEvent['type']>(
  Object.entries(eventTypes).map(([name, code]) => [code, name as WatchEvent['type']]),
);

/**
 * Reads a frame as a client does.
 *
 * @param typeOf - Which request had an id: the reply does not say.
 * @throws MalformedFrame where the bytes are something else.
 */
export function readReply(from: JuteReader, typeOf: (xid: number) => RequestType | undefined): Received {
  const xid = from.int();
  const zxid = from.long();
  const code = from.int();
  if (xid === xids.event) {
    const type = events.get(from.int());
    from.int();
    const path = from.text();
    if (type === undefined || path === null) throw new MalformedFrame('an event of an unknown type');
    return { type: 'event', event: { type, path, zxid } };
  }
  const error = errorOf(code);
  const hasBody = error === 'OK' && !from.isAtEnd;
  return { type: 'reply', xid, reply: { zxid, error, body: hasBody ? readBody(typeOf(xid), from) : null } };
}

function errorOf(code: number): ErrorCode {
  const error = names.get(code);
  if (error === undefined) throw new MalformedFrame(`unknown error code ${code}`);
  return error;
}

function readBody(type: RequestType | undefined, from: JuteReader): ReplyBody | null {
  switch (type) {
    case 'exists':
    case 'setData':
    case 'setACL':
      return { type: 'stat', stat: readStat(from) };
    case 'create':
    case 'sync':
      return { type: 'path', path: readText(from) };
    case 'create2':
    case 'createContainer':
    case 'createTTL':
      return { type: 'created', path: readText(from), stat: readStat(from) };
    case 'getData':
    case 'reconfig':
      return { type: 'data', data: from.buffer(), stat: readStat(from) };
    case 'getChildren':
      return { type: 'children', children: readTexts(from), stat: null };
    case 'getChildren2':
      return { type: 'children', children: readTexts(from), stat: readStat(from) };
    case 'getACL':
      return { type: 'acl', acl: from.list(() => readAclEntry(from)) ?? [], stat: readStat(from) };
    case 'getAllChildrenNumber':
      return { type: 'number', number: from.int() };
    case 'addWatch':
      from.int();
      return { type: 'watching' };
    case 'getEphemerals':
      return { type: 'ephemerals', paths: readTexts(from) };
    case 'whoAmI':
      return {
        type: 'who',
        users: from.list(() => ({ scheme: readText(from), user: readText(from) })) ?? [],
      };
    case 'multi':
    case 'multiRead':
      return { type: 'results', results: readResults(from) };
    default:
      return null;
  }
}

const readText = (from: JuteReader): string => from.text() ?? '';
const readTexts = (from: JuteReader): readonly string[] => from.list(() => readText(from)) ?? [];
const readAclEntry = (from: JuteReader): Acl => ({
  perms: from.int(),
  scheme: readText(from),
  id: readText(from),
});

function readResults(from: JuteReader): readonly PartResult[] {
  const results: PartResult[] = [];
  for (;;) {
    const code = from.int();
    const isLast = from.bool();
    from.int();
    if (isLast) return results;
    results.push(
      code === ERROR_OPCODE ? { type: 'error', error: errorOf(from.int()) } : readResult(code, from),
    );
  }
}

function readResult(code: number, from: JuteReader): PartResult {
  const type = typeOfOpcode(code);
  switch (type) {
    case 'create':
      return { type, path: readText(from) };
    case 'create2':
      return { type, path: readText(from), stat: readStat(from) };
    case 'setData':
      return { type, stat: readStat(from) };
    case 'getData':
      return { type, data: from.buffer(), stat: readStat(from) };
    case 'getChildren':
      return { type, children: readTexts(from) };
    case 'delete':
    case 'check':
      return { type };
    default:
      throw new MalformedFrame(`a result of an unknown type ${code}`);
  }
}

const ownerOf = (id: string): string | null => (id === NO_SESSION ? null : id);

function readStat(from: JuteReader): Stat {
  return {
    czxid: from.long(),
    mzxid: from.long(),
    ctimeMs: from.long(),
    mtimeMs: from.long(),
    version: from.int(),
    cversion: from.int(),
    aversion: from.int(),
    ephemeralOwner: ownerOf(from.id()),
    dataLength: from.int(),
    numChildren: from.int(),
    pzxid: from.long(),
  };
}
