/**
 * Stands between a client process and its connections, once a fault has named one of its clients. The client itself is unchanged: it sees
 * connections that close and replies that do not come.
 */
import type { ConnectionId, Input, ProcessId } from '../../../sim/index.ts';
import type { ZabMessage } from '../../server/message.ts';
import { type ClientRequest, isSuccess, requestOf, takesZxid } from '../outcomes/replies.ts';
import type { ClientOutbox, ZabOutbox, ZabVocabulary } from '../../server/vocabulary.ts';
import type { Client } from '../clientState.ts';
import type { ClientDisturbed } from '../../server/sessions/observation.ts';
import {
  type ClientName,
  type DisturbCommand,
  disturbanceIn,
  type RequestFault,
  type RequestPattern,
  type Trigger,
} from './clientFault.ts';
import { type ClientLink, isNamed, linkOf, linksOf, requestAt, sessionsOf } from './clientLinks.ts';
import { type FaultState, type Isolation, noFaults } from './faultState.ts';
import { fitsPattern, isUnder, operationOf, parentOf, pathsOf } from './requestPattern.ts';
import { route } from './routes.ts';
import { equalValues } from '../../../sim/data/equalValues.ts';

type ClientInput = Input<ZabVocabulary>;
type Handler = (self: Client, input: ClientInput, out: ClientOutbox) => void;

/** A late write is committed after this time, if its client does not look for it. */
const LATE_US_MAX = 4_000_000;
/** A search can take several reads. */
const SEARCH_US = 250_000;

/** For one input. */
export class Tap {
  private readonly self: Client;
  private readonly input: ClientInput;
  private readonly out: ZabOutbox;
  private readonly handle: Handler;
  /** What the client has sent, until its handler has returned; null: it has closed the connection. */
  private readonly sent: { readonly connection: ConnectionId; readonly message: ZabMessage | null }[] = [];
  private readonly broken: ConnectionId[] = [];

  constructor(self: Client, input: ClientInput, out: ZabOutbox, handle: Handler) {
    this.self = self;
    this.input = input;
    this.out = out;
    this.handle = handle;
  }

  run(): void {
    const { input } = this;
    if (input.kind === 'message') this.receive(input.connection, input.message);
    else if (input.kind === 'closed') this.receive(input.connection, null);
    else if (input.kind !== 'command') this.give(input);
    else if (input.command.do === 'disturb') this.disturb(input.command, input.peer);
    else this.give({ ...input, peer: this.routed(input) });
  }

  private get faults(): FaultState {
    return this.self.faults ?? noFaults;
  }

  private change(changes: Partial<FaultState>): void {
    this.self.faults = { ...this.faults, ...changes };
  }

  private routed({ command, peer }: Extract<ClientInput, { readonly kind: 'command' }>): ProcessId {
    if (command.do !== 'relay' || command.message === 'close' || command.message.type !== 'openSession')
      return peer;
    const { server, dials } = route(this.self, this.faults, command.message.asked.session?.id ?? null, peer);
    this.change({ dials });
    return server;
  }

  /** Lets the client handle an input, and then passes on what it has sent. */
  private give(input: ClientInput): void {
    const { out, sent } = this;
    this.handle(this.self, input, {
      send: (connection, message) => void sent.push({ connection, message }),
      close: (connection) => void sent.push({ connection, message: null }),
      open: (...dial) => out.open(...dial),
      resolve: (peer) => out.resolve(peer),
      setTimer: (...timer) => out.setTimer(...timer),
      cancelTimer: (...timer) => out.cancelTimer(...timer),
      draw: (count) => out.draw(count),
      observe: (observation) => out.observe(observation),
    });
    for (const { connection, message } of sent.splice(0)) {
      if (message === null) out.close(connection);
      else this.send(connection, message);
    }
    const { held } = this.faults;
    if (held.length > 0)
      this.change({ held: held.filter(({ connection }) => linkOf(this.self, connection) !== null) });
  }

  private giveOwn(fields: object): void {
    const { clockUs, elapsedUs } = this.input;
    this.give({ clockUs, elapsedUs, drawn: [], ...fields } as unknown as ClientInput);
  }

  private send(connection: ConnectionId, message: ZabMessage): void {
    if (this.broken.includes(connection)) return;
    const link = linkOf(this.self, connection);
    if (link === null) return this.out.send(connection, message);
    if (this.isKeptBack(link, message, 'toServer')) return;
    const request =
      message.type === 'ask'
        ? message.request
        : message.type === 'clientRequest'
          ? requestOf(message.operation)
          : null;
    if (request === null) return this.out.send(connection, message);
    this.noteRequest(link, request);
    const fault = this.fire(link, request, ['request']);
    if (fault === 'commitLate') this.stall(link, request);
    if (fault !== 'loseRequest') this.out.send(connection, message);
    if (fault !== null) this.breakOff(link);
  }

  /** @param message - Null: the server has closed the connection. */
  private receive(connection: ConnectionId, message: ZabMessage | null): void {
    const link = linkOf(this.self, connection);
    if (link === null || this.isKeptBack(link, message, 'toClient')) return;
    if (message === null) return this.breakOff(link);
    if (message.type === 'answer' || message.type === 'clientReply') {
      const request = requestAt(
        this.self,
        connection,
        message.type === 'answer' ? message.xid : message.cxid,
      );
      const isDone = message.type === 'answer' ? isSuccess(message.reply) : message.error === undefined;
      if (request !== null && this.fire(link, request, isDone ? ['reply', 'success'] : ['reply']) !== null)
        return this.breakOff(link);
    }
    this.giveOwn({ kind: 'message', connection, peer: link.server, message });
  }

  /** Both ends see that the connection is closed. What was sent before still reaches the server. */
  private breakOff({ connection, server }: ClientLink): void {
    this.broken.push(connection);
    this.out.close(connection);
    this.giveOwn({ kind: 'closed', connection, peer: server, reason: 'reset' });
  }

  private isolationOf(link: ClientLink): Isolation | undefined {
    return this.faults.isolations.findLast(
      ({ client, reaches }) => isNamed(link, client) && !reaches.includes(link.server),
    );
  }

  private isKeptBack(link: ClientLink, message: ZabMessage | null, way: 'toClient' | 'toServer'): boolean {
    const isolation = this.isolationOf(link);
    if (isolation === undefined) return false;
    const held = { connection: link.connection, message, isToClient: way === 'toClient' };
    if (isolation.refuses) this.breakOff(link);
    else this.change({ held: [...this.faults.held, held] });
    return true;
  }

  /** Counts a request or its reply. @returns What becomes of it; of several faults, the one that was armed first. */
  private fire(
    link: ClientLink,
    request: ClientRequest,
    moments: readonly RequestPattern['at'][],
  ): RequestFault | null {
    const before = this.faults.armed;
    const armed = before.map((one) => {
      const { pattern } = one.trigger;
      const counts =
        moments.includes(pattern.at) && isNamed(link, one.client) && fitsPattern(request, pattern);
      return counts ? { ...one, left: one.left - 1 } : one;
    });
    const own = armed.find(({ left, trigger }) => left <= 0 && typeof trigger.action === 'string');
    // The others that want this request get the next one.
    const fired = armed.filter(
      (one) => one === own || (one.left <= 0 && typeof one.trigger.action !== 'string'),
    );
    this.change({
      armed: armed
        .filter((one) => !fired.includes(one))
        .map((one) => ({ ...one, left: Math.max(1, one.left) })),
    });
    for (const { trigger } of fired) this.act(trigger, link, request);
    for (const one of armed)
      if (!before.includes(one)) this.share(one.trigger, { hasFired: fired.includes(one) });
    return (own?.trigger.action as RequestFault | undefined) ?? null;
  }

  private share({ shared }: Trigger, { hasFired }: { readonly hasFired: boolean }): void {
    if (shared === undefined) return;
    const command = { do: 'disturb', client: 'all', fault: { kind: 'counted', id: shared.id, hasFired } };
    for (const process of shared.processes)
      if (process !== this.self.id) this.out.cause({ kind: 'command', process, command }, 0);
  }

  private act({ text, action }: Trigger, { client }: ClientLink, request: ClientRequest): void {
    this.out.observe({
      kind: 'clientDisturbed',
      client,
      fault: typeof action === 'string' ? action : 'trigger',
      trigger: text,
      operation: operationOf(request),
      path: pathsOf(request)[0] ?? null,
    });
    for (const { fault, afterUs } of typeof action === 'string' ? [] : action) {
      const command = disturbanceIn(fault);
      const process = this.self.id;
      const isOwn = command?.client === 'any' && fault.kind === 'command';
      this.out.cause(isOwn ? { ...fault, process, command: { ...command, client } } : fault, afterUs);
    }
  }

  /** The disks of all servers stall, so the write is proposed and not committed. */
  private stall({ client, server, connection }: ClientLink, request: ClientRequest): void {
    const name = `${client}/${connection}`;
    for (const process of this.self.servers)
      this.out.cause({ kind: 'command', process, command: { do: 'stallLog', name, isOver: false } }, 0);
    this.endStall(name, LATE_US_MAX);
    // The clients of a story choose their servers themselves.
    if (this.self.relay.clientCount > 0 && this.self.servers.length > 2) {
      const command = { do: 'disturb', client, fault: { kind: 'leads' } };
      this.out.cause({ kind: 'command', process: this.self.id, about: 'leader', command }, 0);
    }
    const write = { name, client, paths: pathsOf(request), leftServer: server, wasSought: false };
    this.change({ late: [...this.faults.late, write] });
  }

  private endStall(name: string, afterUs: number): void {
    for (const process of this.self.servers)
      this.out.cause({ kind: 'command', process, command: { do: 'stallLog', name, isOver: true } }, afterUs);
  }

  /** A write or a sync would wait for the late write, so it ends the stall. Reads near that write end it soon. */
  private noteRequest({ client }: ClientLink, request: ClientRequest): void {
    const { late } = this.faults;
    const write = late.find((one) => one.client === client);
    if (write === undefined) return;
    const others = late.filter((one) => one !== write);
    if (takesZxid(request) || request.type === 'sync') {
      this.endStall(write.name, 0);
      return this.change({ late: others });
    }
    const seeks = pathsOf(request).some((read) =>
      write.paths.some(
        (path) => read === parentOf(path) || isUnder(read, path) || parentOf(read) === parentOf(path),
      ),
    );
    if (seeks && !write.wasSought) this.endStall(write.name, SEARCH_US);
    this.change({ late: [...others, { ...write, leftServer: null, wasSought: write.wasSought || seeks }] });
  }

  private disturb({ client, fault, keeps = [] }: DisturbCommand, peer: ProcessId): void {
    const { faults } = this;
    const links = linksOf(this.self).filter((link) => isNamed(link, client));
    switch (fault.kind) {
      case 'arm': {
        const { trigger } = fault;
        return this.change({ armed: [...faults.armed, { client, trigger, left: trigger.pattern.nth }] });
      }
      case 'counted': {
        const armed = faults.armed.flatMap((one) => {
          if (one.trigger.shared?.id !== fault.id) return [one];
          return fault.hasFired ? [] : [{ ...one, left: Math.max(1, one.left - 1) }];
        });
        return this.change({ armed });
      }
      case 'leads':
        return this.change({
          late: faults.late.map((one) => (one.client === client ? { ...one, leader: peer } : one)),
        });
      case 'disconnect':
        for (const link of links) {
          this.report(link.client, 'disconnect');
          this.breakOff(link);
        }
        return;
      case 'isolate':
        return this.isolate({ ...fault, client, sinceUs: this.input.elapsedUs }, links);
      case 'overdue':
        // A client that is back may have a new session.
        if (faults.isolations.some((one) => one.client === client && one.sinceUs === fault.sinceUs))
          this.expire(client);
        return;
      case 'rejoin':
        return this.rejoin(client, keeps);
      case 'expire':
        return this.expire(client);
      case 'move':
        return this.move(client, fault.servers.length > 0 ? fault.servers : [peer], links);
    }
  }

  private isolate(isolation: Isolation, links: readonly ClientLink[]): void {
    const { client, sinceUs, expiresAfterUs } = isolation;
    this.report(client, 'isolate');
    this.change({ isolations: [...this.faults.isolations, isolation] });
    for (const link of links) if (this.isolationOf(link)?.refuses === true) this.breakOff(link);
    if (expiresAfterUs === undefined) return;
    const command = { do: 'disturb', client, fault: { kind: 'overdue', sinceUs } };
    this.out.cause({ kind: 'command', process: this.self.id, command }, expiresAfterUs);
  }

  private rejoin(name: ClientName, keeps: readonly DisturbCommand[]): void {
    const { isolations, held } = this.faults;
    const ended = isolations.filter(({ client }) => name === 'all' || client === name);
    for (const { client, fault } of keeps) {
      const index = ended.findIndex((one) => equalValues(one, { ...fault, client, sinceUs: one.sinceUs }));
      if (index >= 0) ended.splice(index, 1);
    }
    this.change({ isolations: isolations.filter((one) => !ended.includes(one)), held: [] });
    for (const { client, expires } of ended) {
      if (!this.faults.isolations.some((one) => one.client === client || one.client === 'all'))
        this.report(client, 'rejoin');
      if (expires) this.expire(client);
    }
    for (const { connection, message, isToClient } of held) {
      if (isToClient) this.receive(connection, message);
      else if (message !== null) this.send(connection, message);
    }
  }

  private expire(name: ClientName): void {
    for (const { session } of sessionsOf(this.self).filter((one) => isNamed(one, name)))
      for (const process of this.self.servers)
        this.out.cause({ kind: 'command', process, command: { do: 'expire', session } }, 0);
  }

  private move(client: ClientName, servers: readonly ProcessId[], links: readonly ClientLink[]): void {
    const [server = 0] = servers;
    // A word such as `leader` may have matched no server.
    if (!this.self.servers.includes(server)) return;
    const { handle } = this.self;
    const routes = this.faults.routes.filter((one) => client !== 'all' && one.client !== client);
    this.change({ routes: [...routes, { client, servers }], dials: {} });
    for (const link of links.filter((one) => !servers.includes(one.server))) {
      this.report(link.client, 'move');
      if (link.connection !== handle?.connection) this.breakOff(link);
      else {
        const command = { do: 'ask', requests: [], timeoutMs: handle.timeoutMs };
        this.giveOwn({ kind: 'command', command, peer: server, isAboutPeer: true });
      }
    }
  }

  private report(name: ClientName, fault: ClientDisturbed['fault']): void {
    const { self } = this;
    const known = sessionsOf(self).find(({ session }) => session === name)?.client;
    const isOfStory = self.relay.clientCount === 0 && (self.handle !== null || self.connection !== null);
    const client = typeof name === 'number' ? name : (known ?? (isOfStory ? self.id : 0));
    this.out.observe({ kind: 'clientDisturbed', client, fault, trigger: null, operation: null, path: null });
  }
}
