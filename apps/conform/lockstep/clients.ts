/** The clients of a story as real clients: their requests as bytes, and the replies of both sides as lines of text. */
import { connectRequestFrame, requestFrame } from '../../../model/index.ts';
import { CONFIG_PATH } from '../../../model/configuration/membership.ts';
import type { ClientMessage, Operation } from '../../../model/server/message.ts';
import type { Reply } from '../../../model/znodes/requests/reply.ts';
import type { Request, SentRequest } from '../../../model/znodes/requests/request.ts';
import {
  type ConnectResponse,
  NEW_SESSION,
  readConnectResponse,
} from '../../../model/znodes/wire/handshake.ts';
import { JuteReader } from '../../../model/znodes/wire/juteReader.ts';
import { xids } from '../../../model/znodes/wire/opcode.ts';
import { readReply } from '../../../model/znodes/wire/replyFrame.ts';
import { bytesOf, textOf } from '../../../model/znodes/wire/utf8.ts';
import { comparable, replyFieldsOf } from './replyFields.ts';
import { pair } from './packets.ts';

/** The sessions of `write` and `read` never expire. Servers must allow this. */
export const ENDLESS_MS = 1_000_000_000;

const OPEN_ACL = [{ perms: 31, scheme: 'world', id: 'anyone' }];
const [OPENED, EXPIRED] = ['session', 'session expired'];

export const newSessionFrame = (lastZxidSeen = 0): Uint8Array =>
  connectRequestFrame({
    lastZxidSeen,
    timeoutMs: ENDLESS_MS,
    session: NEW_SESSION,
    password: '',
    readOnly: false,
  });

/** Session ids have the clock of their server in them, so only whether there is an owner is compared. */
const owners = {
  get: (owner: unknown): string => (owner === 0 || owner === NEW_SESSION ? 'none' : 'a session'),
};

function answerKey({ zxid, error, body }: Reply, request: Request | undefined): string {
  // These contain addresses.
  const isLocal =
    request?.type === 'reconfig' ||
    request?.type === 'whoAmI' ||
    (request !== undefined && 'path' in request && request.path === CONFIG_PATH);
  const { events: _events, ...fields } = comparable(
    isLocal ? {} : replyFieldsOf(body),
    request ?? null,
    'standalone',
    owners,
  ) as Record<string, unknown>;
  const sorted = JSON.stringify(fields, (_, value: unknown) =>
    typeof value === 'object' && value !== null && !Array.isArray(value)
      ? Object.fromEntries(Object.entries(value).sort(([a], [b]) => (a < b ? -1 : 1)))
      : value,
  );
  return `reply ${pair(zxid)} ${error}${sorted === '{}' ? '' : ` ${sorted}`}`;
}

const shortKey = (zxid: number, error: string, value: string | null): string =>
  `reply ${pair(zxid)} ${error}${value === null ? '' : ` ${JSON.stringify(value)}`}`;

/** @param asked - On this connection, by xid. */
export function modelReplyKey(message: ClientMessage, asked: ReadonlyMap<number, Request>): string {
  switch (message.type) {
    case 'sessionOpened':
      return message.session === null ? EXPIRED : OPENED;
    case 'watchEvent':
      return `event ${message.event.type} ${message.event.path}`;
    case 'clientReply':
      return shortKey(message.zxid, message.error ?? 'OK', message.value);
    case 'answer':
      return answerKey(message.reply, asked.get(message.xid));
    default:
      return OPENED;
  }
}

/** What all connections of a run share. */
export interface ClientSide {
  /** By the id that the model has given them. */
  readonly sessions: Map<string, ConnectResponse>;
  /** @returns What the model's server grants. */
  readonly timeoutOf: (askedMs: number, server: number) => number;
  /** @returns A list of servers, with the addresses of the real ones. */
  readonly relocated: (list: string) => string;
  readonly onRequest: (request: SentRequest, session: string) => void;
  readonly onReply: (request: SentRequest, reply: Reply) => void;
}

/** One connection of a client. */
export class RealClient {
  /** Null until the server has answered. */
  session: ConnectResponse | null = null;
  private readonly side: ClientSide;
  private readonly asked: {
    readonly xid: number;
    readonly request: SentRequest;
    readonly isShort: boolean;
  }[] = [];

  constructor(side: ClientSide) {
    this.side = side;
  }

  /** @param creates - As in the cue. */
  frameOf(message: ClientMessage, creates: readonly string[] | null, server: number): Uint8Array {
    const { sessions, timeoutOf, relocated } = this.side;
    switch (message.type) {
      case 'openSession': {
        const { lastZxidSeen, timeoutMs, session: old, readOnly = false } = message.asked;
        const { session = old?.id ?? NEW_SESSION, password = '' } = sessions.get(old?.id ?? '') ?? {};
        return connectRequestFrame({
          lastZxidSeen,
          timeoutMs: timeoutOf(timeoutMs, server),
          session,
          password,
          readOnly,
        });
      }
      case 'clientRequest':
        return this.ask(message.cxid, requestOf(message.operation, creates), true);
      case 'ask': {
        const request = message.request as SentRequest;
        if (request.type !== 'reconfig')
          return this.ask(request.type === 'ping' ? xids.ping : message.xid, request, false);
        const { members, joining } = request;
        return this.ask(
          message.xid,
          { ...request, members: members && relocated(members), joining: joining && relocated(joining) },
          false,
        );
      }
      default:
        return newSessionFrame('lastZxidSeen' in message ? message.lastZxidSeen : 0);
    }
  }

  /** @param frame - With its length. */
  keyOf(frame: Uint8Array): string {
    if (this.session === null) {
      this.session = readConnectResponse(frame.subarray(4));
      return this.session.timeoutMs > 0 ? OPENED : EXPIRED;
    }
    const find = (xid: number) => this.asked.find((one) => one.xid === xid);
    const received = readReply(new JuteReader(frame.subarray(4)), (xid) => find(xid)?.request.type);
    if (received.type === 'event') return `event ${received.event.type} ${received.event.path}`;
    const [{ reply }, asked] = [received, find(received.xid)];
    if (asked === undefined) return answerKey(reply, undefined);
    this.asked.splice(this.asked.indexOf(asked), 1);
    this.side.onReply(asked.request, reply);
    if (!asked.isShort) return answerKey(reply, asked.request);
    // A `read` of a znode that does not exist is no error.
    const isAbsent = asked.request.type === 'getData' && reply.error === 'NONODE';
    const value = reply.body?.type === 'data' ? textOf(reply.body.data ?? '') : null;
    return shortKey(reply.zxid, isAbsent ? 'OK' : reply.error, value);
  }

  private ask(xid: number, request: SentRequest, isShort: boolean): Uint8Array {
    this.asked.push({ xid, request, isShort });
    this.side.onRequest(request, this.session?.session ?? NEW_SESSION);
    return requestFrame(xid, request);
  }
}

function requestOf(operation: Operation, creates: readonly string[] | null): SentRequest {
  switch (operation.type) {
    case 'set': {
      const [path, data] = [operation.path, bytesOf(operation.value)];
      const create = (each: string) =>
        ({ type: 'create', path: each, data: each === path ? data : null, acl: OPEN_ACL, flags: 0 }) as const;
      if (creates === null) return create(path);
      return creates.length === 0
        ? { type: 'setData', path, data, version: -1 }
        : { type: 'multi', parts: creates.map(create) };
    }
    case 'get':
      return { type: 'getData', path: operation.path, watch: false };
    case 'sync':
      return { type: 'sync', path: '/' };
    default:
      return { type: 'closeSession' };
  }
}
