/** The TCP transport of a host: one port for each simulated server, for real clients and four-letter words. */
import type { Socket } from 'node:net';
import type { Scenario } from '../../../scenarios/index.ts';
import { answerWord } from '../../../scenarios/live/fourLetterWords/answer.ts';
import { isFourLetterWord } from '../../../scenarios/live/fourLetterWords/words.ts';
import { Host, type HostNews } from '../../../scenarios/live/host.ts';
import type { InputRecorder } from '../../../scenarios/story/inputs/liveInput.ts';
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

export interface EnsembleServerOptions {
  /** The port of the first server; the others get the next ones. 0: any that are free. */
  readonly port: number;
  readonly host: string;
  /** Keeps what clients and tests do. It is closed with the server. */
  readonly recorder?: InputRecorder | null;
  /** Called when the leader changes, a session expires, or a packet closes a connection. */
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
  private readonly clients = new Map<Socket, Client>();

  private constructor(host: Host, address: string) {
    this.host = host;
    this.ports = new ClientPorts(host.servers, address, (socket, server) => this.accept(socket, server));
  }

  /** @throws ScenarioError about the story; or the error of the system where a port cannot be used. */
  static async start(scenario: Scenario, options: EnsembleServerOptions): Promise<EnsembleServer> {
    const { port, recorder = null, onNews } = options;
    const host = new Host(scenario, { clock: realClock, recorder });
    const server = new EnsembleServer(host, options.host);
    try {
      await server.ports.open(port);
    } catch (error) {
      await server.close();
      throw error;
    }
    // Ports follow afterwards: a server may end and start many times within one `tick`.
    host.onNews = (news) =>
      news.kind === 'process' ? queueMicrotask(() => server.updatePorts()) : onNews?.(news);
    host.start();
    return server;
  }

  /** What clients connect to: `127.0.0.1:2181,127.0.0.1:2182`. */
  get connectString(): string {
    return this.ports.connectString;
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
    if (!this.isClosed) this.ports.follow((server) => this.host.isUp(server));
  }

  private accept(socket: Socket, server: number): void {
    const { host } = this;
    const gate = new RequestGate(socket, (bytes) => {
      host.catchUp();
      connection.send(bytes);
    });
    /** Null once it has sent something other than a four-letter word. */
    let first: Buffer | null = Buffer.alloc(0);
    const connection = host.connect(String(server), {
      opened: () => {},
      received: (bytes) => gate.reply(bytes),
      // A client may never close its side.
      closed: () => socket.destroySoon(),
    });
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
    socket.on('data', (bytes) => {
      if (socket.writableEnded) return;
      if (first !== null) {
        host.catchUp();
        first = Buffer.concat([first, bytes]);
        if (first.length < 4) return;
        const reply = this.replyWithoutSession(first, server);
        if (reply !== null) return void socket.end(reply);
      }
      gate.add(first ?? bytes);
      first = null;
    });
  }

  /** @returns The reply to a four-letter word or a TLS handshake; null if a connection begins with neither. */
  private replyWithoutSession(first: Buffer, server: number): Uint8Array | string | null {
    if (first[0] === TLS_HANDSHAKE && first[1] === TLS_MAJOR_VERSION) return TLS_REFUSAL;
    const { ensemble } = this.host;
    const word = first.toString('latin1', 0, 4);
    const state = ensemble.serverAt(server);
    if (state === null || !isFourLetterWord(word, state.release.name)) return null;
    const connections = [...this.clients]
      .filter(([socket, client]) => client.server === server && !socket.writableEnded)
      .map(([socket, client]) => ({ ...client, address: `/${socket.remoteAddress}:${socket.remotePort}` }));
    return answerWord(word, {
      state,
      mode: state.service.isReadOnly ? 'read-only' : ensemble.modeOf(server),
      traffic: ensemble.traffic,
      port: { port: this.ports.portOf(server), connections, environment: environment() },
    });
  }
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
