/** Connections of this machine to real servers. */
import { connect } from 'node:net';
import {
  type Connection,
  type Listener,
  type Surroundings,
  Waiting,
} from '../../clients/host/surroundings.ts';

/** Where a server name has no port. */
const DEFAULT_PORT = 2181;

export interface Address {
  readonly host: string;
  readonly port: number;
}

/** @returns Null where the text is not an address: `zk1:2181`, `zk1`, `[::1]:2181`. */
export function readAddress(text: string): Address | null {
  const [, bracketed, plain, digits] =
    /^(?:\[([0-9a-f:.]+)\]|([^\s:/[\]]+))(?::(\d{1,5}))?$/i.exec(text) ?? [];
  const host = bracketed ?? plain;
  const port = digits === undefined ? DEFAULT_PORT : Number(digits);
  return host === undefined || port < 1 || port > 65_535 ? null : { host, port };
}

export class Network implements Surroundings {
  private readonly waiting = new Waiting();

  connect(server: string, listener: Listener): Connection {
    const address = readAddress(server) ?? { host: server, port: DEFAULT_PORT };
    const socket = connect({ ...address, noDelay: true });
    let reason = '';
    const hear = (then: () => void) => (): void => {
      then();
      this.wake();
    };
    socket.on(
      'connect',
      hear(() => listener.opened()),
    );
    socket.on('data', (bytes: Buffer) => {
      listener.received(bytes);
      this.wake();
    });
    socket.on('error', (error: NodeJS.ErrnoException) => {
      reason = error.code ?? error.message;
    });
    socket.on(
      'close',
      hear(() => listener.closed(reason)),
    );
    return {
      send: (bytes) => {
        socket.write(bytes);
      },
      end: () => {
        socket.removeAllListeners('connect').removeAllListeners('data').removeAllListeners('close');
        // What was written last is still sent.
        socket.destroySoon();
      },
    };
  }

  after(ms: number, then: () => void): () => void {
    const timer = setTimeout(() => {
      then();
      this.wake();
    }, ms);
    return () => clearTimeout(timer);
  }

  until(isDone: () => boolean): Promise<void> {
    return this.waiting.until(isDone);
  }

  wake(): void {
    this.waiting.wake();
  }
}
