/** Requests on the wire, read by a server and written by a client. Source: zookeeper.jute, `MultiOperationRecord`. */
import type {
  CreateRequest,
  PartRead,
  PartRequest,
  Request,
  RequestedAcl,
  RequestType,
  SentRequest,
  SetWatchesRequest,
} from '../requests/request.ts';
import { type JuteReader, MalformedFrame } from './juteReader.ts';
import { JuteWriter } from './juteWriter.ts';
import { opcodes, typeOfOpcode } from './opcode.ts';

type WireType = keyof typeof opcodes;

/** Ends the parts of a multi. */
const NO_TYPE = -1;

/** Reads the body of a request. @throws MalformedFrame where the bytes are something else. */
export function readRequest(type: WireType, from: JuteReader): Request {
  switch (type) {
    case 'create':
    case 'create2':
    case 'createContainer':
    case 'createTTL':
    case 'delete':
    case 'setData':
    case 'check':
      return readPart(type, from);
    case 'setACL':
      return { type, path: from.text() ?? '', acl: readAcl(from), version: from.int() };
    case 'deleteContainer':
      return { type, path: from.text() ?? '' };
    case 'multi':
      return { type, parts: readParts(from, (part) => readPartOfMulti(part, from)) };
    case 'multiRead':
      return { type, parts: readParts(from, (part) => readPartOfMultiRead(part, from)) };
    case 'createSession':
      return { type, timeoutMs: from.int() };
    case 'reconfig':
      return { type, joining: from.text(), leaving: from.text(), members: from.text(), from: from.long() };
    case 'closeSession':
    case 'whoAmI':
    case 'ping':
    case 'sasl':
      return { type };
    case 'exists':
    case 'getData':
    case 'getChildren':
    case 'getChildren2':
      return { type, path: readPath(from), watch: from.bool() };
    case 'getACL':
    case 'getAllChildrenNumber':
      return { type, path: readPath(from) };
    case 'sync':
      return { type, path: from.text() ?? '' };
    case 'getEphemerals':
      return { type, prefix: from.text() };
    case 'addWatch':
      return { type, path: readPath(from), mode: from.int() };
    case 'checkWatches':
    case 'removeWatches':
      return { type, path: readPath(from), kind: from.int() };
    case 'setWatches':
      return { type, ...readWatchLists(from) };
    case 'setWatches2':
      return { type, ...readWatchLists(from), persistent: readPaths(from), recursive: readPaths(from) };
    case 'auth':
      from.int();
      return { type, scheme: from.text() ?? '', auth: from.buffer() };
  }
}

/** The request was decoded, and the server fails when it uses the path. */
export class MissingPath extends MalformedFrame {}

function readPath(from: JuteReader): string {
  const path = from.text();
  if (path === null) throw new MissingPath('a path is missing');
  return path;
}

const readPaths = (from: JuteReader): readonly string[] => from.list(() => readPath(from)) ?? [];

const readWatchLists = (
  from: JuteReader,
): Pick<SetWatchesRequest, 'relativeZxid' | 'data' | 'exist' | 'child'> => ({
  relativeZxid: from.long(),
  data: readPaths(from),
  exist: readPaths(from),
  child: readPaths(from),
});

const readAcl = (from: JuteReader): readonly RequestedAcl[] | null =>
  from.list(() => ({ perms: from.int(), scheme: from.text(), id: from.text() }));

function readPart(type: PartRequest['type'], from: JuteReader): PartRequest {
  // These two check a missing path like an empty one.
  const path = type === 'setData' || type === 'check' ? (from.text() ?? '') : readPath(from);
  switch (type) {
    case 'delete':
    case 'check':
      return { type, path, version: from.int() };
    case 'setData':
      return { type, path, data: from.buffer(), version: from.int() };
    default: {
      const creation = { path, data: from.buffer(), acl: readAcl(from), flags: from.int() };
      return type === 'createTTL' ? { type, ...creation, ttlMs: from.long() } : { type, ...creation };
    }
  }
}

function readParts<Part>(from: JuteReader, read: (type: RequestType | undefined) => Part): readonly Part[] {
  const parts: Part[] = [];
  for (;;) {
    const type = from.int();
    const isLast = from.bool();
    from.int();
    if (isLast) return parts;
    parts.push(read(typeOfOpcode(type)));
  }
}

function readPartOfMulti(type: RequestType | undefined, from: JuteReader): PartRequest {
  switch (type) {
    case 'create':
    case 'create2':
    case 'createContainer':
    case 'createTTL':
    case 'delete':
    case 'setData':
    case 'check':
      return readPart(type, from);
    default:
      throw new MalformedFrame('a multi holds something else than a write or a check');
  }
}

function readPartOfMultiRead(type: RequestType | undefined, from: JuteReader): PartRead {
  if (type !== 'getData' && type !== 'getChildren')
    throw new MalformedFrame('a multiRead holds something else than getData or getChildren');
  const path = readPath(from);
  from.bool();
  return { type, path };
}

/** @returns The frame of a request. */
export function requestFrame(xid: number, request: SentRequest): Uint8Array {
  const to = new JuteWriter();
  to.int(xid);
  to.int(opcodes[request.type]);
  writeBody(request, to);
  return to.frame();
}

function writeBody(request: SentRequest, to: JuteWriter): void {
  switch (request.type) {
    case 'create':
    case 'create2':
    case 'createContainer':
    case 'createTTL':
      return writeCreation(request, to);
    case 'delete':
    case 'check':
      to.text(request.path);
      return to.int(request.version);
    case 'setData':
      to.text(request.path);
      to.buffer(request.data);
      return to.int(request.version);
    case 'setACL':
      to.text(request.path);
      writeAcl(request.acl, to);
      return to.int(request.version);
    case 'multi':
      return writeParts(request.parts, (part) => writeBody(part, to), to);
    case 'multiRead':
      return writeParts(
        request.parts,
        ({ path }) => {
          to.text(path);
          to.bool(false);
        },
        to,
      );
    case 'exists':
    case 'getData':
    case 'getChildren':
    case 'getChildren2':
      to.text(request.path);
      return to.bool(request.watch);
    case 'deleteContainer':
    case 'getACL':
    case 'getAllChildrenNumber':
    case 'sync':
      return to.text(request.path);
    case 'getEphemerals':
      return to.text(request.prefix);
    case 'addWatch':
      to.text(request.path);
      return to.int(request.mode);
    case 'checkWatches':
    case 'removeWatches':
      to.text(request.path);
      return to.int(request.kind);
    case 'setWatches':
    case 'setWatches2':
      return writeWatchLists(request, to);
    case 'auth':
      to.int(0);
      to.text(request.scheme);
      return to.buffer(request.auth);
    case 'createSession':
      return to.int(request.timeoutMs);
    case 'reconfig':
      for (const text of [request.joining, request.leaving, request.members]) to.text(text);
      return to.long(request.from);
    case 'closeSession':
    case 'whoAmI':
    case 'ping':
    case 'sasl':
  }
}

function writeCreation(request: CreateRequest, to: JuteWriter): void {
  to.text(request.path);
  to.buffer(request.data);
  writeAcl(request.acl, to);
  to.int(request.flags);
  if (request.type === 'createTTL') to.long(request.ttlMs);
}

/** Writes the entries of an access control list. */
export function writeAcl(acl: readonly RequestedAcl[] | null, to: JuteWriter): void {
  to.list(acl, ({ perms, scheme, id }) => {
    to.int(perms);
    to.text(scheme);
    to.text(id);
  });
}

function writeParts<Part extends { readonly type: WireType }>(
  parts: readonly Part[],
  write: (part: Part) => void,
  to: JuteWriter,
): void {
  for (const part of parts) {
    writeMultiHeader(opcodes[part.type], false, -1, to);
    write(part);
  }
  writeMultiHeader(NO_TYPE, true, -1, to);
}

/** Precedes each part of a multi, and ends the list of them. */
export function writeMultiHeader(type: number, isLast: boolean, error: number, to: JuteWriter): void {
  to.int(type);
  to.bool(isLast);
  to.int(error);
}

function writeWatchLists(request: SetWatchesRequest, to: JuteWriter): void {
  const lists = [request.data, request.exist, request.child];
  const lasting = request.type === 'setWatches2' ? [request.persistent, request.recursive] : [];
  to.long(request.relativeZxid);
  for (const paths of [...lists, ...lasting]) to.list(paths, (path) => to.text(path));
}
