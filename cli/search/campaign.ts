/** Runs a campaign: seeds S/0, S/1, S/2 …, distributed to threads in chunks and counted in order. */
import { createHash } from 'node:crypto';
import { performance } from 'node:perf_hooks';
import { setImmediate } from 'node:timers/promises';
import { badIn, type Remark } from '../../scenarios/run/account/account.ts';
import type { Subject } from '../../search/subject.ts';
import { type FailureGroup, merge, NO_RUNS, probeNames, type Tally, tallyOf } from '../../search/tally.ts';
import {
  type ChunkResult,
  type ChunkTask,
  cutOff,
  newStop,
  requestStop,
  type WorkerError,
} from './fuzzTask.ts';
import type { SubjectOptions } from './subjectOptions.ts';
import type { WorkerPool } from './pool.ts';
import type { SearchPlan } from '../../search/driver.ts';
import type { CampaignResult } from './summary.ts';
import { hasFewest, isLast } from '../../search/fuzzLoop.ts';

export interface Campaign extends SearchPlan {
  /** Null: the pool has the subject. */
  readonly options: SubjectOptions | null;
  /** Wall time in milliseconds; Infinity: no limit. */
  readonly forMs: number;
  /** Runs in each chunk; by default as many as fit into a moment. */
  readonly chunkRuns?: number;
  readonly store?: ChunkStore;
  /** The guided runs of a span are one chunk, so that none is played twice. */
  readonly spanFrom?: Subject['spanFrom'];
  /** Milliseconds between two reports of progress. Runs that mostly wait would cost less than frequent ones. */
  readonly pollMs?: number;
  /** The user has not said how many threads to use, so it uses only those that shorten the wait. */
  readonly savesThreads?: boolean;
}

export interface TimedChunk extends ChunkResult {
  /** When it was done, in UTC. */
  readonly at: string;
  readonly ms: number;
}

export interface StoredChunk extends Pick<ChunkResult, 'from' | 'runs'> {
  /** @returns Null if it can no longer be read. */
  read(): TimedChunk | null;
}

/** Gets exactly the runs that a campaign counts. Those that it has already are counted, and not played again. */
export interface ChunkStore {
  /** @returns Chunks between these runs, in order and without overlaps. */
  within(from: number, to: number): readonly StoredChunk[];
  add(chunk: TimedChunk): void;
}

export interface CampaignListeners {
  /** Called several times a second. */
  onProgress?(done: Pick<Tally, 'runs' | 'events' | 'reached' | 'groups'>, elapsedMs: number): void;
  /** Called when a property breaks for the first time. */
  onBroken?(group: FailureGroup): void;
  /** Called, possibly more than once, with what is bad in the user's story without added faults. */
  onFailedAsWritten?(remark: Remark): void;
  readonly isInterrupted: () => boolean;
}

/** Short enough for progress and Ctrl-C, long enough that sending chunks to threads costs little. */
const CHUNK_MS = 150;
const CHUNK_RUNS_MAX = 256;
/** Chunks queued for each thread, so that it never waits for the next. */
const WAITING = 1;
/** A new thread compiles the code again. That pays only if there are this many events for it, or this much time. */
const WORTH_A_THREAD = { events: 400_000, ms: 10_000 };
/** Fewer runs say too little about the others. */
const SAMPLE_RUNS = 20;
const POLL_MS = 100;
/** After an interruption, a run that does not end within this time is abandoned. */
const STOP_TIMEOUT_MS = 1_000;
/** A thread leaves its run after so much of that time, so that the earlier runs of its chunk still count. */
const CUT_OFF_MS = 200;

/** @returns The results of all runs, or of those done before an interruption. */
export async function campaign(
  setting: Campaign,
  pool: WorkerPool,
  listeners: CampaignListeners,
): Promise<CampaignResult> {
  const run = new CampaignRun(setting, pool, listeners);
  const polling = setInterval(() => run.poll(), setting.pollMs ?? POLL_MS);
  try {
    return await run.play();
  } finally {
    clearInterval(polling);
  }
}

class CampaignRun {
  private readonly setting: Campaign;
  private readonly pool: WorkerPool;
  private readonly listeners: CampaignListeners;
  private tally = NO_RUNS;
  private readonly reused = { runs: 0, events: 0 };
  private readonly hash = createHash('sha256');
  private readonly stop = newStop();
  private readonly beganMs = performance.now();
  private readonly cpuBefore = process.cpuUsage();
  private readonly underWay = new Set<Promise<void>>();
  /** Finished chunks that wait for earlier ones, by the number of their first run. */
  private readonly finished = new Map<number, TimedChunk>();
  /** How far the chunks are that have not been counted, by the number of their first run. */
  private readonly uncounted = new Map<number, Int32Array>();
  /** The chunks of the store that have not been reached, the last one first. */
  private readonly stored: StoredChunk[];
  /** Numbers of the next run to distribute, and of the next to count. */
  private next: number;
  private counted: number;
  private threads = 1;
  private msPerRun = CHUNK_MS;
  private fault: WorkerError | null = null;
  private isInterrupted = false;
  private hasEnded = false;
  private hasGaps = false;

  constructor(setting: Campaign, pool: WorkerPool, listeners: CampaignListeners) {
    this.setting = setting;
    this.pool = pool;
    this.listeners = listeners;
    this.next = setting.first;
    this.counted = setting.first;
    this.stored = setting.store?.within(setting.first, setting.first + setting.runs).toReversed() ?? [];
  }

  async play(): Promise<CampaignResult> {
    await this.distribute().finally(() => this.countRest());
    const { fault, isInterrupted, hasGaps } = this;
    const { user, system } = process.cpuUsage(this.cpuBefore);
    return {
      ...this.tally,
      reused: this.reused,
      digest: this.hash.digest('hex').slice(0, 16),
      elapsedMs: this.elapsedMs(),
      cpuMs: this.setting.store === undefined ? (user + system) / 1_000 : null,
      isInterrupted,
      hasGaps,
      fault,
    };
  }

  private async distribute(): Promise<void> {
    for (;;) {
      while (this.isWanted() && this.underWay.size < this.chunksAtOnce()) this.sendChunk();
      if (this.underWay.size === 0 || this.hasEnded) break;
      if (this.isInterrupted || this.fault !== null || this.elapsedMs() >= this.setting.forMs)
        this.pool.withdraw?.();
      // A span of guided runs takes seconds.
      if (this.elapsedMs() >= this.setting.forMs + STOP_TIMEOUT_MS && this.setting.spanFrom !== undefined)
        requestStop(this.stop);
      // A pool that withdraws its chunks has a time limit of its own, and many finished runs in each chunk.
      if (this.isInterrupted && this.pool.withdraw === undefined) {
        await Promise.race([Promise.all(this.underWay), later(CUT_OFF_MS)]);
        if (this.underWay.size > 0) cutOff(this.stop);
        await Promise.race([Promise.all(this.underWay), later(STOP_TIMEOUT_MS - CUT_OFF_MS)]);
        break;
      }
      await Promise.race([...this.underWay, later(this.setting.pollMs ?? POLL_MS)]);
    }
  }

  /** After an early end some chunks may be missing; those after them are still counted. An abandoned one that ends later is not. */
  private countRest(): void {
    for (const chunk of [...this.finished.values()].sort((a, b) => a.from - b.from)) this.count(chunk);
    for (const known of this.stored.toReversed()) {
      const chunk = this.hasEnded ? null : known.read();
      if (chunk !== null) this.count(chunk);
    }
    this.hasEnded = true;
  }

  /** Checks for an interruption, and reports the progress. */
  poll(): void {
    this.checkInterruption();
    if (this.isInterrupted) return;
    const counted = this.tally;
    const reached = Object.fromEntries(
      probeNames
        .map((name, at) => [name, (counted.reached[name] ?? 0) + this.uncountedAt(2 + at)] as const)
        .filter(([, runs]) => runs > 0),
    );
    this.listeners.onProgress?.({ ...counted, ...this.played(), reached }, this.elapsedMs());
  }

  private uncountedAt(at: number): number {
    return [...this.uncounted.values()].reduce((all, one) => all + (one[at] ?? 0), 0);
  }

  private played(): Pick<Tally, 'runs' | 'events'> {
    const { runs, events } = this.tally;
    return { runs: runs + this.uncountedAt(0), events: events + this.uncountedAt(1) };
  }

  /** A pool starts a thread for each chunk that would have to wait, up to its limit. */
  private chunksAtOnce(): number {
    const { savesThreads = false, options, runs: all, forMs } = this.setting;
    if (savesThreads && this.setting.spanFrom?.(this.counted).isLikelyLast === true) return 1;
    const isAimed = options !== null && ('find' in options || 'endsAtBug' in options);
    const [{ runs, events }, ms] = [this.played(), this.elapsedMs()];
    // A search for a harm or a bug may end at any moment. It is likely to take as long again as it has taken.
    const left = isAimed ? 1 : Math.min(all / Math.max(runs, SAMPLE_RUNS), forMs / ms) - 1;
    const worth = left * Math.max(events / WORTH_A_THREAD.events, Math.floor(ms / WORTH_A_THREAD.ms));
    this.threads = Math.max(this.threads, savesThreads ? 1 + Math.floor(worth || 0) : this.pool.workers);
    return this.threads < this.pool.workers ? this.threads : this.pool.workers * (1 + WAITING);
  }

  private checkInterruption(): void {
    if (this.isInterrupted || !this.listeners.isInterrupted()) return;
    this.isInterrupted = true;
    requestStop(this.stop);
  }

  private elapsedMs(): number {
    return performance.now() - this.beganMs;
  }

  private isWanted(): boolean {
    const { first, runs, forMs } = this.setting;
    this.checkInterruption();
    if (this.isInterrupted || this.fault !== null || this.hasEnded) return false;
    // However short the time is, there is a first chunk.
    return this.next < first + runs && (this.next === first || this.elapsedMs() < forMs);
  }

  private sendChunk(): void {
    const { options, seed: from, first, runs, chunkRuns, endsAtFailure } = this.setting;
    const left = first + runs - this.next;
    const fitting = Math.max(1, Math.min(CHUNK_RUNS_MAX, Math.round(CHUNK_MS / this.msPerRun)));
    const span = this.setting.spanFrom?.(this.next) ?? { from: Infinity, to: Infinity };
    const isGuided = span.from <= this.next;
    const known = this.stored.at(-1)?.from === this.next ? this.stored.pop() : undefined;
    const count =
      known?.runs ??
      Math.min(
        left,
        (this.stored.at(-1)?.from ?? Infinity) - this.next,
        isGuided ? span.to - this.next : Math.min(chunkRuns ?? fitting, span.from - this.next),
      );
    const played = new Int32Array(new SharedArrayBuffer(4 * (2 + probeNames.length)));
    this.uncounted.set(this.next, played);
    const task = { options, campaign: from, from: this.next, count, endsAtFailure, stop: this.stop, played };
    this.next += count;
    const done = this.chunkOf(task, known).then((chunk) => {
      this.underWay.delete(done);
      this.receive(chunk);
    });
    // An abandoned run may fail later; that error must not end the process.
    done.catch(() => {});
    this.underWay.add(done);
  }

  private async chunkOf(task: ChunkTask, known: StoredChunk | undefined): Promise<TimedChunk> {
    // Signals and timers need a turn of the event loop.
    const read = known && (await setImmediate(known)).read();
    if (read) return read;
    const beganMs = performance.now();
    const chunk = await this.pool.runChunk(task);
    const ms = performance.now() - beganMs;
    if (chunk.runs > 0)
      this.msPerRun = ms / chunk.runs / (this.threads < this.pool.workers ? 1 : 1 + WAITING);
    return { at: new Date().toISOString(), ms: Math.round(ms), ...chunk };
  }

  private receive(chunk: TimedChunk): void {
    this.finished.set(chunk.from, chunk);
    for (;;) {
      const due = this.finished.get(this.counted);
      if (due === undefined) return;
      this.count(due);
    }
  }

  private count(chunk: TimedChunk): void {
    this.finished.delete(chunk.from);
    this.uncounted.delete(chunk.from);
    if (this.hasEnded) return;
    this.hasGaps ||= chunk.runs > 0 && chunk.from !== this.counted;
    if (chunk.runs > 0) this.counted = chunk.from + chunk.runs;
    this.fault ??= chunk.fault;
    const broken = this.tally.groups.length;
    this.tally = merge(this.tally, tallyOf(chunk));
    this.hasEnded = chunk.failures.some(isLast) || hasFewest(this.tally, this.counted, this.setting.listed);
    if (this.hasEnded) requestStop(this.stop);
    for (const digest of chunk.digests) this.hash.update(digest);
    for (const remark of badIn(chunk.account ?? []))
      if (remark.isAsWritten === true) this.listeners.onFailedAsWritten?.(remark);
    for (const group of this.tally.groups.slice(broken)) this.listeners.onBroken?.(group);
    if (chunk.isReused === true) {
      this.reused.runs += chunk.runs;
      this.reused.events += chunk.events ?? 0;
    } else if (chunk.runs > 0) this.setting.store?.add(chunk);
  }
}

/** The timer does not keep the process alive. */
const later = (ms: number): Promise<void> =>
  new Promise((settle) => {
    setTimeout(settle, ms).unref();
  });
