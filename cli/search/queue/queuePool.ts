/**
 * Workers on other machines: each chunk of runs is a job in Redis. Redis may lose any part of a job, after a crash or by
 * eviction, so the campaign keeps the list of its jobs and adds those again that are gone (docs/decisions/0026).
 */
import { randomUUID } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Context } from '../../terminal/context.ts';
import { oneLine } from '../../terminal/oneLine.ts';
import { BUILD } from '../../../scenarios/run/version.ts';
import { type ChunkResult, type ChunkTask, emptyChunk } from '../fuzzTask.ts';
import { startPool, type WorkerPool } from '../pool.ts';
import type { RedisAddress } from './address.ts';
import { type Connection, connect } from './connection.ts';
import { type JobQueue, loadPackages } from './packages.ts';

/** Workers of another build would give other results. */
export const queueName = (): string => `zablab-${BUILD}`;

/** Each worker writes its build there from time to time. */
export const WORKER_KEY = 'zablab:build-of-a-worker';

/** Without what threads of one process share. */
export type JobData = Omit<ChunkTask, 'stop' | 'played'>;

const POLL_MS = 200;
/** Chunks that wait at least, so that a new worker finds some. */
const WAITING_MIN = 2;
/** Results of a campaign that has ended without reading them. */
const KEPT = { age: 3_600 };
/** A campaign waits this long for Redis to return. */
const PATIENCE_MS = 600_000;
/** When no more runs are wanted, chunks that workers have begun get this long. */
const GRACE_MS = 10_000;
/** Without a worker, a line says so this often. */
const IDLE_MS = 10_000;
/** A job fails if a part of it was evicted. One that fails this often has another cause. */
const FAILURES_MAX = 20;

interface Job {
  readonly data: JobData;
  /** Null: it must be added. Each attempt has its own, so that no two campaigns share a job. */
  id: string | null;
  isActive: boolean;
  failures: number;
  readonly resolve: (chunk: ChunkResult) => void;
  readonly reject: (error: unknown) => void;
}

/** @param workers - Threads here, which shrink failures. @throws InputError about Redis. */
export async function startQueuePool(
  address: RedisAddress,
  workers: number,
  context: Context,
): Promise<WorkerPool> {
  const packages = await loadPackages();
  const connection = await connect(address, packages, PATIENCE_MS, context);
  const queue = new packages.Queue(queueName(), { connection: connection.client });
  queue.on('error', connection.onError);
  return new QueuePool(queue, connection, startPool(workers), context);
}

class QueuePool implements WorkerPool {
  private readonly queue: JobQueue;
  private readonly connection: Connection;
  private readonly local: WorkerPool;
  private readonly context: Context;
  private readonly jobs = new Set<Job>();
  private readonly removals = new Set<Promise<unknown>>();
  private isOpen = true;
  private error: unknown = null;
  private active = 0;
  private idleMs = 0;
  private withdrawnMs: number | null = null;

  constructor(queue: JobQueue, connection: Connection, local: WorkerPool, context: Context) {
    this.queue = queue;
    this.connection = connection;
    this.local = local;
    this.context = context;
    void this.follow();
  }

  /** As many as are busy now. */
  get workers(): number {
    return Math.max(WAITING_MIN, this.active);
  }

  runChunk({ stop: _stop, played: _played, ...data }: ChunkTask): Promise<ChunkResult> {
    return new Promise((resolve, reject) => {
      this.jobs.add({ data, id: null, isActive: false, failures: 0, resolve, reject });
      if (this.error !== null) this.fail(this.error);
    });
  }

  shrink: WorkerPool['shrink'] = (task) => this.local.shrink(task);

  withdraw(): void {
    this.withdrawnMs ??= performance.now();
    const isLate = performance.now() - this.withdrawnMs > GRACE_MS;
    // A chunk before an active one is waited for, so that the runs have no gap.
    const jobs = [...this.jobs];
    for (const job of jobs.slice(isLate ? 0 : jobs.findLastIndex(({ isActive }) => isActive) + 1))
      this.end(job, emptyChunk(job.data.from));
  }

  async stop(): Promise<void> {
    this.isOpen = false;
    for (const job of this.jobs) this.remove(job);
    await Promise.race([Promise.all(this.removals), sleep(POLL_MS * 2)]);
    this.connection.close();
    await this.local.stop();
  }

  private fail(error: unknown): void {
    this.error = error;
    for (const { reject } of this.jobs) reject(error);
    this.jobs.clear();
  }

  private async follow(): Promise<void> {
    this.connection.lost.catch((error: unknown) => this.fail(error));
    while (this.isOpen) {
      try {
        this.active = await this.queue.getActiveCount();
        await Promise.all([...this.jobs].map((job) => this.look(job)));
        await this.noteIdleness();
      } catch (error) {
        if (this.isOpen) this.connection.onError(error);
      }
      await sleep(POLL_MS, undefined, { ref: false });
    }
  }

  private async look(job: Job): Promise<void> {
    if (job.id === null) {
      job.id = randomUUID();
      await this.queue.add('chunk', job.data, { jobId: job.id, removeOnComplete: KEPT, removeOnFail: KEPT });
      return;
    }
    const state = await this.queue.getJobState(job.id);
    job.isActive = state === 'active';
    // A job whose data is gone fails when a worker takes it.
    if (state === 'active' || state === 'waiting' || !this.jobs.has(job)) return;
    const found = await this.queue.getJob(job.id);
    const chunk = found?.returnvalue as ChunkResult | null | undefined;
    if (chunk?.from === job.data.from) return this.end(job, chunk);
    if (state === 'failed' && ++job.failures > FAILURES_MAX) this.fail(new Error(found?.failedReason));
    this.remove(job);
  }

  private end(job: Job, chunk: ChunkResult): void {
    this.idleMs = 0;
    this.jobs.delete(job);
    this.remove(job);
    job.resolve(chunk);
  }

  private remove(job: Job): void {
    if (job.id === null) return;
    const removal = this.queue
      .remove(job.id)
      .catch(() => {})
      .finally(() => this.removals.delete(removal));
    this.removals.add(removal);
    job.id = null;
  }

  private async noteIdleness(): Promise<void> {
    this.idleMs = this.active > 0 || this.jobs.size === 0 ? 0 : this.idleMs + POLL_MS;
    if (this.idleMs % IDLE_MS !== IDLE_MS / 2) return;
    const [build, seen] = [BUILD, await this.connection.client.get(WORKER_KEY)];
    const params = { build, other: seen === build ? null : seen };
    this.context.io.stderr.write(`${oneLine(this.context.text({ id: 'queue.noWorker', params }))}\n`);
  }
}
