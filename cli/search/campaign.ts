/** Runs a campaign: seeds S/0, S/1, S/2 …, distributed to threads in chunks and counted in order. */
import { performance } from 'node:perf_hooks';
import type { Subject } from '../../search/subject.ts';
import { probeNames } from './fuzzChunk.ts';
import { type ChunkResult, isLast, newStop, requestStop, type WorkerError } from './fuzzTask.ts';
import type { SubjectOptions } from './subjectOptions.ts';
import type { WorkerPool } from './pool.ts';
import { type FailureGroup, type Summary, SummaryBuilder } from './summary.ts';

export interface Campaign {
  /** Null: the pool has the subject. */
  readonly options: SubjectOptions | null;
  readonly seed: string;
  /** Number of the first run. */
  readonly first: number;
  /** Number of runs; Infinity: no limit, only `forMs` counts. */
  readonly runs: number;
  /** Wall time in milliseconds; Infinity: no limit. */
  readonly forMs: number;
  /** Runs in each chunk; by default as many as fit into a moment. Constant chunks can be found again in a file of results. */
  readonly chunkRuns?: number;
  /** The guided runs of a span are one chunk, so that none is played twice. */
  readonly spanFrom?: Subject['spanFrom'];
  /** Milliseconds between two reports of progress. Runs that mostly wait would cost less than frequent ones. */
  readonly pollMs?: number;
  /** Distributes no more runs once one has failed. The first failure is the same with any number of threads. */
  readonly endsAtFailure?: boolean;
  /** The user has named its run, with whatever faults it has. */
  readonly isChosen?: boolean;
}

export interface CampaignListeners {
  /** Called several times a second. */
  onProgress(done: Pick<Summary, 'runs' | 'events' | 'reached' | 'groups'>, elapsedMs: number): void;
  /** Called when a property breaks for the first time. */
  onBroken(group: FailureGroup): void;
  readonly isInterrupted: () => boolean;
}

export interface CampaignResult {
  readonly summary: Summary;
  readonly elapsedMs: number;
  /** CPU time of all threads, in milliseconds; null: runs were done elsewhere, or before. */
  readonly cpuMs: number | null;
  readonly isInterrupted: boolean;
  /** Runs between those that were done are missing, so no other campaign has its digest. */
  readonly hasGaps: boolean;
  readonly fault: WorkerError | null;
}

/** Short enough for progress and Ctrl-C, long enough that sending chunks to threads costs little. */
const CHUNK_MS = 150;
const CHUNK_RUNS_MAX = 256;
/** Chunks queued for each thread, so that it never waits for the next. */
const WAITING = 1;
const POLL_MS = 100;
/** After an interruption, a run that does not end within this time is abandoned. */
const STOP_TIMEOUT_MS = 2_000;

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
  private readonly builder = new SummaryBuilder();
  private readonly stop = newStop();
  private readonly beganMs = performance.now();
  private readonly cpuBefore = process.cpuUsage();
  private readonly underWay = new Set<Promise<void>>();
  /** Finished chunks that wait for earlier ones, by the number of their first run. */
  private readonly finished = new Map<number, ChunkResult>();
  /** How far the chunks are that have not been counted, by the number of their first run. */
  private readonly uncounted = new Map<number, Int32Array>();
  /** Numbers of the next run to distribute, and of the next to count. */
  private next: number;
  private counted: number;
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
  }

  async play(): Promise<CampaignResult> {
    for (;;) {
      while (this.isWanted() && this.underWay.size < this.pool.workers * (1 + WAITING)) this.sendChunk();
      if (this.underWay.size === 0 || this.hasEnded) break;
      if (this.isInterrupted || this.fault !== null || this.elapsedMs() >= this.setting.forMs)
        this.pool.withdraw?.();
      // A span of guided runs takes seconds.
      if (this.elapsedMs() >= this.setting.forMs + STOP_TIMEOUT_MS && this.setting.spanFrom !== undefined)
        requestStop(this.stop);
      if (this.isInterrupted) {
        await Promise.race([Promise.all(this.underWay), later(STOP_TIMEOUT_MS)]);
        break;
      }
      await Promise.race([...this.underWay, later(this.setting.pollMs ?? POLL_MS)]);
    }
    // After an interruption some chunks may be missing; those after them are still counted.
    for (const chunk of [...this.finished.values()].sort((a, b) => a.from - b.from)) this.count(chunk);
    const { fault, isInterrupted, hasGaps } = this;
    const { user, system } = process.cpuUsage(this.cpuBefore);
    return {
      summary: this.builder.summary(this.setting),
      elapsedMs: this.elapsedMs(),
      cpuMs: (user + system) / 1_000,
      isInterrupted,
      hasGaps,
      fault,
    };
  }

  /** Checks for an interruption, and reports the progress. */
  poll(): void {
    this.checkInterruption();
    if (this.isInterrupted) return;
    const counted = this.builder.summary();
    const sum = (at: number): number =>
      [...this.uncounted.values()].reduce((all, one) => all + (one[at] ?? 0), 0);
    const reached = Object.fromEntries(
      probeNames
        .map((name, at) => [name, (counted.reached[name] ?? 0) + sum(2 + at)] as const)
        .filter(([, runs]) => runs > 0),
    );
    const done = { ...counted, runs: counted.runs + sum(0), events: counted.events + sum(1), reached };
    this.listeners.onProgress(done, this.elapsedMs());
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
    const { options, seed: from, first, runs, chunkRuns } = this.setting;
    const left = first + runs - this.next;
    const fitting = Math.max(1, Math.min(CHUNK_RUNS_MAX, Math.round(CHUNK_MS / this.msPerRun)));
    const span = this.setting.spanFrom?.(this.next) ?? { from: Infinity, to: Infinity };
    const isGuided = span.from <= this.next;
    const count = Math.min(
      left,
      isGuided ? span.to - this.next : Math.min(chunkRuns ?? fitting, span.from - this.next),
    );
    const played = new Int32Array(new SharedArrayBuffer(4 * (2 + probeNames.length)));
    this.uncounted.set(this.next, played);
    const task = { options, campaign: from, from: this.next, count, stop: this.stop, played };
    this.next += count;
    const beganMs = performance.now();
    const done = this.pool.runChunk(task).then((chunk) => {
      this.underWay.delete(done);
      if (chunk.runs > 0) this.msPerRun = (performance.now() - beganMs) / chunk.runs / (1 + WAITING);
      this.receive(chunk);
    });
    // An abandoned run may fail later; that error must not end the process.
    done.catch(() => {});
    this.underWay.add(done);
  }

  private receive(chunk: ChunkResult): void {
    this.finished.set(chunk.from, chunk);
    for (;;) {
      const due = this.finished.get(this.counted);
      if (due === undefined) return;
      this.count(due);
    }
  }

  private count(chunk: ChunkResult): void {
    this.finished.delete(chunk.from);
    this.uncounted.delete(chunk.from);
    if (this.hasEnded) return;
    this.hasGaps ||= chunk.runs > 0 && chunk.from !== this.counted;
    if (chunk.runs > 0) this.counted = chunk.from + chunk.runs;
    this.fault ??= chunk.fault;
    this.hasEnded = chunk.failures.some((found) => this.setting.endsAtFailure === true || isLast(found));
    if (this.hasEnded) requestStop(this.stop);
    for (const group of this.builder.add(chunk)) this.listeners.onBroken(group);
  }
}

/** The timer does not keep the process alive. */
const later = (ms: number): Promise<void> =>
  new Promise((settle) => {
    setTimeout(settle, ms).unref();
  });
