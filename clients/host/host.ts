/**
 * Hosts a live ensemble for `serve`, the shell, programs and `conform`: it advances virtual time, runs the timers of clients, delivers bytes
 * and records the inputs.
 *
 * With a clock, virtual time follows it. Without one, time passes only while a caller waits, so the same calls give the same run.
 * A transport calls `connect` for each connection, which can be a socket or a client in this process.
 */
import { OversizeFrame } from '../../model/znodes/wire/frames.ts';
import { MalformedFrame } from '../../model/znodes/wire/juteReader.ts';
import type { Scenario } from '../../scenarios/story/authored/scenario.ts';
import type { Judge, JudgeNews } from './judge.ts';
import { LiveEnsemble } from './liveEnsemble.ts';
import type { LiveOptions, News } from './liveTypes.ts';
import type { InputRecorder } from '../../scenarios/story/inputs/liveInput.ts';
import { ConnectionLimit, type ConnectionNews } from './connectionLimit.ts';
import { hostedStory } from './servingStory.ts';
import { type Connection, type Listener, type Surroundings, Waiting } from './surroundings.ts';

/** The date at which a run without a clock begins: 2026-01-01. */
export const BEGINS_MS = 1_767_225_600_000;
/** A started server joins its ensemble within this time, or does not because there is no quorum. */
const JOIN_US = 3_000_000;
/** While nothing else happens, the clock is read again after this time. */
const IDLE_MS = 1_000;

export interface Clock {
  /** Since 1970. */
  dateMs(): number;
  /** Since any fixed moment; never decreases. */
  elapsedUs(): number;
  /** @param ms - 0: after the input that is ready now. @returns A function that cancels it. */
  after(ms: number, run: () => void): () => void;
}

export type HostNews =
  | News
  | ConnectionNews
  | JudgeNews
  /** The process of a server has ended, or runs again. */
  | { readonly kind: 'process'; readonly server: number; readonly isUp: boolean }
  /** The ensemble ends or is reset while a trigger still waits. */
  | { readonly kind: 'unfired'; readonly trigger: string }
  /** A packet has closed its connection; it has a `size` if it was too large. */
  | { readonly kind: 'badPacket'; readonly server: number; readonly size: OversizeFrame['size'] | null };

export interface HostOptions extends LiveOptions {
  readonly clock?: Clock | null;
  /** Closed by `end`. */
  readonly recorder?: InputRecorder | null;
  /** Computes the digest of a run that is not recorded, too. */
  readonly hasDigest?: boolean;
  /** Replaces `properties` and `onSeen`. */
  readonly judge?: Judge;
}

interface Timer {
  us: number;
  readonly run: () => void;
}

export class Host implements Surroundings {
  /** For reading. `reset` replaces it. */
  ensemble: LiveEnsemble;
  onNews = (_news: HostNews): void => {};
  /** A server has another configuration, which may give it another port. */
  onReconfigured = (): void => {};
  readonly judge: Judge | null;
  private activations = 0;
  private readonly scenario: Scenario;
  private readonly options: HostOptions;
  private readonly clock: Clock | null;
  private readonly listeners = new Map<number, Listener>();
  private readonly waiting = new Waiting();
  private readonly down = new Set<number>();
  /** Soonest first; those of one instant in the order in which they were set. */
  private timers: Timer[] = [];
  private connectionCount = 0;
  private readonly limit = new ConnectionLimit(
    (connection) => this.isOpen(connection),
    (news) => this.onNews(news),
  );
  private uptimeMs: number;
  /** Virtual time minus the time of the clock. */
  private offsetUs = 0;
  private alarm: { readonly ms: number; readonly cancel: () => void } | null = null;
  private isEnded = false;
  private hasInput = false;

  /** Runs the story until its servers serve clients. @throws ScenarioError about the story. */
  constructor(scenario: Scenario, options: HostOptions = {}) {
    this.scenario = scenario;
    this.options = options;
    this.clock = options.clock ?? null;
    this.judge = options.judge ?? null;
    this.uptimeMs = scenario.ensemble.uptimeMs ?? this.clock?.dateMs() ?? 0;
    this.ensemble = this.begin();
  }

  get nowUs(): number {
    return this.ensemble.nowUs;
  }

  get servers(): readonly number[] {
    return this.ensemble.servers;
  }

  get clientCount(): number {
    return this.listeners.size;
  }

  /** @returns `leader`, `follower`, `observer`, `standalone`, `looking` or `down`. */
  modeOf(server: number): string {
    return this.ensemble.modeOf(server);
  }

  isPaused(server: number): boolean {
    return this.ensemble.isPaused(server);
  }

  isUp(server: number): boolean {
    return this.ensemble.isUp(server);
  }

  isOpen(connection: number): boolean {
    return this.listeners.has(connection);
  }

  /** Begins to write the recording and to follow the clock. */
  start(): this {
    this.options.recorder?.keep();
    this.settle();
    return this;
  }

  end(): void {
    if (this.isEnded) return;
    this.isEnded = true;
    this.alarm?.cancel();
    this.listeners.clear();
    this.endRun();
    this.options.recorder?.close();
  }

  /** @param name - The id of a server. @param address - Of the client. */
  connect(name: string, listener: Listener, address = '127.0.0.1'): Connection & { readonly id: number } {
    const connection = ++this.connectionCount;
    const server = Number(name);
    const isUp = this.isUp(server);
    const isOpen =
      isUp && this.limit.accepts(connection, server, address, this.ensemble.connectionsMaxOf(server));
    if (isOpen) this.listeners.set(connection, listener);
    let cancel = this.after(0, () =>
      isOpen ? listener.opened() : listener.closed(isUp ? '' : 'ECONNREFUSED'),
    );
    const end = (): void => {
      cancel();
      if (this.listeners.delete(connection)) this.ensemble.give({ kind: 'closed', connection });
      this.setAlarm(0);
    };
    const send = (bytes: Uint8Array): void => {
      if (!this.listeners.has(connection)) return;
      try {
        this.ensemble.give({ kind: 'bytes', connection, server, bytes });
        this.setAlarm(0);
      } catch (error) {
        if (!(error instanceof MalformedFrame)) throw error;
        end();
        cancel = this.after(0, () => listener.closed(''));
        this.onNews({ kind: 'badPacket', server, size: error instanceof OversizeFrame ? error.size : null });
      }
    };
    return { id: connection, send, end };
  }

  after(ms: number, run: () => void): () => void {
    return this.at(this.nowUs + ms * 1_000, run);
  }

  /** @returns A function that cancels it. */
  at(us: number, run: () => void): () => void {
    const timer = { us, run };
    this.timers.splice(this.timers.findLastIndex((other) => other.us <= us) + 1, 0, timer);
    this.setAlarm(0);
    return () => {
      this.timers = this.timers.filter((other) => other !== timer);
    };
  }

  until(isDone: () => boolean): Promise<void> {
    if (this.clock === null) this.runUntil(isDone, Number.MAX_VALUE);
    return this.waiting.until(isDone);
  }

  wake(): void {
    this.waiting.wake();
  }

  /**
   * At one instant, a wait that is over comes first, then deliveries, the events of the servers, and one timer. The digests of programs depend
   * on that order. @returns False if `isDone` is still false and nothing is due until `endUs`.
   */
  runUntil(isDone: () => boolean, endUs: number): boolean {
    while (!isDone()) {
      if (this.deliver()) continue;
      const { timerUs } = this;
      const nextUs = Math.max(this.nowUs, Math.min(this.ensemble.nextUs, timerUs));
      if (nextUs > endUs) return false;
      this.ensemble.advance(nextUs);
      this.reportNews();
      if (timerUs <= nextUs) this.timers.shift()?.run();
    }
    return true;
  }

  /** A transport calls it before an input that comes from another process. Inputs that arrive together happen in one instant. */
  beforeInput(): void {
    if (!this.hasInput) this.catchUp();
    this.hasInput = true;
    this.setAlarm(0);
  }

  /** Advances virtual time to the clock. */
  catchUp(): void {
    if (this.clock === null) return;
    const untilUs = Math.max(this.nowUs, Math.floor(this.clock.elapsedUs() + this.offsetUs));
    // Replies wait for the alarm: written at once, they let busy clients delay new connections.
    if (this.timerUs > untilUs) this.ensemble.advance(untilUs);
    else this.advance(untilUs);
  }

  /** Does what can be done at once, and sets the alarm for what comes next. */
  settle(): void {
    this.hasInput = false;
    this.catchUp();
    do this.ensemble.settle();
    while (this.deliver());
    this.reportNews();
    this.wake();
    if (this.clock === null) return;
    const nextUs = Math.min(this.ensemble.nextUs, this.timerUs);
    const waitMs = (nextUs - this.offsetUs - this.clock.elapsedUs()) / 1_000;
    this.setAlarm(Math.min(Math.max(waitMs, 1), IDLE_MS));
  }

  /** Makes something happen now: `kill 3`. @throws ScenarioError where it cannot. */
  intervene(text: string): void {
    this.atOnce(() => {
      const faults = this.ensemble.give({ kind: 'do', text });
      this.judge?.verbs?.addGiven(text, faults);
    });
  }

  /** Lets time pass until the servers that run serve clients. */
  awaitService(): void {
    this.atOnce(() => this.ensemble.awaitService(JOIN_US));
  }

  /** Lets time pass until something has happened. @returns Whether it has within `us`. */
  awaitThat(isDone: () => boolean, us: number): boolean {
    return this.atOnce(() => this.runUntil(isDone, this.nowUs + us));
  }

  tick(us: number): void {
    this.atOnce(() => {
      this.ensemble.give({ kind: 'tick', us });
      this.advance(this.nowUs + us);
    });
  }

  /** As `tick`, but connected clients count as pinging: the host pings for them. */
  tickPinging(us: number): void {
    this.atOnce(() => {
      const endUs = this.nowUs + us;
      this.ensemble.give({ kind: 'tick', us });
      do this.advance(Math.min(endUs, this.nowUs + this.ensemble.pingFor(this.listeners.keys())));
      while (this.nowUs < endUs);
    });
  }

  /** Ends a session, or `all`. Their clients learn it now or when they connect again. @returns How many. */
  expire(session: string): number {
    return this.atOnce(() => this.ensemble.expire(session));
  }

  /** New servers with an empty tree. Clients are disconnected, and their sessions are gone. */
  reset(): void {
    this.endRun();
    const listeners = [...this.listeners.values()];
    const beforeUs = this.nowUs;
    this.listeners.clear();
    this.uptimeMs += Math.ceil(beforeUs / 1_000) + 1;
    this.ensemble = this.begin();
    for (const timer of this.timers) timer.us += this.nowUs - beforeUs;
    for (const listener of listeners) listener.closed('');
    this.settle();
  }

  private get timerUs(): number {
    return this.timers[0]?.us ?? Number.POSITIVE_INFINITY;
  }

  private begin(): LiveEnsemble {
    const { recorder = null, hasDigest = false } = this.options;
    const scenario = hostedStory(this.scenario, this.uptimeMs);
    const dateMs = this.clock?.dateMs() ?? BEGINS_MS;
    recorder?.begin(scenario, dateMs);
    const { zooCfg, superDigest = this.options.superDigest } = this.scenario.ensemble;
    const ensemble = new LiveEnsemble(
      scenario,
      recorder !== null || hasDigest ? (input, place) => recorder?.add(input, place) : null,
      { ...this.options, ...this.judge?.begin(scenario), ...(zooCfg !== undefined && { superDigest }) },
    );
    ensemble.awaitService();
    ensemble.give({ kind: 'clocks', us: dateMs * 1_000 });
    this.offsetUs = ensemble.nowUs - (this.clock?.elapsedUs() ?? 0);
    // The first election is not news.
    ensemble.takeNews();
    return ensemble;
  }

  /** What is under way ends first, as it does when the recording is replayed. */
  private endRun(): void {
    const { recorder = null } = this.options;
    const { ensemble, judge } = this;
    if (recorder !== null || judge !== null) {
      this.catchUp();
      ensemble.settle();
    }
    for (const trigger of ensemble.armedTriggers) this.onNews({ kind: 'unfired', trigger });
    recorder?.end(ensemble.summary());
    this.reportViolations();
    judge?.endRun(ensemble);
  }

  /** The virtual time that an action takes passes without waiting for the clock. */
  private atOnce<Result>(action: () => Result): Result {
    this.catchUp();
    const beforeUs = this.nowUs;
    try {
      return action();
    } finally {
      this.offsetUs += this.nowUs - beforeUs;
      this.settle();
    }
  }

  private advance(untilUs: number): void {
    this.runUntil(() => false, untilUs);
    this.ensemble.advance(untilUs);
  }

  /** Inputs that arrive together share one alarm, and are answered together. */
  private setAlarm(ms: number): void {
    if (this.clock === null || this.isEnded || (ms === 0 && this.alarm?.ms === 0)) return;
    this.alarm?.cancel();
    this.alarm = { ms, cancel: this.clock.after(ms, () => this.settle()) };
  }

  /** @returns Whether there was anything. */
  private deliver(): boolean {
    const all = this.ensemble.takeHeard();
    for (const heard of all) {
      const listener = this.listeners.get(heard.connection);
      if (heard.kind === 'bytes') listener?.received(heard.bytes);
      else if (this.listeners.delete(heard.connection)) listener?.closed('');
    }
    return all.length > 0;
  }

  private reportViolations(): void {
    if (this.judge !== null) for (const news of this.judge.look(this.ensemble)) this.onNews(news);
  }

  private reportNews(): void {
    if (this.activations !== this.ensemble.activations) this.onReconfigured();
    this.activations = this.ensemble.activations;
    for (const server of this.servers) {
      const isUp = this.isUp(server);
      if (isUp !== this.down.has(server)) continue;
      if (isUp) this.down.delete(server);
      else this.down.add(server);
      this.onNews({ kind: 'process', server, isUp });
    }
    for (const news of this.ensemble.takeNews()) this.onNews(news);
    this.reportViolations();
  }
}
