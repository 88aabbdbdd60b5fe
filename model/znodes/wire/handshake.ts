/** The first frame of a connection in each direction. Source: `ConnectRequest`, `ConnectResponse`. */
import type { Bytes, SessionId } from '../tree/znode.ts';
import type { Zxid } from '../../zxid.ts';
import { JuteReader } from './juteReader.ts';
import { JuteWriter } from './juteWriter.ts';

export interface ConnectRequest {
  readonly lastZxidSeen: Zxid;
  readonly timeoutMs: number;
  /** `0x0`: a new session. */
  readonly session: SessionId;
  readonly password: Bytes;
  /** Null: the client is older than 3.4 and does not know this field; its response must not have it either. */
  readonly readOnly: boolean | null;
}

export interface ConnectResponse {
  /** 0: the session does not exist, or its password is wrong. */
  readonly timeoutMs: number;
  readonly session: SessionId;
  readonly password: Bytes;
  readonly readOnly: boolean | null;
}

export const NEW_SESSION: SessionId = '0x0';
const NO_PASSWORD: Bytes = '\0'.repeat(16);

export const refusedSession = (readOnly: boolean | null): ConnectResponse => ({
  timeoutMs: 0,
  session: NEW_SESSION,
  password: NO_PASSWORD,
  readOnly,
});

/** @throws MalformedFrame where the bytes are something else. */
export function readConnectRequest(frame: Uint8Array): ConnectRequest {
  const from = new JuteReader(frame);
  from.int();
  return {
    lastZxidSeen: from.long(),
    timeoutMs: from.int(),
    session: from.id(),
    password: from.buffer() ?? '',
    readOnly: from.isAtEnd ? null : from.bool(),
  };
}

export function connectRequestFrame(request: ConnectRequest): Uint8Array {
  const to = new JuteWriter();
  to.int(0);
  to.long(request.lastZxidSeen);
  to.int(request.timeoutMs);
  to.id(request.session);
  to.buffer(request.password);
  if (request.readOnly !== null) to.bool(request.readOnly);
  return to.frame();
}

/** @throws MalformedFrame where the bytes are something else. */
export function readConnectResponse(frame: Uint8Array): ConnectResponse {
  const from = new JuteReader(frame);
  from.int();
  return {
    timeoutMs: from.int(),
    session: from.id(),
    password: from.buffer() ?? '',
    readOnly: from.isAtEnd ? null : from.bool(),
  };
}

export function connectResponseFrame({
  timeoutMs,
  session,
  password,
  readOnly,
}: ConnectResponse): Uint8Array {
  const to = new JuteWriter();
  to.int(0);
  to.int(timeoutMs);
  to.id(session);
  to.buffer(password);
  if (readOnly !== null) to.bool(readOnly);
  return to.frame();
}
