/**
 * Workers on other machines: each chunk of runs is a job in Redis. Redis may lose any part of a job, after a crash or by
 * eviction, so the campaign keeps the list of its jobs and adds those again that are gone.
 */
import { randomUUID } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Context } from '../../terminal/context.ts';
import type { CliMessage } from '../../terminal/language/message.ts';
import { oneLine } from '../../terminal/oneLine.ts';
import { BUILD } from '../../../scenarios/run/version.ts';
import { type ChunkResult, type ChunkTask, emptyChunk, isStopped } from '../fuzzTask.ts';
import { startPool, type WorkerPool } from '../pool.ts';
import type { RedisAddress } from './address.ts';
import { type Connection, connect } from './connection.ts';
import { type JobQueue, loadPackages } from './packages.ts';
import { isLast } from '../../../search/fuzzLoop.ts';

/** Workers of another build would give other results. */
export const queueName = (): string => `zablab-${BUILD}`;

/** Each worker writes its build there from time to time. */
export const WORKER_KEY = 'zablab:build-of-a-worker';

/** `yes` or `no`: whether the job is wanted. The key expires, so the jobs of a search that cannot say `no` stop, too. */
export const wantedKey = (id: string): string => `zablab:wanted:${id}`;

/** Without what threads of one process share. */
export type JobData = Omit<ChunkTask, 'stop' | 'played'>;

/** The result of a job whose worker lacks the files of the search. */
export interface Declined {
  readonly worker: string;
  readonly why: CliMessage;
}

export const POLL_MS = 200;
/** Chunks that wait at least, so that a new worker finds some. */
const WAITING_MIN = 2;
/** Results of a campaign that has ended without reading them. */
const KEPT = { age: 3_600 };
const WANTED_S = 5;
/** A campaign waits this long for Redis to return. */
const PATIENCE_MS = 600_000;
/** When no more runs are wanted, chunks that workers have begun get this long, so that short ones leave no gap. */
const FINISH_MS = 2_000;
/** A chunk that has not come this long after that same moment is given up. */
const GRACE_MS = 10_000;
/** Without a worker, a line says so this often. */
const IDLE_MS = 10_000;
/** A job fails if a part of it was evicted. One that fails this often has another cause. */
const FAILURES_MAX = 20;

interface Job {
  readonly data: JobData;
  /** Null: it must be added. Each attempt has its own, so that no two campaigns share a job. */
  id: string | null;
  readonly stop: ChunkTask['stop'];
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

const isWhole = ({ runs, fault, failures }: ChunkResult, { count }: JobData): boolean =>
  runs === count || fault !== null || failures.some(isLast);

class QueuePool implements WorkerPool {
  private readonly queue: JobQueue;
  private readonly connection: Connection;
  private readonly local: WorkerPool;
  private readonly context: Context;
  private readonly jobs = new Set<Job>();
  private readonly removals = new Set<Promise<unknown>>();
  private readonly decliners = new Set<string>();
  private isOpen = true;
  private error: unknown = null;
  private active = 0;
  private idleMs = 0;
  private answeredMs = 0;
  private withdrawnMs = Number.POSITIVE_INFINITY;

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

  runChunk({ stop, played: _played, ...data }: ChunkTask): Promise<ChunkResult> {
    return new Promise((resolve, reject) => {
      this.jobs.add({ data, stop, id: null, failures: 0, resolve, reject });
      if (this.error !== null) this.fail(this.error);
    });
  }

  shrink: WorkerPool['shrink'] = (task) => this.local.shrink(task);

  withdraw(): void {
    this.withdrawnMs = Math.min(this.withdrawnMs, performance.now());
    // No result comes through a silent Redis.
    const silentMs = Math.max(this.withdrawnMs, this.answeredMs) + FINISH_MS;
    if (performance.now() > Math.min(this.withdrawnMs + GRACE_MS, silentMs))
      for (const job of this.jobs) this.end(job);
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
    for (const job of this.jobs) this.remove(job);
    this.jobs.clear();
  }

  private async follow(): Promise<void> {
    this.connection.lost.catch((error: unknown) => this.fail(error));
    while (this.isOpen) {
      try {
        this.active = await this.queue.getActiveCount();
        this.answeredMs = performance.now();
        await Promise.all([...this.jobs].map((job) => this.look(job)));
        await this.noteIdleness();
      } catch (error) {
        if (this.isOpen) this.connection.onError(error);
      }
      await sleep(POLL_MS, undefined, { ref: false });
    }
  }

  private async look(job: Job): Promise<void> {
    const { id } = job;
    const isWanted = this.isOpen && !isStopped(job.stop) && performance.now() < this.withdrawnMs;
    if (id === null) {
      if (!isWanted) return this.end(job);
      job.id = randomUUID();
      await this.queue.add('chunk', job.data, { jobId: job.id, removeOnComplete: KEPT, removeOnFail: KEPT });
      return;
    }
    const state = await this.queue.getJobState(id);
    if (state === 'waiting' && !isWanted) return this.end(job);
    const isOver = job.id === null || isStopped(job.stop) || performance.now() > this.withdrawnMs + FINISH_MS;
    if (state === 'active') await this.tellWorker(id, isOver ? 'no' : 'yes');
    // A job whose data is gone fails when a worker takes it.
    if (state === 'active' || state === 'waiting' || !this.jobs.has(job)) return;
    const found = await this.queue.getJob(id);
    const result = found?.returnvalue as ChunkResult | Declined | null | undefined;
    if (result && 'why' in result) this.noteDeclined(result);
    // A job that has stopped because its key had expired is done again.
    else if (result?.from === job.data.from && (!isWanted || isWhole(result, job.data)))
      return this.end(job, result);
    if (state === 'failed' && ++job.failures > FAILURES_MAX) this.fail(new Error(found?.failedReason));
    this.remove(job);
  }

  private tellWorker(id: string, wanted: 'yes' | 'no'): Promise<unknown> {
    return this.connection.client.set(wantedKey(id), wanted, 'EX', WANTED_S);
  }

  private end(job: Job, chunk = emptyChunk(job.data.from)): void {
    this.idleMs = 0;
    this.jobs.delete(job);
    this.remove(job);
    job.resolve(chunk);
  }

  private remove(job: Job): void {
    if (job.id === null) return;
    const removal = Promise.allSettled([
      this.queue.remove(job.id),
      // A job that a worker has taken cannot be removed.
      this.tellWorker(job.id, 'no'),
      // BullMQ copies each result into a stream that nothing reads. Its own limit is a key, which Redis may lose.
      this.queue.trimEvents(0),
    ]).finally(() => this.removals.delete(removal));
    this.removals.add(removal);
    job.id = null;
  }

  private noteDeclined({ worker, why }: Declined): void {
    if (this.decliners.has(worker)) return;
    this.decliners.add(worker);
    this.say({ id: 'queue.declined', params: { worker, why: this.context.text(why) } });
  }

  private async noteIdleness(): Promise<void> {
    if (this.active > 0 || this.jobs.size === 0) return;
    this.idleMs += POLL_MS;
    if (this.idleMs % IDLE_MS !== IDLE_MS / 2) return;
    if (this.decliners.size > 0) return this.say({ id: 'queue.allDecline', params: {} });
    const [build, seen] = [BUILD, await this.connection.client.get(WORKER_KEY)];
    this.say({ id: 'queue.noWorker', params: { build, other: seen === build ? null : seen } });
  }

  private say(message: CliMessage): void {
    this.context.io.stderr.write(`${oneLine(this.context.text(message))}\n`);
  }
}
