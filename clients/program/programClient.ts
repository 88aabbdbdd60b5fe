/** What a program gets: clients of the simulated ensemble, and virtual time. */
import type { ClientRequest } from '../../model/client/outcomes/replies.ts';
import { RandomChoices } from '../../scenarios/run/randomChoices.ts';
import type { Host, HostNews } from '../host/host.ts';
import type { ConnectionNews } from '../host/connectionLimit.ts';
import type { RefusalNews } from '../host/refusalNews.ts';
import type { AnnouncedState } from '../session/session.ts';
import { KeeperError } from '../session/zooKeeper.ts';
import { ClientHistory } from './clientHistory.ts';
import type { ClientPause } from './clientPauses.ts';
import { ClientProcess } from './clientProcess.ts';
import { nameOf } from './requestName.ts';
import { checkCall } from './programArguments.ts';
import { ProgramZooKeeper, type Transactions } from './programZooKeeper.ts';
import type { Waits } from './waits.ts';

export interface ConnectOptions {
  /** Of the session, in milliseconds; 4,000 by default. */
  readonly timeout?: number;
  /** The path that is the root for this client. */
  readonly root?: string;
  /** Whether it accepts a server without a leader; by default only if the story sets `readOnlyMode`. */
  readonly readOnly?: boolean;
}

/** What happens while a program runs, for its log. Clients are numbered from 1, in the order in which they connect. */
export type ProgramNews =
  | { readonly kind: 'said'; readonly text: string }
  | { readonly kind: 'paused'; readonly client: number; readonly forUs: number }
  /** The client has learnt it. */
  | {
      readonly kind: 'session';
      readonly client: number;
      readonly state: AnnouncedState;
    }
  /** The leader has ended it; the client does not know yet. */
  | { readonly kind: 'expired'; readonly client: number; readonly silentMs: number }
  | Extract<HostNews, { readonly kind: 'disturbed' | 'unfired' }>
  | { readonly kind: 'leader'; readonly server: number | null }
  | { readonly kind: 'process'; readonly server: number; readonly isUp: boolean }
  | RefusalNews
  | ConnectionNews;

export type NewsListener = (atUs: number, news: ProgramNews) => void;

export class ProgramClient {
  private readonly host: Host;
  private readonly seed: string;
  private readonly onNews: NewsListener;
  readonly history = new ClientHistory();
  /** How many calls of `connect` are under way. @internal */
  connecting = 0;
  /** @internal */
  readonly transactions: Transactions = { changes: 0, commits: 0 };
  private readonly own: ClientProcess;
  private readonly waits: Waits;
  private readonly clients: { readonly owner: ClientProcess; readonly zk: ProgramZooKeeper }[] = [];

  constructor(host: Host, waits: Waits, seed: string, onNews: NewsListener) {
    this.host = host;
    this.waits = waits;
    this.own = new ClientProcess(host, waits);
    this.seed = seed;
    this.onNews = onNews;
    host.onNews = (news) => {
      if (news.kind === 'badPacket') {
        const { server, size } = news;
        if (size !== null)
          this.tell({ kind: 'limit', server, what: 'request', size: size.bytes, max: size.bytesMax });
        return;
      }
      if ('remark' in news) return;
      if (news.kind !== 'expired') return this.tell(news);
      const client = 1 + this.clients.findIndex(({ zk }) => zk.session === news.session);
      if (client > 0) this.tell({ kind: 'expired', client, silentMs: news.silentMs });
    };
  }

  /** Opens a session. @throws KeeperError if it gets none before its timeout. */
  async connect(options: ConnectOptions = {}): Promise<ProgramZooKeeper> {
    checkCall('connect', arguments);
    const { timeout = 4_000, root = '/', readOnly } = options;
    const { clientRules } = this.host.ensemble.config.process;
    const { sleepers } = this.waits;
    sleepers.noteRequest('connect');
    const owner = new ClientProcess(this.host, this.waits);
    const client = this.clients.length + 1;
    // As ZooKeeper's own client does, so that not all of them use the same server.
    const servers = new RandomChoices(this.seed, `servers of client ${client}`).shuffled(this.host.servers);
    const zk = new ProgramZooKeeper(owner, {
      servers: servers.map(String),
      timeoutMs: timeout,
      root,
      transactions: this.transactions,
      rules: { ...clientRules, acceptsReadOnly: readOnly ?? clientRules.acceptsReadOnly },
      onState: (state) => this.tell({ kind: 'session', client, state }),
      onRefuse: (request) => {
        this.noteRequest(request);
        return this.waits.refuse();
      },
      onAsk: (session, request) => {
        this.noteRequest(request);
        if (sleepers.isOver) return () => {};
        const by = { client, session, from: this.now() };
        return this.history.ask(by, request, () => this.now());
      },
    });
    this.clients.push({ owner, zk });
    this.connecting++;
    const hasSession = await zk.begin();
    this.connecting--;
    if (!hasSession) throw new KeeperError('SESSIONEXPIRED', null);
    return zk;
  }

  /** How many clients have tried to connect. @internal */
  get clientCount(): number {
    return this.clients.length;
  }

  /** Virtual milliseconds since the run began. */
  now(): number {
    return this.host.nowUs / 1_000;
  }

  async sleep(ms: number): Promise<void> {
    checkCall('sleep', arguments);
    await this.own.sleep(ms);
  }

  log(...values: readonly unknown[]): void {
    this.tell({ kind: 'said', text: values.map(String).join(' ') });
  }

  /** For the story that the program runs in: clients are paused at these times, if there are that many. */
  pauseAt(pauses: readonly ClientPause[]): void {
    for (const { client, atUs, forUs } of pauses) {
      const pause = (): void => {
        const owner = this.clients[client - 1]?.owner;
        if (owner === undefined) return;
        owner.pause(forUs);
        this.tell({ kind: 'paused', client, forUs });
      };
      this.host.after(Math.max(0, atUs - this.host.nowUs) / 1_000, pause);
    }
  }

  private noteRequest(request: ClientRequest): void {
    const name = nameOf(request);
    if (name !== null) this.waits.sleepers.noteRequest(name, request);
  }

  private tell(news: ProgramNews): void {
    this.onNews(this.host.nowUs, news);
  }
}
