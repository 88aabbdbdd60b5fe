/**
 * A simulated ensemble in this process, for a client without a port. For a person virtual time follows the real clock; for a script it passes
 * only while the client waits, so the same script gives the same output.
 */
import { performance } from 'node:perf_hooks';
import { MalformedFrame } from '../../model/index.ts';
import type { Scenario } from '../../scenarios/index.ts';
import { LiveEnsemble } from '../../scenarios/live/liveEnsemble.ts';
import type { Recorder } from '../serve/recorder.ts';
import type { Controlled } from '../serve/verbs.ts';
import { type Connection, type Listener, type Surroundings, Waiting } from './client/surroundings.ts';

/** A started server joins its ensemble within this time, or does not because there is no quorum. */
const JOIN_US = 3_000_000;
/** What the clocks of the servers show when a script begins: 2026-01-01. */
const SCRIPT_BEGINS_MS = 1_767_225_600_000;
/** While nothing else happens, the real clock is read again after this time. */
const IDLE_MS = 1_000;

export type Pace = 'realTime' | 'instant';

interface Line {
  readonly server: number;
  readonly listener: Listener;
}

interface Timer {
  readonly us: number;
  readonly run: () => void;
}

export class Simulation implements Surroundings, Controlled {
  private readonly scenario: Scenario;
  private readonly pace: Pace;
  private readonly recorder: Recorder | null;
  private readonly waiting = new Waiting();
  private readonly lines = new Map<number, Line>();
  private ensemble: LiveEnsemble;
  private socketCount = 0;
  /** Soonest first. */
  private timers: readonly Timer[] = [];
  private alarm: NodeJS.Timeout | null = null;
  private isEnded = false;
  /** Virtual time minus real time. */
  private offsetUs = 0;

  /** @param recorder - Keeps what the client and the verbs do. @throws ScenarioError about the story. */
  constructor(scenario: Scenario, pace: Pace, recorder: Recorder | null = null) {
    this.scenario = scenario;
    this.recorder = recorder;
    recorder?.keep();
    this.pace = pace;
    this.ensemble = this.begin();
    this.goOn();
  }

  get servers(): readonly number[] {
    return this.ensemble.servers;
  }

  get clientCount(): number {
    return this.lines.size;
  }

  modeOf(server: number): string {
    return this.ensemble.modeOf(server);
  }

  isPaused(server: number): boolean {
    return this.ensemble.isPaused(server);
  }

  isUp(server: number): boolean {
    return this.ensemble.isUp(server);
  }

  connect(server: string, listener: Listener): Connection {
    const socket = ++this.socketCount;
    const id = Number(server);
    const isUp = this.ensemble.isUp(id);
    if (isUp) this.lines.set(socket, { server: id, listener });
    const stop = this.after(0, () => (isUp ? listener.opened() : listener.closed('ECONNREFUSED')));
    return {
      send: (bytes) => {
        if (!this.lines.has(socket)) return;
        try {
          this.ensemble.give({ kind: 'bytes', connection: socket, server: id, bytes });
        } catch (error) {
          // As for data that is longer than a server takes.
          if (!(error instanceof MalformedFrame)) throw error;
          this.drop(socket);
          this.after(0, () => listener.closed(''));
        }
        this.hurry();
      },
      end: () => {
        stop();
        this.drop(socket);
      },
    };
  }

  after(ms: number, then: () => void): () => void {
    const timer = { us: this.ensemble.nowUs + ms * 1_000, run: then };
    const later = this.timers.findIndex(({ us }) => us > timer.us);
    this.timers = this.timers.toSpliced(later === -1 ? this.timers.length : later, 0, timer);
    this.hurry();
    return () => {
      this.timers = this.timers.filter((one) => one !== timer);
    };
  }

  async until(isDone: () => boolean): Promise<void> {
    if (this.pace === 'instant') this.pass(Number.POSITIVE_INFINITY, isDone);
    await this.waiting.until(isDone);
  }

  wake(): void {
    this.waiting.wake();
  }

  intervene(text: string): void {
    this.ensemble.give({ kind: 'do', text });
    this.goOn();
  }

  awaitService(): void {
    const before = this.ensemble.nowUs;
    this.ensemble.awaitService(JOIN_US);
    this.offsetUs += this.ensemble.nowUs - before;
    this.goOn();
  }

  tick(us: number): void {
    this.ensemble.give({ kind: 'tick', us });
    this.offsetUs += us;
    this.pass(this.ensemble.nowUs + us);
    this.goOn();
  }

  expire(session: string): number {
    const before = this.ensemble.nowUs;
    try {
      return this.ensemble.expire(session, () => ++this.socketCount);
    } finally {
      this.offsetUs += this.ensemble.nowUs - before;
      this.goOn();
    }
  }

  reset(): void {
    const lines = [...this.lines.values()];
    const before = this.ensemble.nowUs;
    this.lines.clear();
    this.endRecording();
    this.ensemble = this.begin();
    this.timers = this.timers.map(({ us, run }) => ({ us: us - before + this.ensemble.nowUs, run }));
    for (const { listener } of lines) listener.closed('');
    this.goOn();
  }

  /** Stops the simulation. */
  end(): void {
    this.isEnded = true;
    if (this.alarm !== null) clearTimeout(this.alarm);
    this.endRecording();
    this.recorder?.close();
  }

  private begin(): LiveEnsemble {
    const { recorder, pace } = this;
    const startedAtMs = pace === 'realTime' ? Date.now() : SCRIPT_BEGINS_MS;
    recorder?.begin(this.scenario, startedAtMs);
    const ensemble = new LiveEnsemble(this.scenario, (input, place) => recorder?.add(input, place));
    ensemble.awaitService();
    ensemble.give({ kind: 'clocks', us: startedAtMs * 1_000 });
    this.offsetUs = ensemble.nowUs - realUs();
    return ensemble;
  }

  private drop(socket: number): void {
    if (this.lines.delete(socket)) this.ensemble.give({ kind: 'closed', connection: socket });
  }

  /** What is under way ends first, as it does when the recording is replayed. */
  private endRecording(): void {
    if (this.recorder === null) return;
    this.ensemble.settle();
    this.recorder.end(this.ensemble.summary());
  }

  /** Lets time pass until then, or until `isDone`. */
  private pass(untilUs: number, isDone = (): boolean => false): void {
    while (!isDone()) {
      if (this.deliver()) continue;
      const [timer] = this.timers;
      const nextUs = Math.min(this.ensemble.nextUs, timer?.us ?? Number.POSITIVE_INFINITY);
      if (nextUs === Number.POSITIVE_INFINITY) return;
      if (nextUs > untilUs) return this.ensemble.advance(Math.max(untilUs, this.ensemble.nowUs));
      this.ensemble.advance(Math.max(nextUs, this.ensemble.nowUs));
      if (timer === undefined || timer.us > nextUs) continue;
      this.timers = this.timers.slice(1);
      timer.run();
    }
  }

  /** Does what can be done at once, and for a person waits for what comes next. */
  private goOn(): void {
    if (this.pace === 'realTime') this.pass(Math.floor(realUs() + this.offsetUs));
    do this.ensemble.settle();
    while (this.deliver());
    this.wake();
    if (this.pace === 'instant' || this.isEnded) return;
    if (this.alarm !== null) clearTimeout(this.alarm);
    const nextUs = Math.min(this.ensemble.nextUs, this.timers[0]?.us ?? Number.POSITIVE_INFINITY);
    const waitMs = (nextUs - this.offsetUs - realUs()) / 1_000;
    this.alarm = setTimeout(() => this.goOn(), Math.min(Math.max(waitMs, 0), IDLE_MS));
  }

  /** For a person: continues as soon as the caller has returned. */
  private hurry(): void {
    if (this.pace === 'instant' || this.isEnded) return;
    if (this.alarm !== null) clearTimeout(this.alarm);
    this.alarm = setTimeout(() => this.goOn(), 0);
  }

  /** @returns Whether there was anything. */
  private deliver(): boolean {
    const all = this.ensemble.takeHeard();
    for (const heard of all) {
      const line = this.lines.get(heard.connection);
      if (line === undefined) continue;
      if (heard.kind === 'closed') {
        this.lines.delete(heard.connection);
        line.listener.closed('');
        continue;
      }
      line.listener.received(heard.bytes);
    }
    return all.length > 0;
  }
}

const realUs = (): number => performance.now() * 1_000;
