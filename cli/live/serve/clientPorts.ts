/** One port for each server. As with real servers it is open while its server runs, and refuses clients while the server is down. */
import { once } from 'node:events';
import { type AddressInfo, createServer, type Server, type Socket } from 'node:net';
import { addressText } from '../../../model/configuration/zooCfg/address.ts';
import { ScenarioError } from '../../../scenarios/text/mistakes/scenarioError.ts';
import { type ReservedPort, reservePort } from './reservedPort.ts';

/** One for each server, or that of the first: the others then get the next ones. 0: any that is free. */
export type PortChoice = number | readonly number[];

interface ClientPort {
  readonly server: number;
  listener: Server;
  /** Whether its server is in the connect string: a spare one is from its first start on. */
  isListed: boolean;
  /** The port that its configuration has asked for last; null: none has. */
  asked: number | null;
  /** Null until it has been open. */
  address: AddressInfo | null;
  isWanted: boolean;
}

export class ClientPorts {
  private readonly host: string;
  private readonly ports: readonly ClientPort[];
  private opening: readonly Promise<void>[] = [];
  private readonly reserved: ReservedPort[] = [];

  private readonly newListener: (server: number) => Server;

  constructor(
    { members, spare }: { readonly members: readonly number[]; readonly spare: readonly number[] },
    host: string,
    accept: (socket: Socket, server: number) => void,
  ) {
    this.host = host;
    this.newListener = (server) => createServer({ noDelay: true }, (socket) => accept(socket, server));
    this.ports = [...members, ...spare].map((server) => {
      const isListed = members.includes(server);
      return {
        server,
        listener: this.newListener(server),
        isListed,
        asked: null,
        address: null,
        isWanted: isListed,
      };
    });
  }

  /** What clients connect to: `127.0.0.1:2181,127.0.0.1:2182`. */
  get connectString(): string {
    return this.ports
      .flatMap(({ address, isListed }) => (address === null || !isListed ? [] : textOf(address)))
      .join(',');
  }

  /** `host:port` of each server, also of those that do not run. */
  get addresses(): Readonly<Record<number, string>> {
    return Object.fromEntries(
      this.ports.flatMap(({ server, address }) => (address === null ? [] : [[server, textOf(address)]])),
    );
  }

  portOf(server: number): number {
    return this.ports.find((port) => port.server === server)?.address?.port ?? 0;
  }

  /** @throws ScenarioError unless a list has one port for each server; the error of the system where one cannot be used. */
  async open(wanted: PortChoice): Promise<void> {
    const { length: servers } = this.ports.filter(({ isListed }) => isListed);
    if (typeof wanted !== 'number' && wanted.length !== servers)
      throw new ScenarioError([], {
        id: 'intervention.portCount',
        params: { ports: wanted.length, servers },
      });
    for (const [index, port] of this.ports.entries()) {
      const number = typeof wanted === 'number' ? wanted && wanted + index : (wanted[index] ?? 0);
      const first = this.ports[0]?.address ?? null;
      // The port of a spare server is only chosen: it may be in use until that server starts.
      if (!port.isListed && first !== null && number > 0 && number <= 65_535) {
        port.address = { ...first, port: number };
        continue;
      }
      await listen(port.listener, port.isListed && number !== 0 ? number : await this.freePort(), this.host);
      port.address = port.listener.address() as AddressInfo;
    }
    for (const { isListed, listener } of this.ports) if (!isListed && listener.listening) listener.close();
  }

  /** Closes the port of each server that has gone down since the last call, and opens that of each that has started.
   *
   * @param askedOf - The client port in the active configuration of a server; null if that has none.
   */
  follow(isUp: (server: number) => boolean, askedOf: (server: number) => number | null): void {
    for (const port of this.ports) {
      const isWanted = isUp(port.server);
      port.isListed ||= isWanted;
      const asked = askedOf(port.server) ?? port.asked;
      if (asked !== port.asked && asked !== null && asked !== port.address?.port) this.move(port, asked);
      port.asked = asked;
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
    for (const port of this.reserved) port.release();
    await Promise.all([...closed, this.untilTried()]);
  }

  private async freePort(): Promise<number> {
    const reserved = await reservePort(this.host);
    this.reserved.push(reserved);
    return reserved.port;
  }

  private async untilTried(): Promise<void> {
    const { opening } = this;
    this.opening = [];
    await Promise.all(opening);
  }

  /** Open connections stay. So does the old port, if another process has the new one. */
  private move(port: ClientPort, number: number): void {
    if (!port.isWanted) {
      port.address = port.address === null ? null : { ...port.address, port: number };
      return;
    }
    const listener = this.newListener(port.server);
    const moved = Promise.all(this.opening)
      .then(() => listen(listener, number, this.host))
      .then(
        () => {
          port.listener.close();
          port.listener = listener;
          port.address = listener.address() as AddressInfo;
          if (!port.isWanted) listener.close();
        },
        () => {},
      );
    this.opening = [...this.opening, moved];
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

const textOf = ({ address, port }: AddressInfo): string => addressText({ host: address, port });

const isMissing = ({ isWanted, listener }: ClientPort): boolean => isWanted && !listener.listening;

async function listen(listener: Server, port: number, host: string): Promise<void> {
  await once(listener.listen({ port, host }), 'listening');
}
