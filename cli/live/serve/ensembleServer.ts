/** The TCP transport of a host: one port for each simulated server, for real clients and four-letter words. */
import type { Socket } from 'node:net';
import { lineOf } from '../../../model/index.ts';
import type { Account } from '../../../scenarios/run/account/account.ts';
import type { Scenario } from '../../../scenarios/story/authored/scenario.ts';
import { answerWord } from '../../../apps/serve/fourLetterWords/answer.ts';
import { isFourLetterWord, refusalOfWord } from '../../../apps/serve/fourLetterWords/words.ts';
import type { ClientAccess } from '../../../scenarios/story/inputs/clientAccess.ts';
import { Host, type HostNews } from '../../../clients/host/host.ts';
import { Judge } from '../../../clients/host/judge.ts';
import { withSpare } from '../../../apps/serve/members.ts';
import type { InputRecorder } from '../../../scenarios/story/inputs/liveInput.ts';
import { listServers } from '../../../scenarios/story/resolve/listServers.ts';
import { readsClientPort, reportedMode } from '../../../model/server/portAnswers.ts';
import { ClientPorts } from './clientPorts.ts';
import { realClock } from './realClock.ts';
import { RequestGate } from './requestGate.ts';
import { arch, homedir, release, totalmem, type, freemem } from 'node:os';

/** How a client begins that wants TLS. No request begins so: it would be too long. */
const TLS_HANDSHAKE = 22;
const TLS_MAJOR_VERSION = 3;
/** The fatal alert `handshake_failure`, which a client reports. */
const TLS_REFUSAL = Uint8Array.of(21, TLS_MAJOR_VERSION, 1, 0, 2, 2, 40);

export type ServerNews = Exclude<HostNews, { readonly kind: 'process' }>;

export interface EnsembleServerOptions extends ClientAccess {
  /** By default one that judges the built-in properties. */
  readonly judge?: Judge;
  /** One for each server, or that of the first. 0: any that is free. */
  readonly port: number | readonly number[];
  readonly host: string;
  /** Keeps what clients and tests do. It is closed with the server. */
  readonly recorder?: InputRecorder | null;
  /** Called when the leader changes, a session expires, or a server refuses something. */
  readonly onNews?: (news: ServerNews) => void;
}

interface Client {
  readonly id: number;
  readonly server: number;
  /** Since 1970. */
  readonly sinceMs: number;
}

export class EnsembleServer {
  isClosed = false;
  readonly host: Host;
  private readonly ports: ClientPorts;
  private readonly whitelist: string | undefined;
  private readonly clients = new Map<Socket, Client>();

  private constructor(host: Host, ports: ClientPorts, whitelist: string | undefined) {
    this.whitelist = whitelist;
    this.host = host;
    this.ports = ports;
  }

  /** @throws ScenarioError about the story; or the error of the system where a port cannot be used. */
  static async start(scenario: Scenario, options: EnsembleServerOptions): Promise<EnsembleServer> {
    const { port, recorder = null, onNews, judge = new Judge(), superDigest, whitelist } = options;
    const story = withSpare(scenario);
    const members = listServers(story.ensemble)
      .map(({ id }) => id)
      .sort((a, b) => a - b);
    // `/zookeeper/config` lists the ports, so they are opened first. A client that is that early must try again.
    let accept = (socket: Socket, _server: number): void => void socket.destroy();
    const ports = new ClientPorts(
      { members, spare: story.ensemble.spare ?? [] },
      options.host,
      (socket, id) => accept(socket, id),
    );
    let host: Host;
    try {
      await ports.open(port);
      const ensemble = { ...story.ensemble, clientAddresses: ports.addresses };
      host = new Host({ ...story, ensemble }, { clock: realClock, recorder, judge, superDigest });
    } catch (error) {
      await ports.close();
      recorder?.close();
      throw error;
    }
    const server = new EnsembleServer(host, ports, whitelist);
    accept = (socket, id) => server.accept(socket, id);
    host.onReconfigured = () => queueMicrotask(() => server.updatePorts());
    // Ports follow afterwards: a server may end and start many times within one `tick`.
    host.onNews = (news) =>
      news.kind === 'process' ? queueMicrotask(() => server.updatePorts()) : onNews?.(news);
    host.start();
    server.updatePorts();
    return server;
  }

  /** What clients connect to: `127.0.0.1:2181,127.0.0.1:2182`. */
  get connectString(): string {
    return this.ports.connectString;
  }

  /** Of all runs since its start, across resets. */
  get account(): Account {
    if (!this.isClosed) this.host.settle();
    return this.host.judge?.ofAll(this.host.ensemble) ?? [];
  }

  /** Waits until clients reach each server that runs. @throws ScenarioError if another process has taken a port meanwhile. */
  async untilOpen(): Promise<void> {
    this.updatePorts();
    await this.ports.untilOpen();
  }

  async close(): Promise<void> {
    if (this.isClosed) return;
    this.isClosed = true;
    this.host.end();
    const closed = this.ports.close();
    for (const socket of this.clients.keys()) socket.destroy();
    await closed;
  }

  private updatePorts(): void {
    if (this.isClosed) return;
    const askedOf = (id: number): number | null => {
      const server = this.host.ensemble.serverAt(id);
      return (server === null ? null : lineOf(server.config.membership, id)?.client?.port) || null;
    };
    this.ports.follow((server) => this.host.isUp(server), askedOf);
    // The model knows only the connections that have begun a session.
    for (const [socket, { server }] of this.clients) if (!this.host.isUp(server)) hangUp(socket);
  }

  private accept(socket: Socket, server: number): void {
    const { host } = this;
    const gate = new RequestGate(socket, (bytes) => {
      host.beforeInput();
      connection.send(bytes);
    });
    /** Null once it has sent something other than a four-letter word. */
    let first: Buffer | null = Buffer.alloc(0);
    const listener = {
      opened: () => {},
      received: (bytes: Uint8Array) => gate.reply(bytes),
      closed: () => hangUp(socket),
    };
    const connection = host.connect(String(server), listener, socket.remoteAddress);
    this.clients.set(socket, { id: connection.id, server, sinceMs: Date.now() });
    // The end of the connection follows an error, and is enough to know.
    socket.on('error', () => {});
    socket.on('close', () => {
      this.clients.delete(socket);
      if (this.isClosed) return;
      gate.end();
      host.catchUp();
      connection.end();
    });
    socket.on('data', (bytes: Buffer) => {
      if (socket.writableEnded) return;
      if (first !== null) {
        host.catchUp();
        first = Buffer.concat([first, bytes]);
        if (first.length < 4) return;
        if (this.answersWithoutSession(socket, first, server, connection.id)) return;
      }
      gate.add(first ?? bytes);
      first = null;
    });
  }

  /** @returns Whether a connection begins with a four-letter word or a TLS handshake. A paused server answers when it resumes. */
  private answersWithoutSession(socket: Socket, first: Buffer, server: number, connection: number): boolean {
    const { host } = this;
    const isTls = first[0] === TLS_HANDSHAKE && first[1] === TLS_MAJOR_VERSION;
    const word = first.toString('latin1', 0, 4);
    const release = host.ensemble.serverAt(server)?.release.name;
    if (!isTls && (release === undefined || !isFourLetterWord(word, release))) return false;
    const answer = (): void => {
      if (host.isOpen(connection)) socket.end(isTls ? TLS_REFUSAL : this.replyTo(word, server));
    };
    const isSilent = (): boolean => {
      const state = host.ensemble.serverAt(server);
      return host.isPaused(server) || (state !== null && !readsClientPort(state));
    };
    if (!isSilent()) answer();
    else {
      // `echo ruok | nc` closes its side at once, and still waits for the reply.
      socket.allowHalfOpen = true;
      socket.removeAllListeners('data');
      void host.until(() => !isSilent() || socket.destroyed).then(answer);
    }
    return true;
  }

  private replyTo(word: string, server: number): string {
    const { ensemble } = this.host;
    const state = ensemble.serverAt(server);
    if (state === null || !isFourLetterWord(word, state.release.name)) return '';
    const refusal = refusalOfWord(word, state, this.whitelist);
    if (refusal !== null) return refusal;
    const connections = [...this.clients]
      .filter(([socket, client]) => client.server === server && !socket.writableEnded)
      .map(([socket, client]) => ({ ...client, address: `/${socket.remoteAddress}:${socket.remotePort}` }));
    return answerWord(word, {
      state,
      mode: reportedMode(state),
      traffic: ensemble.traffic,
      port: { port: this.ports.portOf(server), connections, environment: environment() },
    });
  }
}

/** A client that has not read its last replies by then does not get them. */
const LINGER_MS = 1_000;

/** A client may never close its side, or never read. */
function hangUp(socket: Socket): void {
  socket.destroySoon();
  if (socket.writableLength > 0) setTimeout(() => socket.destroy(), LINGER_MS).unref();
}

const environment = (): Readonly<Record<string, string>> => ({
  'host.name': 'localhost',
  'os.name': type(),
  'os.arch': arch(),
  'os.version': release(),
  'user.home': homedir(),
  'user.dir': process.cwd(),
  'os.memory.free': `${megabytes(freemem())}MB`,
  'os.memory.max': `${megabytes(totalmem())}MB`,
  'os.memory.total': `${megabytes(process.memoryUsage.rss())}MB`,
});

const megabytes = (bytes: number): number => Math.round(bytes / 1_048_576);
