/** What has gone over the connections of clients, for the four-letter words. Source: `ServerCnxn`, `ServerStats`. */
import type { RelayObservation, ServiceRequest } from '../../model/index.ts';

interface Packets {
  readonly received: number;
  readonly sent: number;
}

export interface ConnectionTraffic extends Packets {
  readonly server: number;
  /** `0x0` until the session is open. */
  readonly session: string;
  readonly timeoutMs: number;
  /** The last request. */
  readonly operation: ServiceRequest['type'];
  readonly xid: number;
  readonly zxid: number;
}

type Counted = { -readonly [Field in keyof ConnectionTraffic]: ConnectionTraffic[Field] };
type Relayed = Extract<RelayObservation, { readonly kind: 'relayed' }>;

export class Traffic {
  private readonly connections = new Map<number, Counted>();
  private readonly servers = new Map<number, Packets>();

  /** A server has sent something to a client: an event, or the answer to a request. */
  note({ socket, server, request, message }: Relayed): void {
    const received = message.type === 'watchEvent' ? 0 : 1;
    this.servers.set(server, plus(this.total(server), received));
    const traffic: Counted = this.connections.get(socket) ?? { server, ...nothing };
    this.connections.set(socket, traffic);
    traffic.received += received;
    traffic.sent++;
    if (message.type === 'sessionOpened') {
      traffic.session = message.session?.id ?? traffic.session;
      traffic.timeoutMs = message.timeoutMs;
    } else if (message.type === 'answer') {
      traffic.operation = request?.type ?? traffic.operation;
      traffic.xid = message.xid;
      traffic.zxid = message.reply.zxid;
    }
  }

  forget(socket: number): void {
    this.connections.delete(socket);
  }

  of(socket: number): ConnectionTraffic | undefined {
    return this.connections.get(socket);
  }

  /** @returns How many packets a server has received and sent. */
  total(server: number): Packets {
    return this.servers.get(server) ?? noPackets;
  }

  resetServer(server: number): void {
    this.servers.delete(server);
  }

  resetConnections(server: number): void {
    for (const [socket, traffic] of this.connections)
      if (traffic.server === server) this.connections.set(socket, { ...traffic, ...noPackets });
  }
}

const noPackets: Packets = { received: 0, sent: 0 };

const plus = (packets: Packets, received: number): Packets => ({
  received: packets.received + received,
  sent: packets.sent + 1,
});

const nothing = {
  ...noPackets,
  session: '0x0',
  timeoutMs: 0,
  operation: 'createSession',
  xid: 0,
  zxid: 0,
} as const;
