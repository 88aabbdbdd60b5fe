/** Notices when a program uses a file or the network: how long that takes depends on more than the seed. */
import { type AsyncHook, createHook } from 'node:async_hooks';
import type { PlaceIn } from './places.ts';
import { type ProgramScope, scopes } from './programScope.ts';

/** Resources that come and go without a program waiting for them. */
const harmless = /^(?:PROMISE|TickObject|Microtask|TTYWRAP|WRITEWRAP|SHUTDOWNWRAP|PIPEWRAP|SIGNALWRAP)$/;

export class OutsideWaits {
  private readonly hook: AsyncHook;
  /** The place in the program that was the first to use a file or the network; null: none has. */
  first: string | null = null;
  /** Where each promise that is still pending was made, oldest first. `await` makes one, too. */
  private readonly pending = new Map<number, string>();

  /** @param notesPromises - So that `lastAwait` is known. A program with many promises is several times slower then. */
  constructor(scope: ProgramScope, placeIn: PlaceIn, { notesPromises = false }) {
    this.hook = createHook({
      init: (id, type) => {
        const isNoted = type === 'PROMISE' ? notesPromises : !harmless.test(type);
        if (!isNoted || scopes.getStore() !== scope) return;
        const stack = new Error('where').stack ?? '';
        // What an async function waits for is not what it does.
        const place = placeIn(type === 'PROMISE' ? stack.replaceAll(/^ *at async .*$/gm, '') : stack);
        if (type !== 'PROMISE') this.first ??= place;
        else if (place !== null) this.pending.set(id, place);
      },
      ...(notesPromises && { promiseResolve: (id) => this.pending.delete(id) }),
    }).enable();
  }

  /** The place of the last `await` that is not over. */
  get lastAwait(): string | null {
    return [...this.pending.values()].at(-1) ?? null;
  }

  stop(): void {
    this.hook.disable();
  }
}
