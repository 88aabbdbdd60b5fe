/**
 * The network of one ensemble: an address of its own within 127/8, and four ports for each server. Nothing else is listened on or dialled.
 *
 * A server dials through a SOCKS proxy of its own. So all servers have the same list, and a dial can be refused or left waiting.
 */
import { randomInt } from 'node:crypto';
import { once } from 'node:events';
import { connect, createServer, type Server, type Socket } from 'node:net';
import type { Frame, FrameReader } from '../../apps/conform/lockstep/packets.ts';
import { systemCode } from '../terminal/errors.ts';

const PORTS = ['client', 'quorum', 'election', 'proxy'] as const;
export type PortName = (typeof PORTS)[number];

/** A server waits for the answer to this. */
export interface Dial {
  readonly socket: Socket;
  readonly port: 'quorum' | 'election';
  readonly peer: number;
  accept(): void;
  refuse(): void;
}

/** Below the ports that Linux gives to outgoing connections, and above those of ordinary ensembles. */
const [FIRST_PORT, LAST_PORT] = [12_000, 31_000];
/** A `reconfig` may name servers that the story does not have. */
const ABSENT_MAX = 8;
const [SOCKS_VERSION, GRANTED, REFUSED] = [5, 0, 5];

const ownAddress = (): string => `127.${randomInt(16, 255)}.${randomInt(256)}.${randomInt(1, 255)}`;

export class Loopback {
  readonly host: string;
  /** Grows with all that arrives from a server. */
  activity = 0;
  private readonly ids: number[];
  private readonly first = randomInt(FIRST_PORT, LAST_PORT);
  private readonly sockets = new Set<Socket>();
  private readonly listeners: Server[] = [];

  private constructor(ids: readonly number[], host: string) {
    this.host = host;
    this.ids = [...ids];
  }

  /** A program that listens on all addresses would get what is meant for a server that is down. So each port is tried. */
  static async open(ids: readonly number[], host?: string): Promise<Loopback> {
    for (let tries = 1; ; tries++) {
      const network = new Loopback(ids, host ?? ownAddress());
      try {
        for (let offset = 0; offset < PORTS.length * (ids.length + ABSENT_MAX); offset++)
          await network.listen(network.first + offset, (socket) => socket.destroy());
        return network;
      } catch (error) {
        if (systemCode(error) !== 'EADDRINUSE' || tries === 10) throw error;
      } finally {
        network.close();
      }
    }
  }

  portOf(id: number, name: PortName): number {
    if (!this.ids.includes(id)) this.ids.push(id);
    return this.first + PORTS.length * this.ids.indexOf(id) + PORTS.indexOf(name);
  }

  /** @returns Null if the server refuses. */
  async dial(id: number, name: Exclude<PortName, 'proxy'>): Promise<Socket | null> {
    const socket = this.adopted(connect({ host: this.host, port: this.portOf(id, name) }));
    return await once(socket, 'connect').then(
      () => socket,
      () => null,
    );
  }

  /** Opens the proxy of a server. It connects nothing by itself, and drops a dial of any other address. */
  async proxyFor(id: number, onDial: (dial: Dial) => void): Promise<void> {
    await this.listen(this.portOf(id, 'proxy'), (socket) => {
      const answer = (code: number): void =>
        void socket.write(Uint8Array.of(SOCKS_VERSION, code, 0, 1, 0, 0, 0, 0, 0, 0));
      const onRequest = (request: Buffer): void => {
        const offset =
          request.length === 10 && request.subarray(4, 8).join('.') === this.host
            ? request.readUInt16BE(8) - this.first
            : -1;
        const [peer, port] = [this.ids[Math.floor(offset / PORTS.length)], PORTS[offset % PORTS.length]];
        if (peer === undefined || (port !== 'quorum' && port !== 'election')) return void socket.destroy();
        const refuse = (): void => {
          answer(REFUSED);
          socket.end();
        };
        onDial({ socket, port, peer, accept: () => answer(GRANTED), refuse });
      };
      socket.once('data', () => {
        socket.write(Uint8Array.of(SOCKS_VERSION, GRANTED));
        socket.once('data', onRequest);
      });
    });
  }

  close(): void {
    for (const socket of this.sockets) socket.destroy();
    for (const listener of this.listeners.splice(0)) listener.close();
  }

  private async listen(port: number, onConnection: (socket: Socket) => void): Promise<void> {
    const listener = createServer((socket) => onConnection(this.adopted(socket)));
    this.listeners.push(listener);
    await once(listener.listen(port, this.host), 'listening');
  }

  private adopted(socket: Socket): Socket {
    this.activity++;
    this.sockets.add(socket);
    return socket
      .setNoDelay()
      .on('data', () => this.activity++)
      .on('end', () => socket.destroy())
      .on('error', () => this.activity++)
      .on('close', () => {
        this.activity++;
        this.sockets.delete(socket);
      });
  }
}

export function onFrames(socket: Socket, read: FrameReader, each: (frame: Frame) => void): void {
  let waiting: Uint8Array = Buffer.alloc(0);
  socket.on('data', (bytes: Buffer) => {
    waiting = Buffer.concat([waiting, bytes]);
    for (let frame = read(waiting); frame !== null; frame = read(waiting)) {
      waiting = waiting.subarray(frame.bytes.length);
      each(frame);
    }
  });
}
