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
} from '../../../model/index.ts';
import type { Host } from '../../../clients/host/host.ts';
import type { Connection } from '../../../clients/host/surroundings.ts';

/** An idle ensemble replies within this time, or not at all. */
const REPLY_US = 10_000;

/** A reply without a body has this many bytes. */
const HEADER_BYTES = 16;

type Session = ReturnType<typeof readConnectResponse>;

export class RawConnection {
  /** Null: the server did not reply to the handshake. */
  granted: Session | null = null;
  /** The error of a reply that came in place of that to the handshake. */
  refusal: string | null = null;
  /** The server has closed it. */
  isLost = false;
  readonly events: (WatchEvent & { readonly atUs: number })[] = [];
  private readonly host: Host;
  private readonly connection: Connection;
  private readonly patienceUs: number;
  private readonly replies = new Map<number, Reply>();
  /** By xid: the events that came between that reply and the one before. */
  private readonly eventsByXid = new Map<number, readonly WatchEvent[]>();
  private readonly sinceReply: WatchEvent[] = [];
  /** By xid, from 1. */
  private readonly sent: SentRequest['type'][] = [];

  /** Opens or resumes a session, and waits for the reply. */
  constructor(
    host: Host,
    server: number,
    wanted: Partial<Session & { lastZxidSeen: number }>,
    patienceUs = REPLY_US,
  ) {
    this.patienceUs = patienceUs;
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
      connectRequestFrame({
        session,
        password,
        timeoutMs,
        lastZxidSeen: wanted.lastZxidSeen ?? 0,
        readOnly: wanted.readOnly ?? false,
      }),
    );
    host.runUntil(
      () => this.granted !== null || this.refusal !== null || this.isLost,
      host.nowUs + patienceUs,
    );
  }

  /** @param frameOf - Encodes the request. @returns Its xid. */
  send(request: SentRequest, frameOf = requestFrame): number {
    const xid = this.sent.push(request.type);
    this.connection.send(frameOf(xid, request));
    return xid;
  }

  /** @returns Null if no reply comes. */
  request(request: SentRequest): Reply | null {
    return this.replyTo(this.send(request));
  }

  hasReply(xid: number): boolean {
    return this.replies.has(xid);
  }

  /** Waits for it. @returns Null if none comes. */
  replyTo(xid: number): Reply | null {
    this.host.runUntil(() => this.hasReply(xid) || this.isLost, this.host.nowUs + this.patienceUs);
    return this.replies.get(xid) ?? null;
  }

  /** @returns The events that a client reads on its way to this reply, or to the end of the connection. */
  eventsBefore(xid: number): readonly WatchEvent[] {
    return this.eventsByXid.get(xid) ?? this.sinceReply.splice(0);
  }

  /** Whether an event has come after the last reply. */
  get hasNewEvent(): boolean {
    return this.sinceReply.length > 0;
  }

  end(): void {
    this.connection.end();
  }

  private receive(frame: Uint8Array): void {
    if (this.granted === null && frame.length !== HEADER_BYTES) {
      this.granted = readConnectResponse(frame);
      return;
    }
    const received = readReply(new JuteReader(frame), (xid) => this.sent[xid - 1]);
    if (received.type === 'event') {
      this.events.push({ ...received.event, atUs: this.host.nowUs });
      this.sinceReply.push(received.event);
    } else if (this.granted === null) this.refusal = received.reply.error;
    else {
      this.replies.set(received.xid, received.reply);
      this.eventsByXid.set(received.xid, this.sinceReply.splice(0));
    }
  }
}
