/** The clients of the shell, by name: each has a session of its own, and one of them is in use. */
import { assert } from '../../../sim/index.ts';
import type { Context } from '../../terminal/context.ts';
import type { SessionEvent } from '../../../clients/session/session.ts';
import type { Surroundings } from '../../../clients/host/surroundings.ts';
import { ZooKeeper } from '../../../clients/session/zooKeeper.ts';
import { CommandError } from '../../../scenarios/story/intervention/zkCli/parse.ts';
import type { Host } from '../../../clients/host/host.ts';

/** Servers, and the path that is the client's root. */
export interface Target {
  readonly servers: readonly string[];
  readonly root: string;
}

export interface Place {
  readonly surroundings: Surroundings;
  /** Null: the servers are real. */
  readonly simulation: Host | null;
  /** @returns What `connect` means by a text; null where it is not a server. */
  readonly targetOf: (text: string) => Target | null;
}

interface Client {
  readonly target: Target;
  readonly zooKeeper: ZooKeeper;
}

export interface ClientsOptions {
  readonly place: Place;
  readonly target: Target;
  readonly timeoutMs: number;
  readonly context: Context;
  /** @param client - Whose event it is. */
  readonly onEvent: (event: SessionEvent, client: string) => void;
}

export class Clients {
  /** The one in use. */
  name = '1';
  private readonly options: ClientsOptions;
  private readonly byName = new Map<string, Client>();

  constructor(options: ClientsOptions) {
    this.options = options;
    this.open(options.target);
  }

  get current(): Client {
    const client = this.byName.get(this.name);
    assert(client !== undefined, 'the constructor and `use` open the client');
    return client;
  }

  /** Gives the client in use a new session. @param server - By default that of the last one. */
  async connect(server: string | null): Promise<void> {
    const target = this.targetOf(server);
    await this.current.zooKeeper.session.close();
    await this.begin(target);
  }

  /** Continues as another client. @param server - Where it gets a new session; null: it keeps the one that it has. */
  async use(name: string, server: string | null): Promise<void> {
    const target = this.targetOf(server);
    this.name = name;
    const known = this.byName.get(name);
    if (known !== undefined && server === null) return;
    await known?.zooKeeper.session.close();
    await this.begin(target);
  }

  /** Gives all clients new sessions: new servers refuse a client that has seen more than they have. */
  reopen(): void {
    const { name } = this;
    for (const [other, { target, zooKeeper }] of this.byName) {
      void zooKeeper.session.close();
      this.name = other;
      this.open(target);
    }
    this.name = name;
  }

  async close(): Promise<void> {
    for (const { zooKeeper } of this.byName.values()) await zooKeeper.session.close();
  }

  /** @throws CommandError where the text is not a server. */
  private targetOf(server: string | null): Target {
    const { place, context } = this.options;
    const target = server === null ? this.current.target : place.targetOf(server);
    if (target !== null) return target;
    throw new CommandError(context.text({ id: 'shell.server', params: { found: server ?? '' } }));
  }

  /** @throws CommandError if could not connect to any server; the client continues trying. */
  private async begin(target: Target): Promise<void> {
    const { session } = this.open(target);
    if (await session.begin()) return;
    const params = { servers: target.servers.join(','), reason: session.lastFailure };
    throw new CommandError(this.options.context.text({ id: 'shell.noServer', params }));
  }

  private open(target: Target): ZooKeeper {
    const { place, timeoutMs, onEvent } = this.options;
    const { name } = this;
    const zooKeeper = new ZooKeeper(place.surroundings, {
      ...target,
      timeoutMs,
      rules: place.simulation?.ensemble.config.process.clientRules,
      onEvent: (event) => onEvent(event, name),
    });
    this.byName.set(name, { target, zooKeeper });
    return zooKeeper;
  }
}
