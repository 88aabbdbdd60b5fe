/**
 * A client's session: it keeps a connection to one of the servers, and continues with the next one when that is lost.
 *
 * Source: `ClientCnxn`.
 */
import {
  connectRequestFrame,
  type ErrorCode,
  FrameSplitter,
  JuteReader,
  MalformedFrame,
  NEW_SESSION,
  readConnectResponse,
  readReply,
  type Reply,
  requestFrame,
  type SentRequest,
  type WatchEvent,
  xids,
} from '../../../model/index.ts';
import type { Connection, Surroundings } from './surroundings.ts';
import { type Removal, WatchList } from './watchList.ts';

export type SessionState = 'CONNECTING' | 'CONNECTED' | 'CLOSED' | 'AUTH_FAILED';

/** What a watcher receives. */
export type SessionEvent =
  | { readonly state: 'SyncConnected' | 'Disconnected' | 'Expired' | 'AuthFailed'; readonly type: 'None' }
  | (WatchEvent & { readonly state: 'SyncConnected' })
  | { readonly state: 'SyncConnected' | 'Disconnected'; readonly type: Removal; readonly path: string };

export type ClientError = Exclude<ErrorCode, 'OK'> | 'CONNECTIONLOSS' | 'INTERRUPTED';

interface Pending {
  readonly xid: number;
  readonly request: SentRequest;
  outcome: Reply | ClientError | null;
}

/** `jute.maxbuffer` of a client. */
const FRAME_BYTES_MAX = 4_194_304;
/** After it lost its server, and after it has tried all of them, a client waits; the real one for a random time up to a second. */
const PAUSE_MS = 500;
/** A server that does not answer the last request is left after this time; the session then expires. */
const CLOSE_MS = 1_000;

export interface SessionOptions {
  readonly servers: readonly string[];
  readonly timeoutMs: number;
  readonly onEvent: (event: SessionEvent) => void;
  /** Called with each request. @returns Called with what it came to, once its client knows. */
  readonly onAsk?: (request: SentRequest) => (outcome: Reply | ClientError) => void;
}

export class Session {
  state: SessionState = 'CONNECTING';
  /** The system's code for what went wrong with the last connection. */
  lastFailure = '';
  id = NEW_SESSION;
  private readonly watches = new WatchList();
  private readonly surroundings: Surroundings;
  private readonly options: SessionOptions;
  private timeoutMs: number;
  private password = '\0'.repeat(16);
  private lastZxid = 0;
  private lastXid = 0;
  private position = 0;
  /** Servers that have not been tried since the last one that answered. */
  private untried: number;
  private connection: Connection | null = null;
  /** Not sent, and sent but not answered; oldest first. */
  private waiting: Pending[] = [];
  private sent: Pending[] = [];
  /** They belong to the connection, and are sent again on the next one. */
  private readonly identities: Extract<SentRequest, { type: 'auth' }>[] = [];
  private isAnnounced = false;
  private isClosing = false;
  private stopPinging = (): void => {};
  private stopListening = (): void => {};

  constructor(surroundings: Surroundings, options: SessionOptions) {
    this.surroundings = surroundings;
    this.options = options;
    this.timeoutMs = options.timeoutMs;
    this.untried = options.servers.length;
    this.dial();
  }

  get isAlive(): boolean {
    return this.state === 'CONNECTING' || this.state === 'CONNECTED';
  }

  /** The server of the connection, or the one that is tried. */
  get server(): string {
    return this.options.servers[this.position] ?? '';
  }

  /** Waits for the first connection. @returns Whether there is one; false when no server takes it. */
  async begin(): Promise<boolean> {
    await this.surroundings.until(() => this.state !== 'CONNECTING' || this.untried === 0);
    return this.state === 'CONNECTED';
  }

  /** @returns The answer; the name of an error where it has no answer. */
  async ask(request: SentRequest): Promise<Reply | ClientError> {
    if (!this.isAlive) return this.refusal;
    const onOutcome = this.options.onAsk?.(request);
    const xid = request.type === 'auth' ? xids.auth : ++this.lastXid;
    const pending: Pending = { xid, request, outcome: null };
    if (request.type === 'auth') this.identities.push(request);
    if (this.state === 'CONNECTED') this.send(pending);
    else this.waiting.push(pending);
    await this.surroundings.until(() => pending.outcome !== null);
    const outcome = pending.outcome ?? 'CONNECTIONLOSS';
    onOutcome?.(outcome);
    return outcome;
  }

  /** Why a session that has ended takes no requests. Source: `ClientCnxn.conLossPacket`. */
  private get refusal(): ClientError {
    return this.state === 'AUTH_FAILED' ? 'AUTHFAILED' : 'SESSIONEXPIRED';
  }

  /** Forgets watches, and reports those that there were. */
  forgetWatches(path: string, kind: number): void {
    const state = this.state === 'CONNECTED' ? 'SyncConnected' : 'Disconnected';
    for (const type of this.watches.remove(path, kind)) this.options.onEvent({ state, type, path });
  }

  /** Ends the waiting for answers, which are ignored when they come, and for the first connection. */
  interrupt(): void {
    if (this.state === 'CONNECTING') this.untried = 0;
    for (const pending of [...this.waiting.splice(0), ...this.sent]) pending.outcome ??= 'INTERRUPTED';
    this.surroundings.wake();
  }

  async close(): Promise<void> {
    if (!this.isAlive) return;
    this.isClosing = true;
    const stopWaiting = this.surroundings.after(CLOSE_MS, () => this.end('CLOSED'));
    if (this.state === 'CONNECTED') await this.ask({ type: 'closeSession' });
    stopWaiting();
    this.end('CLOSED');
  }

  private dial(): void {
    const frames = new FrameSplitter(FRAME_BYTES_MAX);
    let isOpen = false;
    this.connection = this.surroundings.connect(this.server, {
      opened: () => {
        const { lastZxid, timeoutMs, id, password } = this;
        const asked = { lastZxidSeen: lastZxid, timeoutMs, session: id, password, readOnly: false };
        this.connection?.send(connectRequestFrame(asked));
      },
      received: (bytes) => {
        try {
          for (const frame of frames.add(bytes)) {
            if (isOpen) this.hear(frame);
            else this.open(frame);
            isOpen = true;
          }
        } catch (error) {
          if (!(error instanceof MalformedFrame)) throw error;
          this.lose(error.message);
        }
      },
      closed: (reason) => this.lose(reason),
    });
    const patienceMs = Math.floor(this.timeoutMs / this.options.servers.length);
    this.stopListening = this.surroundings.after(patienceMs, () => this.lose('ETIMEDOUT'));
  }

  private open(frame: Uint8Array): void {
    const { timeoutMs, session, password } = readConnectResponse(frame);
    if (timeoutMs <= 0) return this.end('CLOSED', 'Expired');
    this.timeoutMs = timeoutMs;
    this.id = session;
    this.password = password;
    this.state = 'CONNECTED';
    this.untried = this.options.servers.length;
    this.expectBytes();
    this.announce('SyncConnected');
    const waiting = this.waiting.splice(0);
    for (const request of this.identities) {
      if (!waiting.some((pending) => pending.request === request))
        this.send({ xid: xids.auth, request, outcome: null });
    }
    const rearming = this.watches.rearm(this.lastZxid);
    if (rearming !== null) this.send({ xid: xids.setWatches, request: rearming, outcome: null });
    for (const pending of waiting) this.send(pending);
    this.ping();
  }

  private send(pending: Pending): void {
    this.sent.push(pending);
    this.connection?.send(requestFrame(pending.xid, pending.request));
    this.ping();
  }

  /** A third of the timeout after the last request, a client says that it still lives. */
  private ping(): void {
    this.stopPinging();
    this.stopPinging = this.surroundings.after(Math.floor(this.timeoutMs / 3), () => {
      this.connection?.send(requestFrame(xids.ping, { type: 'ping' }));
      this.ping();
    });
  }

  /** A server that says nothing for two thirds of the timeout is given up: a third is left to find another. */
  private expectBytes(): void {
    this.stopListening();
    const patienceMs = Math.floor((2 * this.timeoutMs) / 3);
    this.stopListening = this.surroundings.after(patienceMs, () => this.lose('ETIMEDOUT'));
  }

  private hear(frame: Uint8Array): void {
    this.expectBytes();
    const received = readReply(
      new JuteReader(frame),
      (xid) => this.sent.find((pending) => pending.xid === xid)?.request.type,
    );
    if (received.type === 'event') {
      this.watches.spend(received.event);
      this.options.onEvent({ state: 'SyncConnected', ...received.event });
      return;
    }
    const { xid, reply } = received;
    const pending = this.sent.find((one) => one.xid === xid);
    if (pending === undefined) return;
    this.sent = this.sent.filter((one) => one !== pending);
    if (xid > 0 && reply.zxid > 0) this.lastZxid = reply.zxid;
    this.watches.add(pending.request, reply.error);
    pending.outcome ??= reply;
    if (xid === xids.auth && reply.error !== 'OK') this.end('AUTH_FAILED', 'AuthFailed');
  }

  /** The connection is gone, or none was made. What was sent may have been done; what waits may go to the next server. */
  private lose(reason: string): void {
    if (!this.isAlive) return;
    // The server closes the connection after the last answer.
    if (this.isClosing) return this.end('CLOSED');
    const wasConnected = this.state === 'CONNECTED';
    this.lastFailure = reason;
    this.state = 'CONNECTING';
    this.hangUp();
    fail(this.sent.splice(0), 'CONNECTIONLOSS');
    this.position = (this.position + 1) % this.options.servers.length;
    if (wasConnected) this.announce('Disconnected');
    else if (--this.untried > 0) return this.dial();
    else fail(this.waiting.splice(0), 'CONNECTIONLOSS');
    this.stopListening = this.surroundings.after(PAUSE_MS, () => {
      this.untried = this.options.servers.length;
      this.dial();
    });
  }

  private end(state: 'CLOSED' | 'AUTH_FAILED', event?: 'Expired' | 'AuthFailed'): void {
    this.state = state;
    this.hangUp();
    fail([...this.sent.splice(0), ...this.waiting.splice(0)], this.refusal);
    if (event !== undefined) this.announce(event);
  }

  private hangUp(): void {
    this.stopPinging();
    this.stopListening();
    this.connection?.end();
    this.connection = null;
  }

  /** The first connection is not news: the caller waits for it. */
  private announce(state: 'SyncConnected' | 'Disconnected' | 'Expired' | 'AuthFailed'): void {
    if (this.isAnnounced || state !== 'SyncConnected') this.options.onEvent({ state, type: 'None' });
    this.isAnnounced = true;
  }
}

function fail(all: readonly Pending[], error: ClientError): void {
  for (const pending of all) pending.outcome ??= error;
}
