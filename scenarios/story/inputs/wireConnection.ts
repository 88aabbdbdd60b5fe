/**
 * One connection of a real client: bytes become messages, and messages become bytes. Whatever the bytes are, only this connection suffers.
 *
 * Source: `NIOServerCnxn.readConnectRequest`, `ZooKeeperServer.processPacket`, `finishSessionInit`.
 */
import {
  type ConnectRequest,
  connectResponseFrame,
  eventFrame,
  FrameSplitter,
  JuteReader,
  MalformedFrame,
  NEW_SESSION,
  readConnectRequest,
  readRequest,
  refusedSession,
  type RelayCommand,
  replyFrame,
  type ServiceRequest,
  type SessionMessage,
  typeOfOpcode,
  isWriteRequest,
} from '../../../model/index.ts';
import { MissingPath } from '../../../model/znodes/wire/requestFrame.ts';
import { markedAsDigested, withoutPasswords } from './withoutPasswords.ts';

type Sent = Exclude<RelayCommand['message'], 'close'>;

const LENGTH_BYTES = 4;
/** A digest may be this much longer than its password. */
const DIGEST_BYTES = 29;

export class WireConnection {
  private readonly outside: FrameSplitter;
  private readonly frames: FrameSplitter;
  private asked: ConnectRequest | null = null;
  /** Requests that could not be read: their replies say so, in their order. */
  private readonly unreadable = new Set<number>();

  /** @param bytesMax - `jute.maxbuffer`. */
  constructor(bytesMax: number) {
    this.outside = new FrameSplitter(bytesMax);
    this.frames = new FrameSplitter(bytesMax + DIGEST_BYTES);
  }

  /**
   * For bytes from outside; those of a recording have passed it.
   *
   * @returns The frames that these bytes complete, without passwords. Only they may be kept, and passed to `receive`.
   * @throws MalformedFrame where the connection must end.
   */
  admit(bytes: Uint8Array, superDigest?: string): Uint8Array {
    const wasBetween = this.outside.pending === 0;
    const given = this.outside.cut(bytes);
    const frames = given.map((frame, at) => {
      if (this.asked !== null || at > 0) return withoutPasswords(frame, superDigest);
      // A client may send its password in place of a handshake.
      readConnectRequest(frame);
      return frame;
    });
    if (wasBetween && this.outside.pending === 0 && frames.every((frame, at) => frame === given[at]))
      return bytes;
    const whole = new Uint8Array(frames.reduce((sum, { length }) => sum + LENGTH_BYTES + length, 0));
    const lengths = new DataView(whole.buffer);
    let at = 0;
    for (const frame of frames) {
      lengths.setInt32(at, frame.length);
      whole.set(frame, at + LENGTH_BYTES);
      at += LENGTH_BYTES + frame.length;
    }
    return whole;
  }

  /**
   * @returns What to send to the simulated server.
   * @throws MalformedFrame where the connection must end.
   */
  receive(bytes: Uint8Array): readonly Sent[] {
    return this.frames.cut(bytes).map((frame) => (this.asked === null ? this.open(frame) : this.ask(frame)));
  }

  get isBetweenFrames(): boolean {
    return this.outside.pending + this.frames.pending === 0;
  }

  /** @returns The bytes for the client. */
  answer(message: SessionMessage): Uint8Array {
    switch (message.type) {
      case 'sessionOpened': {
        const readOnly = this.asked?.readOnly === null ? null : message.readOnly === true;
        const { session, timeoutMs } = message;
        if (session === null) return connectResponseFrame(refusedSession(readOnly));
        const { id, password } = session;
        return connectResponseFrame({ timeoutMs, session: id, password: bytesOfHex(password), readOnly });
      }
      case 'watchEvent':
        return eventFrame(message.event);
      case 'answer': {
        const { xid, reply } = message;
        const answer = this.unreadable.delete(xid)
          ? ({ ...reply, error: 'MARSHALLINGERROR', body: null } as const)
          : reply;
        return replyFrame(xid, answer);
      }
      default:
        throw new MalformedFrame('a server does not ask');
    }
  }

  private open(frame: Uint8Array): Sent {
    const asked = readConnectRequest(frame);
    this.asked = asked;
    const { lastZxidSeen, timeoutMs, session: id, password } = asked;
    const session = id === NEW_SESSION ? null : { id, password: hexOfBytes(password) };
    const readOnly = asked.readOnly === true ? { readOnly: true } : {};
    return { type: 'openSession', asked: { lastZxidSeen, timeoutMs, session, ...readOnly } };
  }

  private ask(frame: Uint8Array): Sent {
    const from = new JuteReader(frame);
    const xid = from.int();
    const type = typeOfOpcode(from.int());
    if (type === 'createSession') throw new MalformedFrame('only a server asks for this');
    const request = type === undefined ? ({ type: 'unknown' } as const) : this.read(xid, type, from);
    return { type: 'ask', xid, request };
  }

  private read(xid: number, type: Parameters<typeof readRequest>[0], from: JuteReader): ServiceRequest {
    try {
      const request = readRequest(type, from);
      return request.type === 'auth' ? markedAsDigested(request) : request;
    } catch (error) {
      // An identity is read by the connection itself, which ends when it cannot be.
      if (!(error instanceof MalformedFrame) || type === 'auth') throw error;
      // Like a multi, a write without a path fails after it has been given a zxid.
      const isMulti = type === 'multi' || error instanceof MissingPath;
      if (isWriteRequest({ type } as ServiceRequest)) return { type: 'malformed', sentAs: type, isMulti };
      // A ping is answered in its turn, with the zxid that the error must have.
      this.unreadable.add(xid);
      return { type: 'ping' };
    }
  }
}

const bytesOfHex = (hex: string): string =>
  hex.replace(/../g, (digits) => String.fromCharCode(Number.parseInt(digits, 16)));

const hexOfBytes = (bytes: string): string =>
  bytes.replace(/[^]/g, (byte) => byte.charCodeAt(0).toString(16).padStart(2, '0'));
