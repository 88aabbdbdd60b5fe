/** One connection as the recorder made it: it sends any request unchecked, and neither pings nor reconnects by itself. */
import {
  connectRequestFrame,
  JuteReader,
  NEW_SESSION,
  readConnectResponse,
  readReply,
  type Reply,
  requestFrame,
  type SentRequest,
  type WatchEvent,
} from '../../../../model/index.ts';
import type { Host } from '../../../live/host.ts';
import type { Connection } from '../../../live/surroundings.ts';

/** An idle ensemble replies within this time, or not at all. */
const REPLY_US = 10_000;

type Session = Pick<ReturnType<typeof readConnectResponse>, 'session' | 'password' | 'timeoutMs'>;

export class RawConnection {
  /** Null: the server did not reply to the handshake. */
  granted: Session | null = null;
  /** The server has closed it. */
  isLost = false;
  readonly events: (WatchEvent & { readonly atUs: number })[] = [];
  private readonly host: Host;
  private readonly connection: Connection;
  private readonly replies = new Map<number, Reply>();
  /** By xid, from 1. */
  private readonly sent: SentRequest['type'][] = [];

  /** Opens or resumes a session, and waits for the reply. */
  constructor(host: Host, server: number, wanted: Partial<Session>) {
    this.host = host;
    this.connection = host.connect(String(server), {
      opened: () => {},
      // The host delivers one frame at a time, after its length.
      received: (bytes) => this.receive(bytes.subarray(4)),
      closed: () => {
        this.isLost = true;
      },
    });
    const { session = NEW_SESSION, password = '\0'.repeat(16), timeoutMs = 30_000 } = wanted;
    this.connection.send(
      connectRequestFrame({ session, password, timeoutMs, lastZxidSeen: 0, readOnly: false }),
    );
    host.runUntil(() => this.granted !== null || this.isLost, host.nowUs + REPLY_US);
  }

  /** @returns Its xid. */
  send(request: SentRequest): number {
    const xid = this.sent.push(request.type);
    this.connection.send(requestFrame(xid, request));
    return xid;
  }

  /** @returns Null if no reply comes. */
  request(request: SentRequest): Reply | null {
    const xid = this.send(request);
    this.host.runUntil(() => this.replies.has(xid) || this.isLost, this.host.nowUs + REPLY_US);
    return this.replies.get(xid) ?? null;
  }

  end(): void {
    this.connection.end();
  }

  private receive(frame: Uint8Array): void {
    if (this.granted === null) {
      this.granted = readConnectResponse(frame);
      return;
    }
    const received = readReply(new JuteReader(frame), (xid) => this.sent[xid - 1]);
    if (received.type === 'reply') this.replies.set(received.xid, received.reply);
    else this.events.push({ ...received.event, atUs: this.host.nowUs });
  }
}
