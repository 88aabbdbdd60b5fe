/** Drives the session client for the znode steps of a story. Inputs come from the kernel, and results become rows of the trace. */
import type { Input } from '../../sim/index.ts';
import { replyBytes } from '../znodes/requests/frameBytes.ts';
import type { Reply } from '../znodes/requests/reply.ts';
import type { Request } from '../znodes/requests/request.ts';
import type { SessionMessage } from '../server/sessions/messages.ts';
import type { ClientOutbox, ZabVocabulary } from '../server/vocabulary.ts';
import type { WatchEvent } from '../znodes/watches/watches.ts';
import type { Client } from './clientState.ts';
import type { AskCommand } from './command.ts';
import type { Pending } from './failover.ts';
import { KernelTransport } from './kernelTransport.ts';
import { znodeStepPolicy } from './policy.ts';
import {
  begin,
  endSession,
  type Handle,
  moveTo,
  newHandle,
  onConnected,
  onLost,
  onMessage,
  onTimer,
  type SessionChange,
  type SessionDriver,
  submit,
} from './session.ts';

/** @param server - Another than the current one makes the client move, with its session; null: any. */
export function onAskCommand(
  self: Client,
  command: AskCommand,
  server: number | null,
  out: ClientOutbox,
): void {
  const isNew = self.handle === null;
  if (isNew && command.requests[0]?.type === 'closeSession') return; // Nothing to close.
  if (isNew) out.draw(1);
  const { timeoutMs, readOnly: acceptsReadOnly = self.rules.acceptsReadOnly } = command;
  const driver = new StoryDriver(
    self,
    self.handle ?? newHandle(server ?? self.servers[0] ?? 0, timeoutMs, { ...self.rules, acceptsReadOnly }),
    out,
  );
  const { handle } = driver;
  if (isNew) begin(handle, driver);
  else if (server !== null && server !== handle.server) moveTo(handle, server, driver);
  const waits = server === null && self.rules.awaitsServer ? 'first' : undefined;
  for (const request of command.requests) submit(handle, request, driver, waits);
}

/** @param input - From the connection or a timer of the handle. */
export function onHandleInput(self: Client, input: Input<ZabVocabulary>, out: ClientOutbox): void {
  if (self.handle === null) return;
  const driver = new StoryDriver(self, self.handle, out);
  const { handle } = driver;
  if (input.kind === 'message') {
    const message = input.message as SessionMessage;
    return isTooLarge(handle, message, out) ? onLost(handle, driver) : onMessage(handle, message, driver);
  }
  if (input.kind === 'connected') return onConnected(handle, driver);
  if (input.kind !== 'timer') return onLost(handle, driver);
  const timer = TIMERS.find((name) => znodeStepPolicy.timers[name] === input.timer) ?? 'silence';
  driver.isOwnExpiry = timer === 'expiry';
  onTimer(handle, timer, driver);
}

const TIMERS = ['ping', 'retry', 'expiry'] as const;

/** A server sends a reply of any size. Source: `ClientCnxnSocket.readLength`. */
function isTooLarge({ rules, server }: Handle, message: SessionMessage, out: ClientOutbox): boolean {
  const size = message.type === 'answer' ? replyBytes(message.reply) : 0;
  const max = rules.replyBytesMax;
  if (size > max) out.observe({ kind: 'limitExceeded', what: 'reply', peer: server, size, max });
  return size > max;
}

class StoryDriver implements SessionDriver {
  readonly transport: KernelTransport;
  readonly handle: Handle;
  isOwnExpiry = false;
  private readonly client: Client;
  private readonly out: ClientOutbox;

  /** Gives the client a copy of the handle to change: forked worlds share the old one. */
  constructor(client: Client, handle: Readonly<Handle>, out: ClientOutbox) {
    this.transport = new KernelTransport(client, znodeStepPolicy, out);
    this.handle = copyOf(handle);
    this.client = client;
    this.out = out;
    client.handle = this.handle;
  }

  send(connection: number, message: SessionMessage): void {
    this.out.send(connection, message);
  }

  answered({ xid, request }: Pending<Request>, reply: Reply): void {
    this.out.observe({ kind: 'requestAnswered', server: this.handle.server, xid, request, reply });
    if (request.type === 'closeSession') endSession(this.handle, 'closed', this);
  }

  lost({ xid, request }: Pending<Request>): void {
    this.out.observe({ kind: 'requestLost', server: this.handle.server, xid, request });
  }

  changed(change: SessionChange): void {
    const { server, session, timeoutMs, end, isReadOnly, queue, rules } = this.handle;
    if (end !== null) this.client.handle = null; // The next request opens a new session.
    const state = change === 'authFailed' ? 'closed' : change;
    this.out.observe({
      kind: 'sessionChanged',
      state,
      server,
      session: session?.id ?? null,
      timeoutMs,
      ...(state === 'connected' && isReadOnly && { isReadOnly }),
      ...(this.isOwnExpiry && { isOwnExpiry: true }),
    });
    if (end === null || queue.length === 0) return;
    // Requests that still wait were never sent, so a new session can take them.
    const next = new StoryDriver(this.client, newHandle(server, timeoutMs, rules), this.out);
    begin(next.handle, next);
    for (const { request, waits } of queue.toJSON()) submit(next.handle, request, next, waits);
  }

  watchFired(event: WatchEvent): void {
    this.out.observe({ kind: 'watchFired', server: this.handle.server, event });
  }
}

/** One literal for all copies: see `roles/leaderState.ts`. */
const copyOf = (handle: Readonly<Handle>): Handle => ({
  rules: handle.rules,
  isReadOnly: handle.isReadOnly,
  hasSeenWritable: handle.hasSeenWritable,
  server: handle.server,
  connection: handle.connection,
  isConnected: handle.isConnected,
  timeoutMs: handle.timeoutMs,
  lastZxid: handle.lastZxid,
  unanswered: handle.unanswered,
  nextXid: handle.nextXid,
  tries: handle.tries,
  session: handle.session,
  queue: handle.queue,
  watchers: handle.watchers,
  credentials: handle.credentials,
  end: handle.end,
});
