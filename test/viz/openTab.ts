/** A tab of a browser without the browser: the state of the page, its real worker, and a history. The test says when an answer arrives. */
import { vi } from 'vitest';
import { createLab } from '../../viz/state/createLab.ts';
import type { Lab } from '../../viz/state/lab.ts';
import type { FromWorker, ToWorker } from '../../viz/trace/messages.ts';
import { Answering } from '../../viz/worker/answering.ts';

// Loaded here, so that an action needs only a turn of the event loop.
await Promise.all([import('../../viz/state/branching.ts'), import('../../viz/words/mistakeLine.ts')]);

const turn = (): Promise<void> => new Promise((done) => setImmediate(done));

interface Entry {
  readonly hash: string;
  readonly state: unknown;
}

export class Tab {
  /** Of the history, up to the current one. */
  private readonly entries: Entry[];
  /** The answers that are on their way, in their order. */
  private answers: (() => void)[] = [];
  private work: Promise<void>[] = [];
  private onHashChange = (): void => undefined;
  private page: Lab | null = null;
  /** While this is set, the worker cannot load its code. */
  isServerGone = false;

  private constructor(hash: string) {
    this.entries = [{ hash, state: null }];
  }

  /** The caller restores the globals and the timers. Without frames, what plays stays at its beginning. */
  static async open(hash: string, { isMotionReduced = true } = {}): Promise<Tab> {
    const tab = new Tab(hash);
    vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
    vi.stubGlobal('matchMedia', () => ({ matches: isMotionReduced }));
    vi.stubGlobal('requestAnimationFrame', () => 0);
    vi.stubGlobal('cancelAnimationFrame', () => undefined);
    await tab.reload();
    return tab;
  }

  get lab(): Lab {
    if (this.page === null) throw new Error('the page has not been loaded');
    return this.page;
  }

  /** Waits until the address is written, and loads it again. */
  async reload(): Promise<void> {
    vi.runAllTimers();
    this.answers = [];
    this.stubWindow();
    this.page = await createLab();
    await this.settle();
  }

  back(): void {
    vi.runAllTimers();
    this.entries.pop();
    this.onHashChange();
  }

  /** Lets the page and the worker do all they can, and at most this many answers arrive. */
  async deliver(count: number): Promise<void> {
    for (let left = count; ; left--) {
      do {
        await Promise.all(this.work.splice(0));
        await vi.dynamicImportSettled();
        await turn();
      } while (this.work.length > 0);
      const arrive = left > 0 ? this.answers.shift() : undefined;
      if (arrive === undefined) return;
      arrive();
    }
  }

  settle(): Promise<void> {
    return this.deliver(Infinity);
  }

  private stubWindow(): void {
    const { entries } = this;
    const now = (): Entry => entries.at(-1) ?? { hash: '', state: null };
    const entry = (state: unknown, hash: string): Entry => ({ hash, state: structuredClone(state) });
    vi.stubGlobal('location', Object.defineProperty({ href: '' }, 'hash', { get: () => now().hash }));
    vi.stubGlobal('history', {
      get state() {
        return now().state;
      },
      pushState: (state: unknown, _title: string, hash: string) => entries.push(entry(state, hash)),
      replaceState: (state: unknown, _title: string, hash: string) =>
        entries.splice(-1, 1, entry(state, hash)),
    });
    vi.stubGlobal('addEventListener', (_type: 'hashchange', listener: () => void) => {
      this.onHashChange = listener;
    });
    const start = () => this.startWorker();
    vi.stubGlobal('Worker', function Worker() {
      return start();
    });
  }

  /** A run comes without its windows, as a long one does, so the page has to ask for them. */
  private startWorker() {
    const { answers } = this;
    const events = new EventTarget();
    const send = (data: unknown): void =>
      void answers.push(() => events.dispatchEvent(new MessageEvent('message', { data })));
    const worker = new Answering((message) => {
      // How often a run reports its progress depends on the machine.
      if (!('type' in message) || message.type === 'progress') return;
      send(message.type === 'ran' ? { ...message, run: { ...message.run, windows: [] } } : message);
    });
    return Object.assign(events, {
      postMessage: (question: ToWorker) => {
        if (this.isServerGone) send({ type: 'failed', id: question.id, message: null } satisfies FromWorker);
        else this.work.push(worker.hear(question));
      },
    });
  }
}
