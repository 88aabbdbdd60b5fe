/** Workers on other machines: each chunk of runs is a job in Redis, and its result stays there until it has been read. */
import { createHash } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import { ownVersion } from '../../terminal/context.ts';
import type { ChunkResult, ChunkTask } from '../fuzzTask.ts';
import { startPool, type WorkerPool } from '../pool.ts';
import { type Connection, connect } from './connection.ts';
import { type JobQueue, loadPackages } from './packages.ts';

/** Workers of another version would give other results. */
export const queueName = (): string => `zablab-${ownVersion()}`;

/** Without what threads of one process share. */
export type JobData = Omit<ChunkTask, 'stop'>;

const POLL_MS = 200;
/** Chunks that wait at least, so that a new worker finds some. */
const WAITING_MIN = 2;
/** Results of a campaign that is never continued. */
const KEPT_S = 7 * 24 * 3_600;

interface Waiting {
  readonly resolve: (chunk: ChunkResult) => void;
  readonly reject: (error: unknown) => void;
}

/** @param address - Of Redis. @param workers - Threads here, which shrink failures. @throws InputError about Redis. */
export async function startQueuePool(address: string, workers: number): Promise<WorkerPool> {
  const packages = await loadPackages();
  const connection = await connect(address, packages);
  const queue = new packages.Queue(queueName(), { connection: connection.client });
  queue.on('error', connection.onError);
  return new QueuePool(queue, connection, startPool(workers));
}

class QueuePool implements WorkerPool {
  private readonly queue: JobQueue;
  private readonly connection: Connection;
  private readonly local: WorkerPool;
  private readonly waiting = new Map<string, Waiting>();
  private isOpen = true;
  private active = 0;

  constructor(queue: JobQueue, connection: Connection, local: WorkerPool) {
    this.queue = queue;
    this.connection = connection;
    this.local = local;
    void this.readResults();
    // A connection that is lost ends everything that waits for it.
    connection.lost.catch((error: unknown) => this.fail(error));
  }

  /** As many as are busy now. */
  get workers(): number {
    return Math.max(WAITING_MIN, this.active);
  }

  async runChunk({ stop: _stop, ...data }: ChunkTask): Promise<ChunkResult> {
    const jobId = idOf(data);
    const result = new Promise<ChunkResult>((resolve, reject) => {
      this.waiting.set(jobId, { resolve, reject });
    });
    // It may be refused before anything waits for it.
    result.catch(() => {});
    // A job that is there already, from a campaign that was interrupted, is not added again.
    const added = this.queue
      .add('chunk', data, { jobId, removeOnComplete: { age: KEPT_S } })
      .catch((error: unknown) => {
        this.connection.onError(error);
        throw error;
      });
    await Promise.race([added, this.connection.lost]);
    return await Promise.race([result, this.connection.lost]);
  }

  shrink: WorkerPool['shrink'] = (task) => this.local.shrink(task);

  async stop(): Promise<void> {
    this.isOpen = false;
    this.connection.close();
    await this.local.stop();
  }

  private fail(error: unknown): void {
    for (const { reject } of this.waiting.values()) reject(error);
    this.waiting.clear();
  }

  private async readResults(): Promise<void> {
    while (this.isOpen) {
      try {
        this.active = await this.queue.getActiveCount();
        // Chunks are done in about the order in which they were added.
        const first = [...this.waiting.keys()].slice(0, WAITING_MIN + 2 * this.active);
        await Promise.all(first.map((id) => this.read(id)));
      } catch (error) {
        if (this.isOpen) this.connection.onError(error);
      }
      await sleep(POLL_MS, undefined, { ref: false });
    }
  }

  private async read(id: string): Promise<void> {
    const job = await this.queue.getJob(id);
    const waiting = this.waiting.get(id);
    if (job?.finishedOn === undefined || waiting === undefined) return;
    this.waiting.delete(id);
    if (job.failedReason === undefined || job.failedReason === '')
      waiting.resolve(job.returnvalue as ChunkResult);
    else waiting.reject(new Error(job.failedReason));
    await job.remove();
  }
}

const idOf = (data: JobData): string => {
  const hash = createHash('sha256').update(JSON.stringify([data.options, data.campaign]));
  return `${hash.digest('hex').slice(0, 16)}-${data.from}-${data.count}`;
};
