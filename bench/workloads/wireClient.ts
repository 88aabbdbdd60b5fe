/** A client of a ZooKeeper server that sends one request at a time, with as little work as possible. */
import { once } from 'node:events';
import { connect, type Socket } from 'node:net';
import { connectRequestFrame, NEW_SESSION, requestFrame } from '../../model/index.ts';

type Request = Parameters<typeof requestFrame>[1];

const LENGTH_BYTES = 4;
const PATIENCE_MS = 1_000;

export class WireClient {
  private readonly socket: Socket;
  private received: Buffer = Buffer.alloc(0);
  private onReply: () => void = () => {};
  private onClose: () => void = () => {};
  private xid = 0;

  private constructor(socket: Socket) {
    this.socket = socket;
    socket.on('data', (bytes: Buffer) => this.receive(bytes));
    socket.on('error', () => {});
    socket.on('close', () => this.onClose());
  }

  /** @param address - `127.0.0.1:2181`. @throws An error of the system where no server listens. */
  static async open(address: string): Promise<WireClient> {
    const [host = '', port = ''] = address.split(':');
    const socket = connect({ host, port: Number(port), noDelay: true });
    await once(socket, 'connect');
    const client = new WireClient(socket);
    const password = '\0'.repeat(16);
    const asked = { lastZxidSeen: 0, timeoutMs: 30_000, session: NEW_SESSION, password, readOnly: false };
    // A real server that is still starting may accept a connection and never answer.
    socket.setTimeout(PATIENCE_MS, () => socket.destroy());
    await client.send(connectRequestFrame(asked));
    socket.setTimeout(0);
    return client;
  }

  ask(request: Request): Promise<void> {
    return this.send(requestFrame(++this.xid, request));
  }

  close(): void {
    this.socket.destroy();
  }

  /** @returns When its reply has come. */
  private send(bytes: Uint8Array): Promise<void> {
    return new Promise((resolve, reject) => {
      this.onReply = resolve;
      this.onClose = () => reject(new Error('the server has closed the connection'));
      this.socket.write(bytes);
    });
  }

  private receive(bytes: Buffer): void {
    this.received = this.received.length === 0 ? bytes : Buffer.concat([this.received, bytes]);
    if (this.received.length < LENGTH_BYTES) return;
    const length = LENGTH_BYTES + this.received.readInt32BE();
    if (this.received.length < length) return;
    this.received = this.received.subarray(length);
    this.onReply();
  }
}
