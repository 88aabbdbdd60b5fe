/** The worker as the page sees it. Each answer goes to the request that asked for it. */
import type { FromWorker, ToWorker } from '../trace/messages.ts';
import type { AnyQuery, Asked, Query, RanRun, Reply, RunRequest } from '../trace/protocol.ts';
import { loadLiveRun, startWorker } from './startWorker.ts';

/** Hears the answers to one request. */
type Listener = (answer: FromWorker) => void;

/** A run that was asked for. */
export interface Job {
  /** The page shows it from now on: the worker keeps it beside the next run, and queries are about it. */
  show(): void;
  /** Asks for a window, unless it is on its way already. */
  fetch(number: number): void;
  /** Asks what would have changed who was established first. */
  askWhatIf(about: { readonly digest: string; readonly winner: number }): void;
}

/** Restores the collections in the JSON of `liveRun.ts`. */
export function revived(_key: string, value: { readonly made?: 'Set'; readonly of?: [] } | null): unknown {
  return value?.made === undefined ? value : new globalThis[value.made](value.of);
}

export class Simulation {
  private worker: Worker | null = null;
  private requests = 0;
  /** The ids of the run that is shown, and of the one that was asked for last. */
  private shown: number | null = null;
  private latest: number | null = null;
  private readonly listeners = new Map<number | null, Listener>();
  private readonly queryFailed: (message: string | null) => void;

  /** @param queryFailed - Gets the `message` of a failure. The query itself is answered without a mistake. */
  constructor(queryFailed: (message: string | null) => void) {
    this.queryFailed = queryFailed;
  }

  close(): void {
    this.worker?.terminate();
  }

  /** Only the shown run is heard of beside this one. @param isStored - It is the run that the build has stored. */
  run(request: RunRequest, at: number | null, listener: Listener, isStored = false): Job {
    const id = ++this.requests;
    const awaited = new Set<number>();
    if (this.latest !== this.shown) this.listeners.delete(this.latest);
    this.latest = id;
    this.listeners.set(id, (answer) => {
      if (answer.type === 'window') awaited.delete(answer.window.number);
      listener(answer);
    });
    const ask = (): void => {
      if (this.latest === id) this.say({ ...request, type: 'run', id, at, shown: this.shown });
    };
    if (!isStored || loadLiveRun === null) ask();
    else
      loadLiveRun().then(
        ({ liveRun }) => this.hear({ type: 'ran', id, run: JSON.parse(liveRun, revived) as RanRun }),
        ask,
      );
    return {
      show: () => {
        this.listeners.delete(this.shown);
        this.shown = id;
      },
      fetch: (number) => {
        if (awaited.has(number)) return;
        awaited.add(number);
        this.say({ type: 'window', id, number });
      },
      askWhatIf: (about) => this.say({ ...request, ...about, type: 'whatIf', id }),
    };
  }

  /** Asks anything else. */
  query<Kind extends Query>(kind: Kind, asked: Asked<Kind>): Promise<Reply<Kind>> {
    const id = ++this.requests;
    return new Promise((resolve) => {
      this.listeners.set(id, (answer) => {
        this.listeners.delete(id);
        if (answer.type === 'failed') this.queryFailed(answer.message);
        const isNotLoaded = answer.type === 'failed' && answer.message === null;
        // The worker answers a question of this kind.
        resolve(answer.type === 'answered' ? answer.reply : { mistake: null, isNotLoaded });
      });
      this.say({ type: 'query', id, query: { kind, asked } as AnyQuery, shown: this.shown });
    });
  }

  private say(message: ToWorker): void {
    if (this.worker === null) {
      this.worker = startWorker();
      // The worker itself answers all errors, so it has not started. The next request tries again.
      this.worker.addEventListener('error', (error) => {
        this.worker = null;
        const unanswered = [...this.listeners.keys()];
        for (const id of unanswered)
          this.hear({ type: 'failed', id: id ?? 0, message: error.message || null });
      });
      this.worker.addEventListener('message', ({ data }: MessageEvent<FromWorker>) => this.hear(data));
    }
    this.worker.postMessage(message);
  }

  private hear(answer: FromWorker): void {
    this.listeners.get(answer.id)?.(answer);
  }
}
