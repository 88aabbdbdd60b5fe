/**
 * Real clients over TCP, and a simulated ensemble that serves them: one port for each server. Virtual time follows the real clock, and can be
 * moved ahead.
 */
import type { Socket } from 'node:net';
import { OversizeFrame } from '../../model/wire/frames.ts';
import { MalformedFrame, type Server as ServerProcess } from '../../model/index.ts';
import type { Scenario } from '../../scenarios/index.ts';
import { LiveEnsemble, type News } from '../../scenarios/live/liveEnsemble.ts';
import { answerWord } from '../../scenarios/live/fourLetterWords/answer.ts';
import type { ServerPort } from '../../scenarios/live/fourLetterWords/serverInfo.ts';
import { type FourLetterWord, isFourLetterWord } from '../../scenarios/live/fourLetterWords/words.ts';
import { ClientPorts } from './clientPorts.ts';
import { dateText } from './dateText.ts';
import { environment } from './environment.ts';
import { afterResets } from './story.ts';
import type { Recorder } from './recorder.ts';

/** A server that is paused answers nothing: its clients can send this much before they must wait. */
const UNANSWERED_BYTES_MAX = 4_194_304;
/** A started server joins its ensemble within this time, or does not because there is no quorum. */
const JOIN_US = 3_000_000;

/** How a client begins that wants TLS. No request begins so: it would be too long. */
const TLS_HANDSHAKE = 22;
const TLS_MAJOR_VERSION = 3;
/** The fatal alert `handshake_failure`, which a client reports. */
const TLS_REFUSAL = Uint8Array.of(21, TLS_MAJOR_VERSION, 1, 0, 2, 2, 40);

export type ServerNews =
  | News
  /** A packet has closed its connection; it has a `size` if it was too large. */
  | { readonly kind: 'badPacket'; readonly server: number; readonly size: OversizeFrame['size'] | null };

export interface EnsembleServerOptions {
  /** The port of the first server; the others get the next ones. 0: any that are free. */
  readonly port: number;
  readonly host: string;
  /** Keeps what clients and tests do. It is closed with the server. */
  readonly recorder?: Recorder;
  /** Called when the leader changes, a session expires, or a packet closes a connection. */
  readonly onNews?: (news: ServerNews) => void;
}

interface Client {
  readonly socket: Socket;
  /** Since 1970. */
  readonly sinceMs: number;
  readonly server: number;
  /** Since it last heard of its server. */
  unansweredBytes: number;
  /** Null once it has sent something else than a four-letter word. */
  first: Uint8Array | null;
}

export class EnsembleServer {
  isClosed = false;
  private readonly scenario: Scenario;
  private readonly recorder: Recorder | null;
  private readonly onNews: (news: ServerNews) => void;
  private readonly ports: ClientPorts;
  private readonly clients = new Map<number, Client>();
  private ensemble: LiveEnsemble;
  private socketCount = 0;
  private beginCount = 0;
  private timer: NodeJS.Timeout | null = null;
  private soon: NodeJS.Immediate | null = null;
  /** Virtual time minus real time. */
  private offsetUs = 0;

  private constructor(scenario: Scenario, { host, recorder, onNews }: EnsembleServerOptions) {
    this.scenario = scenario;
    this.recorder = recorder ?? null;
    this.onNews = onNews ?? (() => {});
    this.ensemble = this.begin();
    this.ports = new ClientPorts(this.ensemble.servers, host, (socket, server) =>
      this.accept(socket, server),
    );
  }

  /** @throws ScenarioError about the story; or the error of the system where a port cannot be used. */
  static async start(scenario: Scenario, options: EnsembleServerOptions): Promise<EnsembleServer> {
    const { port, recorder } = options;
    const server = new EnsembleServer(scenario, options);
    try {
      await server.ports.open(port);
    } catch (error) {
      await server.close();
      throw error;
    }
    recorder?.keep();
    server.goOn();
    return server;
  }

  /** What clients connect to: `127.0.0.1:2181,127.0.0.1:2182`. */
  get connectString(): string {
    return this.ports.connectString;
  }

  get servers(): readonly number[] {
    return this.ensemble.servers;
  }

  get clientCount(): number {
    return this.clients.size;
  }

  /** `leader`, `follower`, `observer`, `standalone`, `looking`, or `down`. */
  modeOf(server: number): string {
    return this.ensemble.modeOf(server);
  }

  isPaused(server: number): boolean {
    return this.ensemble.isPaused(server);
  }

  isUp(server: number): boolean {
    return this.ensemble.isUp(server);
  }

  /** Waits until clients reach each server that runs. @throws ScenarioError if another process has taken a port meanwhile. */
  async untilOpen(): Promise<void> {
    await this.ports.untilOpen();
  }

  /** Makes something happen now: `kill 3`. @throws ScenarioError where it cannot. */
  intervene(text: string): void {
    this.catchUp();
    this.ensemble.give({ kind: 'do', text });
    this.goOn();
  }

  /** Lets time pass at once until the servers that run serve clients. */
  awaitService(): void {
    this.catchUp();
    const before = this.ensemble.nowUs;
    this.ensemble.awaitService(JOIN_US);
    this.offsetUs += this.ensemble.nowUs - before;
    this.goOn();
  }

  /** Lets time pass at once. */
  tick(us: number): void {
    this.catchUp();
    this.ensemble.give({ kind: 'tick', us });
    this.offsetUs += us;
    this.goOn();
  }

  /** Ends a session at once, or `all`: their clients hear that they have expired, now or when they connect again. @returns How many. */
  expire(session: string): number {
    this.catchUp();
    const before = this.ensemble.nowUs;
    try {
      return this.ensemble.expire(session, () => ++this.socketCount);
    } finally {
      this.offsetUs += this.ensemble.nowUs - before;
      this.goOn();
    }
  }

  /** An empty tree and new servers, at the same ports. Clients are disconnected, and their sessions are gone. */
  reset(): void {
    for (const { socket } of this.clients.values()) socket.destroy();
    this.clients.clear();
    this.endRecording();
    this.ensemble = this.begin();
    this.goOn();
  }

  async close(): Promise<void> {
    if (this.isClosed) return;
    this.isClosed = true;
    this.endRecording();
    this.recorder?.close();
    const { clients } = this;
    const closed = this.ports.close();
    for (const { socket } of clients.values()) socket.destroy();
    clients.clear();
    this.stopWaiting();
    await closed;
  }

  private begin(): LiveEnsemble {
    const { recorder } = this;
    const startedAt = Date.now();
    const scenario = afterResets(this.scenario, this.beginCount++);
    recorder?.begin(scenario, startedAt);
    const ensemble = new LiveEnsemble(
      scenario,
      recorder === null ? null : (input, place) => recorder.add(input, place),
    );
    ensemble.awaitService();
    ensemble.give({ kind: 'clocks', us: startedAt * 1_000 });
    this.offsetUs = ensemble.nowUs - realUs();
    // Its first election is not news.
    ensemble.takeNews();
    return ensemble;
  }

  private accept(socket: Socket, server: number): void {
    const id = ++this.socketCount;
    // The end of the connection follows an error, and is enough to know.
    socket.on('error', () => {});
    if (!this.ensemble.isUp(server)) {
      socket.destroy();
      return;
    }
    const client: Client = {
      socket,
      sinceMs: Date.now(),
      server,
      unansweredBytes: 0,
      first: new Uint8Array(0),
    };
    this.clients.set(id, client);
    socket.on('data', (bytes) => this.receive(id, client, bytes));
    socket.on('close', () => this.forget(id));
  }

  private receive(id: number, client: Client, bytes: Uint8Array): void {
    const { socket, server } = client;
    // The simulated server has closed this connection.
    if (!this.clients.has(id)) return;
    if (client.first !== null) {
      client.first = Buffer.concat([client.first, bytes]);
      if (client.first.length < 4) return;
      if (client.first[0] === TLS_HANDSHAKE && client.first[1] === TLS_MAJOR_VERSION) {
        socket.end(TLS_REFUSAL);
        return;
      }
      const word = Buffer.from(client.first.subarray(0, 4)).toString('latin1');
      const state = this.ensemble.serverAt(client.server);
      if (state !== null && isFourLetterWord(word, state.release.name)) {
        socket.end(this.answerWord(word, state));
        return;
      }
    }
    const received = client.first ?? bytes;
    client.first = null;
    try {
      this.catchUp();
      this.ensemble.give({ kind: 'bytes', connection: id, server, bytes: received });
      client.unansweredBytes += received.length;
      if (client.unansweredBytes > UNANSWERED_BYTES_MAX) socket.pause();
      this.goOnSoon();
    } catch (error) {
      if (!(error instanceof MalformedFrame)) throw error;
      socket.destroy();
      this.onNews({ kind: 'badPacket', server, size: error instanceof OversizeFrame ? error.size : null });
    }
  }

  private answerWord(word: FourLetterWord, state: Readonly<ServerProcess>): string {
    this.catchUp();
    const { traffic } = this.ensemble;
    const { id } = state;
    const mode = state.service.isReadOnly ? 'read-only' : this.ensemble.modeOf(id);
    return answerWord(word, { state, mode, traffic, port: this.portOf(id) });
  }

  private portOf(server: number): ServerPort {
    const connections = [...this.clients].flatMap(([id, { socket, sinceMs, server: own }]) => {
      const remote = `/${socket.remoteAddress}:${socket.remotePort}`;
      return own === server ? [{ id, address: remote, sinceMs }] : [];
    });
    return { port: this.ports.portOf(server), connections, environment: environment(), dateText };
  }

  private forget(id: number): void {
    if (!this.clients.delete(id)) return;
    this.catchUp();
    this.ensemble.give({ kind: 'closed', connection: id });
    this.goOnSoon();
  }

  /** Sockets that have something to read at the same moment are answered together. */
  private goOnSoon(): void {
    this.soon ??= setImmediate(() => this.goOn());
  }

  private stopWaiting(): void {
    if (this.timer !== null) clearTimeout(this.timer);
    if (this.soon !== null) clearImmediate(this.soon);
    this.timer = null;
    this.soon = null;
  }

  /** Virtual time is never behind real time. */
  private catchUp(): void {
    this.ensemble.advance(Math.max(this.ensemble.nowUs, Math.floor(realUs() + this.offsetUs)));
  }

  /** Answers what can be answered at once, and waits for what comes next. */
  private goOn(): void {
    this.catchUp();
    this.ensemble.settle();
    this.deliver();
    this.ports.follow((server) => this.ensemble.isUp(server));
    this.stopWaiting();
    const waitMs = (this.ensemble.nextUs - this.offsetUs - realUs()) / 1_000;
    this.timer = setTimeout(() => this.goOn(), Math.min(Math.max(waitMs, 0), 1_000));
  }

  private deliver(): void {
    for (const news of this.ensemble.takeNews()) this.onNews(news);
    for (const heard of this.ensemble.takeHeard()) {
      const client = this.clients.get(heard.connection);
      if (client === undefined) continue;
      if (heard.kind === 'closed') {
        this.clients.delete(heard.connection);
        // A client may never close its side.
        client.socket.destroySoon();
        continue;
      }
      client.socket.write(heard.bytes);
      if (client.unansweredBytes > UNANSWERED_BYTES_MAX) client.socket.resume();
      client.unansweredBytes = 0;
    }
  }

  /** What is under way ends first, as it does when the recording is replayed. */
  private endRecording(): void {
    if (this.recorder === null) return;
    this.catchUp();
    this.ensemble.settle();
    this.recorder.end(this.ensemble.summary());
  }
}

/** Not `performance`, which takes time to load. */
function realUs(): number {
  const [seconds, nanoseconds] = process.hrtime();
  return seconds * 1_000_000 + nanoseconds / 1_000;
}
