/**
 * A client: does what the story asks of it, one command after the other. If a command names its server, the client tries
 * no other. Otherwise it finds one by itself, and another when that fails. Requests are never sent twice.
 */
import { assert, AssertionError, assertNever, type Input } from '../../sim/index.ts';
import type { Operation, ZabMessage } from '../server/message.ts';
import { type ClientOutbox, isForServer, type ZabOutbox, type ZabVocabulary } from '../server/vocabulary.ts';
import type { Client, OwnCommand } from './clientState.ts';
import { connect, disconnect, expectReply, nextServer, retry } from './failover.ts';
import { Tap } from './faults/tap.ts';
import { KernelTransport } from './kernelTransport.ts';
import { anyServerPolicy, namedServerPolicy } from './policy.ts';
import { isRelayed, onRelayCommand, onRelayInput, type RelayInput } from './relay.ts';
import { onAskCommand, onHandleInput } from './storySession.ts';

const { retry: RECONNECT, silence: SILENCE } = anyServerPolicy.timers;

export function handleAsClient(self: Client, input: Input<ZabVocabulary>, out: ZabOutbox): void {
  if (input.drawn.length > 0) self.randomWord = input.drawn.at(-1) as number;
  const isDisturbed = self.faults !== null || (input.kind === 'command' && input.command.do === 'disturb');
  if (isDisturbed) new Tap(self, input, out, handleInput).run();
  else handleInput(self, input, out);
}

function handleInput(self: Client, input: Input<ZabVocabulary>, out: ClientOutbox): void {
  if (isOfHandle(self, input)) return onHandleInput(self, input, out);
  if (isOfRelay(self, input)) {
    self.relay = onRelayInput(self.relay, input as RelayInput, out);
    return;
  }
  switch (input.kind) {
    case 'boot':
      return;
    case 'command': {
      assert(!isForServer(input.command), 'other commands are for servers');
      assert(input.command.do !== 'disturb', 'the tap takes faults');
      const { command, peer, isAboutPeer = peer !== 0 } = input;
      const server = isAboutPeer ? peer : null;
      if (command.do === 'ask') return onAskCommand(self, command, server, out);
      if (command.do === 'relay') {
        self.relay = onRelayCommand(self.relay, command, peer, out);
        return;
      }
      self.queue = self.queue.push({ command, server });
      if (self.task === null) beginNext(self, out);
      return;
    }
    case 'connected':
      if (input.connection !== self.connection) return;
      self.isConnected = true;
      return out.send(input.connection, {
        type: 'connectRequest',
        lastZxidSeen: hasOwnSession(self) ? 0 : self.lastZxid,
      });
    case 'refused':
    case 'closed':
      if (input.connection !== self.connection) return;
      self.connection = null;
      return fail(self, input.kind === 'refused' ? 'refused' : 'connectionLoss', out);
    case 'message':
      if (input.connection === self.connection) onAnswer(self, input.message, out);
      return;
    case 'timer':
      return input.timer === RECONNECT
        ? connect(self, transportOf(self, out))
        : fail(self, 'connectionLoss', out);
    case 'accepted':
    case 'disk':
    case 'post':
    case 'datagram':
      return assert(false, 'a client has connections, and nothing else');
    default:
      return assertNever(input);
  }
}

function isOfHandle(self: Client, input: Input<ZabVocabulary>): boolean {
  switch (input.kind) {
    case 'timer':
      return input.timer !== RECONNECT && input.timer !== SILENCE;
    case 'connected':
    case 'refused':
    case 'closed':
    case 'message':
      return self.handle?.connection === input.connection;
    default:
      return false;
  }
}

function isOfRelay(self: Client, input: Input<ZabVocabulary>): boolean {
  switch (input.kind) {
    case 'connected':
    case 'refused':
    case 'closed':
    case 'message':
      return isRelayed(self.relay, input.connection);
    default:
      return false;
  }
}

function beginNext(self: Client, out: ClientOutbox): void {
  for (;;) {
    const task = self.queue.first();
    self.task = task ?? null;
    self.sentCount = 0;
    if (task === undefined) return;
    self.queue = self.queue.rest();
    const isClose = task.command.do === 'close';
    if (isClose && self.session === null) continue; // Nothing to close.
    if (!isClose && task.server === null && !choosesServer(self)) {
      out.observe({ kind: 'clientFails', server: 0, reason: 'refused' });
      continue;
    }
    const isThere = isClose || choosesServer(self) || self.server === task.server;
    if (self.session !== null && !hasOwnSession(self) && isThere) return goOn(self, out);
    if (self.connection !== null) leave(self, out);
    self.server = choosesServer(self) ? chosenServer(self) : (task.server ?? self.server);
    return connect(self, transportOf(self, out));
  }
}

/** Each client shuffles its list, so that not all of them begin with the same server. */
const chosenServer = ({ servers, server, id }: Client): number =>
  servers.includes(server) ? nextServer(server, servers) : (servers[id % servers.length] ?? 0);

/** Whether the command under way leaves the choice of the server to the client. */
const choosesServer = ({ task }: Client): boolean =>
  task !== null && 'through' in task.command && task.command.through === 'any';

const transportOf = (self: Client, out: ClientOutbox): KernelTransport =>
  new KernelTransport(self, choosesServer(self) ? anyServerPolicy : namedServerPolicy, out);

/** Whether the command under way has a session of its own, with a memory of its own. */
const hasOwnSession = ({ task }: Client): boolean =>
  task !== null && 'session' in task.command && task.command.session === 'own';

function fail(self: Client, reason: 'refused' | 'connectionLoss', out: ClientOutbox): void {
  const { server, task, unanswered } = self;
  leave(self, out);
  if (task === null) return; // An idle session's connection; the session stays open.
  if (choosesServer(self)) {
    if (unanswered.length > 0) out.observe({ kind: 'clientFails', server, reason });
    const isDone = self.sentCount > 0 && self.sentCount >= requestCount(task.command);
    return isDone ? beginNext(self, out) : retry(self, transportOf(self, out));
  }
  out.observe({ kind: 'clientFails', server, reason });
  beginNext(self, out);
}

function leave(self: Client, out: ClientOutbox): void {
  disconnect(self, transportOf(self, out));
  self.session = null;
}

function onAnswer(self: Client, message: ZabMessage, out: ClientOutbox): void {
  if (message.type === 'connectResponse') {
    self.session = message.session;
    self.tries = 0;
    if (choosesServer(self)) out.cancelTimer(SILENCE);
    return goOn(self, out);
  }
  if (message.type !== 'clientReply') return;
  const oldest = self.unanswered.first();
  assert(oldest?.xid === message.cxid, 'replies come in the order of the requests');
  self.unanswered = self.unanswered.rest();
  if (choosesServer(self)) out.cancelTimer(SILENCE);
  const { zxid, value, cxid, error } = message;
  const { server } = self;
  if (!hasOwnSession(self)) self.lastZxid = Math.max(self.lastZxid, zxid);
  const answered = { kind: 'clientAnswered', server, cxid, operation: oldest.request, zxid, value } as const;
  out.observe(error === undefined ? answered : { ...answered, error });
  if (oldest.request.type === 'closeSession') {
    if (!hasOwnSession(self)) self.lastZxid = 0;
    leave(self, out);
    return beginNext(self, out);
  }
  goOn(self, out);
}

/** Sends what the command still has to send; when all is answered, closes the session or moves on to the next command. */
function goOn(self: Client, out: ClientOutbox): void {
  const { task } = self;
  if (task === null) return;
  const { command } = task;
  const total = requestCount(command);
  const window = command.do === 'write' ? command.window : 1;
  while (self.sentCount < total && self.unanswered.length < window)
    ask(self, operationOf(command, self.sentCount), out);
  if (self.unanswered.length > 0) {
    if (choosesServer(self)) expectReply(self, transportOf(self, out));
    return;
  }
  const closes = command.do === 'close' || hasOwnSession(self);
  if (closes) return ask(self, { type: 'closeSession' }, out);
  beginNext(self, out);
}

function ask(self: Client, operation: Operation, out: ClientOutbox): void {
  const cxid = self.nextXid++;
  self.sentCount++;
  self.unanswered = self.unanswered.push({ xid: cxid, request: operation });
  out.observe({ kind: 'clientAsks', server: self.server, cxid, operation });
  if (self.connection !== null) out.send(self.connection, { type: 'clientRequest', cxid, operation });
}

function requestCount(command: OwnCommand): number {
  switch (command.do) {
    case 'write':
      return command.count;
    case 'read':
    case 'sync':
      return 1;
    case 'open':
    case 'close':
      return 0;
  }
}

export function operationOf(command: OwnCommand, index: number): Operation {
  switch (command.do) {
    case 'write':
      return {
        type: 'set',
        path: command.count === 1 ? command.path : `${command.path}${index}`,
        value: command.value,
      };
    case 'read':
      return { type: 'get', path: command.path };
    case 'sync':
      return { type: 'sync' };
    case 'open':
    case 'close':
      throw new AssertionError('opening and closing are not requests of their own');
  }
}
