/** Notices when a program waits for something other than its clients: how long that takes depends on more than the seed. */
import { type AsyncHook, createHook } from 'node:async_hooks';
import { pathToFileURL } from 'node:url';

/** Resources that come and go without a program waiting for them. */
const harmless = /^(?:PROMISE|TickObject|Microtask|TTYWRAP|WRITEWRAP|SHUTDOWNWRAP|PIPEWRAP|SIGNALWRAP)$/;

export class OutsideWaits {
  private readonly hook: AsyncHook;
  /** The place in the program that was the first to use a timer, a file or the network; null: none has. */
  first: string | null = null;
  /** Where each promise that is still pending was made, oldest first. `await` makes one, too. */
  private readonly pending = new Map<number, string>();
  private isOn = true;

  /**
   * @param file - The path of the program.
   * @param notesPromises - So that `lastAwait` is known. A program with many promises is several times slower then.
   */
  constructor(file: string, notesPromises: boolean) {
    this.hook = createHook({
      init: (id, type) => {
        if (!this.isOn || (harmless.test(type) && !(notesPromises && type === 'PROMISE'))) return;
        const place = lineIn(file, new Error('where').stack ?? '');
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
    this.isOn = false;
    this.hook.disable();
  }
}

/** @returns `12:3`, the innermost place in the program that a stack names; null: the program is not in it. */
export function lineIn(file: string, stack: string): string | null {
  const address = pathToFileURL(file).href;
  for (const line of stack.split('\n')) {
    // What an async function waits for is not what it does.
    if (line.includes('at async ') || !(line.includes(address) || line.includes(file))) continue;
    const [, place] = /:(\d+:\d+)\)?$/.exec(line) ?? [];
    if (place !== undefined) return place;
  }
  return null;
}
