/**
 * Virtual time for programs that use clients. It passes only while all of them wait for something, so the same program and seed give the same run.
 * A client can be paused, as in a long garbage collection: what happens meanwhile reaches it afterwards.
 */
import { MalformedFrame, type ZabProcess } from '../../model/index.ts';
import type { Failure, Scenario } from '../../scenarios/index.ts';
import { LiveEnsemble, type News } from '../../scenarios/live/liveEnsemble.ts';
import type { Property } from '../../sim/index.ts';
import type { Recorder } from '../serve/recorder.ts';
import type { Connection, Listener, Surroundings } from '../shell/client/surroundings.ts';
import { BEGINS_MS } from './seededGlobals.ts';

/** A client's process: it is paused until then. */
export interface Owner {
  pausedUntilUs: number;
}

interface Wait {
  readonly owner: Owner;
  readonly isDone: () => boolean;
  readonly resolve: () => void;
}

interface Timer {
  us: number;
  readonly owner: Owner;
  readonly run: () => void;
}

interface Line {
  readonly owner: Owner;
  readonly server: number;
  readonly listener: Listener;
}

/** A process of a server has ended, or runs again. */
interface ProcessNews {
  readonly kind: 'process';
  readonly server: number;
  readonly isUp: boolean;
}

interface StageOptions {
  /** What is checked of the servers. */
  readonly properties: readonly Property<ZabProcess>[];
  readonly isIncomparable: boolean;
}

export class Stage {
  private readonly hasDigest: boolean;
  private readonly ensemble: LiveEnsemble;
  private readonly recorder: Recorder | null;
  private readonly lines = new Map<number, Line>();
  /** Closed by their servers. A client that is paused does not know it yet. */
  private readonly closed = new Set<number>();
  private waits: readonly Wait[] = [];
  /** Soonest first. */
  private timers: readonly Timer[] = [];
  private socketCount = 0;
  /** Called for what happens to the ensemble. */
  onNews = (_news: News | ProcessNews): void => {};
  private readonly down = new Set<number>();

  /** @param recorder - Keeps what the clients send, so that the run can be viewed without the program. */
  constructor(scenario: Scenario, recorder: Recorder | null, { properties, isIncomparable }: StageOptions) {
    this.recorder = recorder;
    recorder?.keep();
    recorder?.begin(scenario, BEGINS_MS);
    this.hasDigest = recorder !== null || !isIncomparable;
    this.ensemble = new LiveEnsemble(
      scenario,
      this.hasDigest ? (input, place) => recorder?.add(input, place) : null,
      properties,
    );
    this.ensemble.awaitService();
    this.ensemble.takeNews();
    this.ensemble.give({ kind: 'clocks', us: BEGINS_MS * 1_000 });
  }

  get nowUs(): number {
    return this.ensemble.nowUs;
  }

  /** The first property of the servers that has broken. */
  get failure(): Failure | null {
    return this.ensemble.failure;
  }

  get servers(): readonly number[] {
    return this.ensemble.servers;
  }

  /** Of the run so far. */
  get digest(): string {
    return this.hasDigest ? this.ensemble.summary().digest : '';
  }

  get isWaiting(): boolean {
    return this.waits.length > 0;
  }

  surroundingsOf(owner: Owner): Surroundings {
    return {
      connect: (server, listener) => this.connect(Number(server), listener, owner),
      after: (ms, then) => this.after(ms, then, owner),
      until: (isDone) => this.until(isDone, owner),
      // Whether a wait is over is asked again after each event.
      wake: () => {},
    };
  }

  until(isDone: () => boolean, owner: Owner): Promise<void> {
    return new Promise((resolve) => {
      this.waits = [...this.waits, { owner, isDone, resolve }];
    });
  }

  after(ms: number, run: () => void, owner: Owner): () => void {
    const timer = { us: this.nowUs + ms * 1_000, owner, run };
    this.add(timer);
    return () => {
      this.timers = this.timers.filter((one) => one !== timer);
    };
  }

  /** Lets time pass until one wait is over. @returns False if none is until then. */
  pass(untilUs: number): boolean {
    for (;;) {
      const done = this.waits.find(({ owner, isDone }) => owner.pausedUntilUs <= this.nowUs && isDone());
      if (done !== undefined) {
        this.waits = this.waits.filter((wait) => wait !== done);
        done.resolve();
        return true;
      }
      if (this.deliver()) continue;
      const [timer] = this.timers;
      const nextUs = Math.max(this.nowUs, Math.min(this.ensemble.nextUs, timer?.us ?? Infinity));
      if (nextUs > untilUs) return false;
      this.ensemble.advance(nextUs);
      this.tellNews();
      if (timer !== undefined && timer.us <= nextUs) this.fire(timer);
    }
  }

  private tellNews(): void {
    for (const server of this.servers) {
      const isUp = this.ensemble.isUp(server);
      if (isUp !== this.down.has(server)) continue;
      if (isUp) this.down.delete(server);
      else this.down.add(server);
      this.onNews({ kind: 'process', server, isUp });
    }
    for (const news of this.ensemble.takeNews()) this.onNews(news);
  }

  end(): void {
    if (this.recorder === null) return;
    this.ensemble.settle();
    this.recorder.end(this.ensemble.summary());
    this.recorder.close();
  }

  private add(timer: Timer): void {
    const later = this.timers.findIndex(({ us }) => us > timer.us);
    this.timers = this.timers.toSpliced(later < 0 ? this.timers.length : later, 0, timer);
  }

  private fire(timer: Timer): void {
    this.timers = this.timers.filter((one) => one !== timer);
    if (timer.owner.pausedUntilUs <= this.nowUs) return timer.run();
    // The same object, so that it can still be cancelled.
    timer.us = timer.owner.pausedUntilUs;
    this.add(timer);
  }

  private connect(server: number, listener: Listener, owner: Owner): Connection {
    const socket = ++this.socketCount;
    const isUp = this.ensemble.isUp(server);
    if (isUp) this.lines.set(socket, { owner, server, listener });
    const stop = this.after(0, () => (isUp ? listener.opened() : listener.closed('ECONNREFUSED')), owner);
    return {
      send: (bytes) => {
        if (!this.lines.has(socket) || this.closed.has(socket)) return;
        try {
          this.ensemble.give({ kind: 'bytes', connection: socket, server, bytes });
        } catch (error) {
          if (!(error instanceof MalformedFrame)) throw error;
          this.drop(socket);
          this.after(0, () => listener.closed(''), owner);
        }
      },
      end: () => {
        stop();
        this.drop(socket);
      },
    };
  }

  private drop(socket: number): void {
    if (this.lines.delete(socket) && !this.closed.has(socket))
      this.ensemble.give({ kind: 'closed', connection: socket });
  }

  /** @returns Whether there was anything. */
  private deliver(): boolean {
    const all = this.ensemble.takeHeard();
    for (const heard of all) {
      const line = this.lines.get(heard.connection);
      if (line === undefined) continue;
      if (heard.kind === 'closed') this.closed.add(heard.connection);
      const { owner, listener } = line;
      const hear = (): void => {
        if (!this.lines.has(heard.connection)) return;
        if (heard.kind !== 'closed') listener.received(heard.bytes);
        else if (this.lines.delete(heard.connection)) listener.closed('');
      };
      if (owner.pausedUntilUs <= this.nowUs) hear();
      // In its socket until then; timers of the same moment keep their order.
      else this.add({ us: owner.pausedUntilUs, owner, run: hear });
    }
    return all.length > 0;
  }
}
