/** The process of one client of a program. It can be paused, as in a long garbage collection: what happens meanwhile reaches it afterwards. */
import type { Host } from '../host/host.ts';
import type { Connection, Listener, Surroundings } from '../host/surroundings.ts';
import { ArgumentError } from './programErrors.ts';
import type { Waits } from './waits.ts';

export class ClientProcess implements Surroundings {
  private readonly host: Host;
  readonly waits: Waits;
  private pausedUntilUs = 0;

  /** @param waits - Of all processes of the program. */
  constructor(host: Host, waits: Waits) {
    this.host = host;
    this.waits = waits;
  }

  pause(forUs: number): void {
    this.pausedUntilUs = Math.max(this.pausedUntilUs, this.host.nowUs + forUs);
  }

  connect(server: string, listener: Listener): Connection {
    let isEnded = false;
    const deliver = (call: () => void): void => {
      if (this.isPaused) this.host.at(this.pausedUntilUs, () => deliver(call));
      else if (!isEnded) call();
    };
    const connection = this.host.connect(server, {
      opened: () => deliver(() => listener.opened()),
      received: (bytes) => deliver(() => listener.received(bytes)),
      closed: (reason) => deliver(() => listener.closed(reason)),
    });
    return {
      send: (bytes) => connection.send(bytes),
      end: () => {
        isEnded = true;
        connection.end();
      },
    };
  }

  after(ms: number, run: () => void): () => void {
    const fire = (): void => {
      if (this.isPaused) cancel = this.host.at(this.pausedUntilUs, fire);
      else run();
    };
    let cancel = this.host.after(ms, fire);
    return () => cancel();
  }

  until(isDone: () => boolean): Promise<void> {
    return new Promise((resolve) => {
      this.waits.add(() => isDone() && !this.isPaused, resolve);
    });
  }

  /** The runner checks the waits after each event. */
  wake(): void {}

  async sleep(ms: number): Promise<void> {
    // Programs run without a type check, and a timer at NaN would stop virtual time.
    if (Number.isNaN(ms * 1_000)) throw new ArgumentError({ id: 'program.sleepArgument', params: {} });
    let isOver = false;
    this.after(ms, () => {
      isOver = true;
    });
    await new Promise<void>((resolve) => {
      const forget = this.waits.sleepers.add(this.host.nowUs + ms * 1_000, resolve);
      const end = (): void => {
        forget();
        resolve();
      };
      this.waits.add(() => isOver && !this.isPaused, end);
    });
  }

  private get isPaused(): boolean {
    return this.pausedUntilUs > this.host.nowUs;
  }
}
