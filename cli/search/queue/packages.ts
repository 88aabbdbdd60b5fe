/**
 * BullMQ and its Redis client. They are optional, so they are loaded when a queue is used, and only the
 * parts that are used here are declared.
 */
import { InputError } from '../../terminal/errors.ts';

export interface RedisClient {
  connect(): Promise<void>;
  disconnect(reconnect?: boolean): void;
  ping(): Promise<unknown>;
  select(database: number): Promise<unknown>;
  info(section: string): Promise<string>;
  get(key: string): Promise<string | null>;
  set(key: string, value: string, unit: 'EX', seconds: number): Promise<unknown>;
  on(event: 'error' | 'close' | 'ready', listener: (error?: unknown) => void): void;
}

interface RedisOptions {
  readonly lazyConnect: boolean;
  readonly maxRetriesPerRequest: null;
  readonly connectTimeout: number;
  readonly disconnectTimeout: number;
  /** @returns Milliseconds until the next attempt; null: give up. */
  readonly retryStrategy: (attempts: number) => number | null;
}

export interface QueuedJob {
  readonly id: string;
  readonly data: unknown;
  readonly returnvalue: unknown;
  readonly failedReason?: string;
}

interface AddOptions {
  readonly jobId: string;
  /** In seconds. */
  readonly removeOnComplete: { readonly age: number };
  readonly removeOnFail: { readonly age: number };
}

export interface JobQueue {
  add(name: string, data: unknown, options: AddOptions): Promise<QueuedJob>;
  getJob(id: string): Promise<QueuedJob | undefined>;
  /** `unknown`: Redis has lost the job, or its place in the queue. */
  getJobState(id: string): Promise<string>;
  remove(id: string): Promise<unknown>;
  trimEvents(length: number): Promise<unknown>;
  getActiveCount(): Promise<number>;
  on(event: 'error', listener: (error: unknown) => void): void;
}

interface JobWorker {
  /** @param force - Leaves jobs that are not done to other workers. */
  close(force?: boolean): Promise<void>;
  pause(doNotWaitActive: true): Promise<void>;
  resume(): unknown;
  on(event: 'error', listener: (error: unknown) => void): void;
}

interface WorkerOptions {
  readonly connection: RedisClient;
  readonly concurrency: number;
  readonly lockDuration: number;
  readonly stalledInterval: number;
  readonly maxStalledCount: number;
}

export interface QueuePackages {
  readonly Redis: new (url: string, options: RedisOptions) => RedisClient;
  readonly Queue: new (name: string, options: { readonly connection: RedisClient }) => JobQueue;
  readonly Worker: new (
    name: string,
    work: (job: QueuedJob) => Promise<unknown>,
    options: WorkerOptions,
  ) => JobWorker;
}

/** @throws InputError if they are not installed. */
export async function loadPackages(): Promise<QueuePackages> {
  // The names are variables, because the compiler would look for packages that may not be there.
  const [bullmq, ioredis] = ['bullmq', 'ioredis'];
  try {
    const { Queue, Worker } = (await import(bullmq)) as Pick<QueuePackages, 'Queue' | 'Worker'>;
    const { Redis } = (await import(ioredis)) as Pick<QueuePackages, 'Redis'>;
    return { Redis, Queue, Worker };
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'ERR_MODULE_NOT_FOUND') throw error;
    throw new InputError({ id: 'wrong.queuePackages', params: {} });
  }
}
