/** A client that sends what a test asks for. */
import { connect, type Socket } from 'node:net';
import {
  connectRequestFrame,
  FrameSplitter,
  JuteReader,
  NEW_SESSION,
  readConnectResponse,
  readReply,
  requestFrame,
  type SentRequest,
} from '../../../model/index.ts';

export const anyone = [{ perms: 31, scheme: 'world', id: 'anyone' }];

/** A client that sends one request at a time. */
export class TestClient {
  private readonly socket: Socket;
  private readonly splitter = new FrameSplitter(1_048_575);
  private readonly frames: Uint8Array[] = [];
  private wake: () => void = () => {};
  private xid = 0;
  isClosed = false;
  session = NEW_SESSION;
  password = '\0'.repeat(16);

  constructor(address: string) {
    const [host = '', port = ''] = address.split(':');
    this.socket = connect(Number(port), host);
    this.socket.on('data', (bytes: Buffer) => {
      this.frames.push(...this.splitter.add(bytes));
      this.wake();
    });
    this.socket.on('error', () => {});
    this.socket.on('close', () => {
      this.isClosed = true;
      this.wake();
    });
  }

  async open(session = NEW_SESSION, password = this.password): Promise<number> {
    this.send(
      connectRequestFrame({ lastZxidSeen: 0, timeoutMs: 10_000, session, password, readOnly: false }),
    );
    const response = readConnectResponse(await this.next());
    this.session = response.session;
    this.password = response.password;
    return response.timeoutMs;
  }

  async ask(request: SentRequest): Promise<ReturnType<typeof readReply>> {
    this.send(requestFrame(++this.xid, request));
    return readReply(new JuteReader(await this.next()), () => request.type);
  }

  send(bytes: Uint8Array | string): void {
    this.socket.write(bytes);
  }

  async next(): Promise<Uint8Array> {
    while (this.frames.length === 0) {
      if (this.isClosed) throw new Error('the server has closed the connection');
      await new Promise<void>((resolve) => {
        this.wake = resolve;
      });
    }
    return this.frames.shift() as Uint8Array;
  }

  async closed(): Promise<boolean> {
    while (!this.isClosed)
      await new Promise<void>((resolve) => {
        this.wake = resolve;
      });
    return true;
  }

  end(): void {
    this.socket.destroy();
  }
}
