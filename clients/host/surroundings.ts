/** What connects a client with its servers. */

/** What a client needs from the place where it runs: the network of this machine, or a simulation. */
export interface Surroundings {
  /** @param server - One of those that the client was given. Nothing is called back before this returns. */
  connect(server: string, listener: Listener): Connection;
  /** @returns A function that cancels it. */
  after(ms: number, then: () => void): () => void;
  /** Waits. `isDone` is asked again after all that happens, and after `wake`. */
  until(isDone: () => boolean): Promise<void>;
  wake(): void;
}

export interface Listener {
  opened(): void;
  received(bytes: Uint8Array): void;
  /** @param reason - The code of the system, such as ECONNREFUSED; empty where the server closed the connection. */
  closed(reason: string): void;
}

export interface Connection {
  send(bytes: Uint8Array): void;
  /** Closes it, and calls its listener no more. */
  end(): void;
}

/** Those who wait until something has happened. */
export class Waiting {
  private waiting: readonly { readonly isDone: () => boolean; readonly resolve: () => void }[] = [];

  until(isDone: () => boolean): Promise<void> {
    if (isDone()) return Promise.resolve();
    return new Promise((resolve) => {
      this.waiting = [...this.waiting, { isDone, resolve }];
    });
  }

  wake(): void {
    const { waiting } = this;
    const done = waiting.filter(({ isDone }) => isDone());
    if (done.length === 0) return;
    this.waiting = waiting.filter((one) => !done.includes(one));
    for (const { resolve } of done) resolve();
  }
}
