/** Drives the session client for programs and the shell: messages become bytes, and results become promises. */
import type { Transport } from '../../model/client/failover.ts';
import { type ClientTimer, programPolicy } from '../../model/client/policy.ts';
import {
  begin,
  dropQueue,
  endSession,
  forgetWatches,
  type Handle,
  newHandle,
  onConnected,
  onLost,
  onMessage,
  onTimer,
  pendingWith,
  type SessionChange,
  type SessionDriver,
  submit,
} from '../../model/client/session.ts';
import type { Removal } from '../../model/client/watchers.ts';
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
  type ServiceRequest,
  type SessionMessage,
  type WatchEvent,
} from '../../model/index.ts';
import type { ClientRules } from '../../model/configuration/clientRules.ts';
import type { Connection, Surroundings } from '../host/surroundings.ts';

export type SessionState = 'CONNECTING' | 'CONNECTED' | 'CLOSED' | 'AUTH_FAILED';

export type AnnouncedState =
  'SyncConnected' | 'ConnectedReadOnly' | 'Disconnected' | 'Expired' | 'AuthFailed';

/** What a watcher receives. */
export type SessionEvent =
  | { readonly state: AnnouncedState; readonly type: 'None' }
  | (WatchEvent & { readonly state: 'SyncConnected' })
  | { readonly state: 'SyncConnected' | 'Disconnected'; readonly type: Removal; readonly path: string };

export type ClientError = Exclude<ErrorCode, 'OK'> | 'CONNECTIONLOSS' | 'INTERRUPTED';

const stateNames = {
  connected: 'SyncConnected',
  disconnected: 'Disconnected',
  expired: 'Expired',
  authFailed: 'AuthFailed',
} as const;

const NO_SESSION = { id: NEW_SESSION, password: '\0'.repeat(16) };
/** For real servers, whose release is not known. */
const LENIENT: ClientRules = { expires: 'never', replyBytesMax: 4_194_304, acceptsReadOnly: false };
/** A server that does not answer the last request is left after this time; the session then expires. */
const CLOSE_MS = 1_000;

export interface SessionOptions {
  readonly servers: readonly string[];
  readonly timeoutMs: number;
  readonly rules?: ClientRules | undefined;
  readonly onEvent: (event: SessionEvent) => void;
  /** Called with each request. @returns Called with what it came to, once its client knows. */
  readonly onAsk?: (request: SentRequest) => (outcome: Reply | ClientError) => void;
  /** Called for a request after the end of the session. The request waits for a promise that it returns. */
  readonly onRefuse?: (request: SentRequest) => Promise<never> | null;
}

export class Session {
  /** The system's code for what went wrong with the last connection. */
  lastFailure = '';
  private readonly surroundings: Surroundings;
  private readonly options: SessionOptions;
  /** Its servers are indexes into `options.servers`. */
  private readonly handle: Handle;
  private readonly driver: SessionDriver;
  /** The calls of `ask` that have no outcome yet. */
  private readonly calls = new Map<ServiceRequest, { outcome: Reply | ClientError | null }>();
  private readonly cancels: Partial<Record<ClientTimer, () => void>> = {};
  private connection: Connection | null = null;
  private dialCount = 0;
  private isAnnounced = false;
  private isInterrupted = false;
  private isClosing = false;

  constructor(surroundings: Surroundings, options: SessionOptions) {
    this.surroundings = surroundings;
    this.options = options;
    this.handle = newHandle(0, options.timeoutMs, options.rules ?? LENIENT);
    this.driver = {
      transport: this.newTransport(),
      send: (_connection, message) => this.connection?.send(frameOf(message)),
      answered: ({ request }, reply) => this.settle(request, reply),
      lost: ({ request }) => this.settle(request, this.error),
      changed: (change) => this.announce(change),
      watchFired: (event) => options.onEvent({ state: 'SyncConnected', ...event }),
      watchRemoved: (type, path) =>
        options.onEvent({ state: this.handle.isConnected ? 'SyncConnected' : 'Disconnected', type, path }),
    };
    begin(this.handle, this.driver);
  }

  get state(): SessionState {
    const { end, isConnected } = this.handle;
    if (end === null) return isConnected ? 'CONNECTED' : 'CONNECTING';
    return end === 'authFailed' ? 'AUTH_FAILED' : 'CLOSED';
  }

  get id(): string {
    return this.handle.session?.id ?? NEW_SESSION;
  }

  get isAlive(): boolean {
    return this.handle.end === null;
  }

  /** The server of the connection, or the one that is tried. */
  get server(): string {
    return this.options.servers[this.handle.server] ?? '';
  }

  /** Waits for the first connection. @returns Whether there is one; false when no server takes it. */
  async begin(): Promise<boolean> {
    const { handle } = this;
    const hasTriedAll = (): boolean => handle.connection === null && handle.tries > 0;
    this.isInterrupted = false;
    await this.surroundings.until(() => this.state !== 'CONNECTING' || hasTriedAll() || this.isInterrupted);
    return handle.isConnected;
  }

  /** @returns The answer; the name of an error where it has no answer. */
  async ask(request: SentRequest): Promise<Reply | ClientError> {
    if (!this.isAlive) return this.options.onRefuse?.(request) ?? this.error;
    const onOutcome = this.options.onAsk?.(request);
    const call: { outcome: Reply | ClientError | null } = { outcome: null };
    const unique = { ...request }; // The caller may send the same object again.
    this.calls.set(unique, call);
    submit(this.handle, unique, this.driver);
    await this.surroundings.until(() => call.outcome !== null);
    const outcome = call.outcome ?? 'CONNECTIONLOSS';
    onOutcome?.(outcome);
    return outcome;
  }

  /** Forgets watches without asking a server, and reports those that there were. */
  forgetWatches(path: string, kind: number): void {
    forgetWatches(this.handle, path, kind, this.driver);
  }

  /** Ends the waiting for answers, which are ignored when they come, and for the first connection. */
  interrupt(): void {
    this.isInterrupted = true;
    for (const request of this.calls.keys()) this.settle(request, 'INTERRUPTED');
    dropQueue(this.handle, this.driver);
    this.surroundings.wake();
  }

  async close(): Promise<void> {
    if (!this.isAlive) return;
    this.isClosing = true;
    const end = (): void => endSession(this.handle, 'closed', this.driver);
    const cancel = this.surroundings.after(CLOSE_MS, end);
    if (this.handle.isConnected) await this.ask({ type: 'closeSession' });
    cancel();
    end();
  }

  /** Why a request gets no reply. Source: `ClientCnxn.conLossPacket`. */
  private get error(): ClientError {
    if (this.isAlive) return 'CONNECTIONLOSS';
    return this.handle.end === 'authFailed' ? 'AUTHFAILED' : 'SESSIONEXPIRED';
  }

  private settle(request: ServiceRequest, outcome: Reply | ClientError): void {
    const call = this.calls.get(request);
    if (call !== undefined) call.outcome = outcome;
    this.calls.delete(request);
  }

  private newTransport(): Transport {
    return {
      policy: programPolicy,
      servers: this.options.servers.map((_name, index) => index),
      dial: () => this.dial(),
      close: () => this.connection?.end(),
      setTimer: (timer, us) => {
        this.cancels[timer]?.();
        this.cancels[timer] = this.surroundings.after(us / 1_000, () =>
          timer === 'silence' ? this.lose('ETIMEDOUT') : onTimer(this.handle, timer, this.driver),
        );
      },
      cancelTimer: (timer) => this.cancels[timer]?.(),
    };
  }

  private dial(): number {
    const { handle, driver } = this;
    const frames = new FrameSplitter(handle.rules.replyBytesMax);
    this.connection = this.surroundings.connect(this.server, {
      opened: () => onConnected(handle, driver),
      received: (bytes) => {
        try {
          for (const frame of frames.add(bytes))
            if (this.isAlive) onMessage(handle, messageIn(frame, handle), driver);
        } catch (error) {
          if (!(error instanceof MalformedFrame)) throw error;
          this.lose(error.message);
        }
      },
      closed: (reason) => this.lose(reason),
    });
    return ++this.dialCount;
  }

  private lose(reason: string): void {
    if (!this.isAlive) return;
    // The server closes the connection after the last answer.
    if (this.isClosing) return endSession(this.handle, 'closed', this.driver);
    this.lastFailure = reason;
    onLost(this.handle, this.driver);
  }

  /** The first connection and the end after `close` are not events: the caller waits for them. */
  private announce(change: SessionChange): void {
    if (change === 'connected' && this.handle.isReadOnly)
      this.options.onEvent({ state: 'ConnectedReadOnly', type: 'None' });
    else if (change !== 'closed' && (this.isAnnounced || change !== 'connected'))
      this.options.onEvent({ state: stateNames[change], type: 'None' });
    this.isAnnounced = true;
  }
}

function frameOf(message: Parameters<SessionDriver['send']>[1]): Uint8Array {
  if (message.type === 'ask') return requestFrame(message.xid, message.request as SentRequest);
  const { id, password } = message.asked.session ?? NO_SESSION;
  return connectRequestFrame({
    ...message.asked,
    session: id,
    password,
    readOnly: message.asked.readOnly === true,
  });
}

function messageIn(frame: Uint8Array, handle: Handle): SessionMessage {
  if (!handle.isConnected) {
    const { timeoutMs, session: id, password, readOnly } = readConnectResponse(frame);
    const session = timeoutMs > 0 ? { id, password } : null;
    return { type: 'sessionOpened', session, timeoutMs, readOnly: readOnly === true };
  }
  const received = readReply(new JuteReader(frame), (xid) => pendingWith(handle, xid)?.request.type);
  return received.type === 'event'
    ? { type: 'watchEvent', event: received.event }
    : { type: 'answer', xid: received.xid, reply: received.reply };
}
