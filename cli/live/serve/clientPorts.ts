/** One port for each server. As with real servers it is open while its server runs, and refuses clients while the server is down. */
import { type AddressInfo, createServer, type Server, type Socket } from 'node:net';
import { ScenarioError } from '../../../scenarios/text/mistakes/scenarioError.ts';

/** One for each server, or that of the first: the others then get the next ones. 0: any that is free. */
export type PortChoice = number | readonly number[];

interface ClientPort {
  readonly server: number;
  readonly listener: Server;
  /** Null until it has been open. */
  address: AddressInfo | null;
  isWanted: boolean;
}

export class ClientPorts {
  private readonly host: string;
  private readonly ports: readonly ClientPort[];
  private opening: readonly Promise<void>[] = [];

  constructor(servers: readonly number[], host: string, accept: (socket: Socket, server: number) => void) {
    this.host = host;
    this.ports = servers.map((server) => ({
      server,
      listener: createServer({ noDelay: true }, (socket) => accept(socket, server)),
      address: null,
      isWanted: true,
    }));
  }

  /** What clients connect to: `127.0.0.1:2181,127.0.0.1:2182`. */
  get connectString(): string {
    return this.ports
      .flatMap(({ address }) => {
        if (address === null) return [];
        return address.family === 'IPv6'
          ? `[${address.address}]:${address.port}`
          : `${address.address}:${address.port}`;
      })
      .join(',');
  }

  portOf(server: number): number {
    return this.ports.find((port) => port.server === server)?.address?.port ?? 0;
  }

  /** @throws ScenarioError unless a list has one port for each server; the error of the system where one cannot be used. */
  async open(wanted: PortChoice): Promise<void> {
    const { length: servers } = this.ports;
    if (typeof wanted !== 'number' && wanted.length !== servers)
      throw new ScenarioError([], {
        id: 'intervention.portCount',
        params: { ports: wanted.length, servers },
      });
    for (const [index, port] of this.ports.entries()) {
      const number = typeof wanted === 'number' ? wanted && wanted + index : (wanted[index] ?? 0);
      await listen(port.listener, number, this.host);
      port.address = port.listener.address() as AddressInfo;
    }
  }

  /** Closes the port of each server that has gone down since the last call, and opens that of each that has started. */
  follow(isUp: (server: number) => boolean): void {
    for (const port of this.ports) {
      const isWanted = isUp(port.server);
      if (isWanted === port.isWanted) continue;
      port.isWanted = isWanted;
      if (isWanted) this.reopen(port);
      else port.listener.close();
    }
  }

  /** Waits until the port of each server that runs is open. @throws ScenarioError if another process uses one. */
  async untilOpen(): Promise<void> {
    await this.untilTried();
    for (const port of this.ports) if (isMissing(port)) this.reopen(port);
    await this.untilTried();
    const missing = this.ports.find(isMissing);
    if (missing === undefined) return;
    const params = { server: missing.server, port: missing.address?.port ?? 0 };
    throw new ScenarioError([], { id: 'intervention.portInUse', params });
  }

  async close(): Promise<void> {
    const closed = this.ports.map((port) => {
      port.isWanted = false;
      return new Promise<void>((resolve) => {
        port.listener.close(() => resolve());
      });
    });
    await Promise.all([...closed, this.untilTried()]);
  }

  private async untilTried(): Promise<void> {
    const { opening } = this;
    this.opening = [];
    await Promise.all(opening);
  }

  private reopen(port: ClientPort): void {
    const { listener, address } = port;
    const opened = listen(listener, address?.port ?? 0, this.host).then(
      () => {
        // The server may have gone down again meanwhile.
        if (!port.isWanted) listener.close();
      },
      () => {},
    );
    this.opening = [...this.opening, opened];
  }
}

const isMissing = ({ isWanted, listener }: ClientPort): boolean => isWanted && !listener.listening;

function listen(listener: Server, port: number, host: string): Promise<void> {
  return new Promise((listening, failed) => {
    listener.once('error', failed);
    listener.listen({ port, host }, () => {
      listener.off('error', failed);
      listening();
    });
  });
}
