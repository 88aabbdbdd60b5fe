/** Drives the session client for the znode steps of a story. Inputs come from the kernel, and results become rows of the trace. */
import type { Input } from '../../sim/index.ts';
import type { Reply } from '../requests/reply.ts';
import type { Request } from '../requests/request.ts';
import type { SessionMessage } from '../sessions/messages.ts';
import type { ClientOutbox, ZabVocabulary } from '../vocabulary.ts';
import type { WatchEvent } from '../watches/watches.ts';
import type { Client } from './clientState.ts';
import type { AskCommand } from './command.ts';
import type { Pending } from './failover.ts';
import { KernelTransport } from './kernelTransport.ts';
import { znodeStepPolicy } from './policy.ts';
import {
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
  const driver = new StoryDriver(
    self,
    self.handle ?? newHandle(self.servers[0] ?? 0, command.timeoutMs),
    out,
  );
  const { handle } = driver;
  const wanted = server ?? handle.server;
  if (isNew || wanted !== handle.server) moveTo(handle, wanted, driver);
  for (const request of command.requests) submit(handle, request, driver);
}

/** @param input - From the connection or a timer of the handle. */
export function onHandleInput(self: Client, input: Input<ZabVocabulary>, out: ClientOutbox): void {
  if (self.handle === null) return;
  const driver = new StoryDriver(self, self.handle, out);
  const { handle } = driver;
  if (input.kind === 'message') return onMessage(handle, input.message as SessionMessage, driver);
  if (input.kind === 'connected') return onConnected(handle, driver);
  if (input.kind !== 'timer') return onLost(handle, driver);
  const { ping, retry } = znodeStepPolicy.timers;
  onTimer(handle, input.timer === ping ? 'ping' : input.timer === retry ? 'retry' : 'silence', driver);
}

class StoryDriver implements SessionDriver {
  readonly transport: KernelTransport;
  readonly handle: Handle;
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
    const { server, session, timeoutMs, end } = this.handle;
    if (end !== null) this.client.handle = null; // The next request opens a new session.
    const state = change === 'authFailed' ? 'closed' : change;
    this.out.observe({ kind: 'sessionChanged', state, server, session: session?.id ?? null, timeoutMs });
  }

  watchFired(event: WatchEvent): void {
    this.out.observe({ kind: 'watchFired', server: this.handle.server, event });
  }
}

/** One literal for all copies: see `leading/leaderState.ts`. */
const copyOf = (handle: Readonly<Handle>): Handle => ({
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
