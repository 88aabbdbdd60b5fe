/** `zablab worker`: runs what `zablab fuzz --queue` distributes, until it is stopped. */
import { availableParallelism } from 'node:os';
import { hostname } from 'node:os';
import { setTimeout as sleep } from 'node:timers/promises';
import type { OptionsOf } from '../../arguments/declaration.ts';
import type { Context } from '../../terminal/context.ts';
import { EXIT, InputError } from '../../terminal/errors.ts';
import { BUILD } from '../../../scenarios/run/version.ts';
import { redisAddress } from '../../search/queue/address.ts';
import { type Connection, connect } from '../../search/queue/connection.ts';
import { loadPackages, type QueuedJob } from '../../search/queue/packages.ts';
import {
  type Declined,
  type JobData,
  POLL_MS,
  queueName,
  wantedKey,
  WORKER_KEY,
} from '../../search/queue/queuePool.ts';
import { faultOf } from '../../search/fuzzChunk.ts';
import { subjectOf } from '../../search/subjects.ts';
import { type ChunkResult, newStop, requestStop } from '../../search/fuzzTask.ts';
import { startPool, type WorkerPool } from '../../search/pool.ts';
import { workerCommand } from './declaration.ts';
import { workerMessage } from './texts.ts';
import { valuesOf } from '../../arguments/values.ts';

type WorkerCommandOptions = OptionsOf<typeof workerCommand>;

/** A worker that has not renewed the lock of its chunk for this long is dead, and another one takes the chunk. */
const LOCK_MS = 10_000;
const LOOK_FOR_DEAD_MS = 5_000;
/** A worker that has declined a job takes none for this long, or it would take the same job before any other worker. */
const DECLINED_MS = 1_000;
/** A search that runs renews the key of a job within this time, also after Redis has evicted it. */
const UNWANTED_MS = 1_000;

/** @returns The exit code, after an interruption. @throws InputError about Redis. */
export async function worker(
  _words: readonly string[],
  { queue, workers }: WorkerCommandOptions,
  context: Context,
): Promise<number> {
  const { io } = context;
  const address = redisAddress(queue, io.env);
  if (address === null) throw new InputError(workerMessage('wrong.queueForgotten'));
  const build = BUILD;
  const concurrency = valuesOf(workerCommand.options, { workers }).workers ?? availableParallelism();
  const packages = await loadPackages();
  const connection = await connect(address, packages, Number.POSITIVE_INFINITY, context);
  const pool = startPool(concurrency);
  let chunks = 0;
  let isEnding = false;
  const reasons = new Set<string>();
  const decline = async (declined: Declined): Promise<Declined> => {
    const params = { ...declined, why: context.text(declined.why) };
    if (!reasons.has(params.why)) io.stderr.write(`${context.text({ id: 'queue.declined', params })}\n`);
    reasons.add(params.why);
    await jobs.pause(true);
    setTimeout(() => isEnding || jobs.resume(), DECLINED_MS).unref();
    return declined;
  };
  const jobs = new packages.Worker(
    queueName(),
    async (job) => {
      const result = await runJob(job, pool, connection);
      // A chunk that was cut short by the end of this worker is left to another.
      if (isEnding) return await new Promise(() => {});
      if ('why' in result) return await decline(result);
      chunks++;
      return result;
    },
    {
      connection: connection.client,
      concurrency,
      lockDuration: LOCK_MS,
      stalledInterval: LOOK_FOR_DEAD_MS,
      // However many workers die, a chunk is not given up.
      maxStalledCount: Number.MAX_SAFE_INTEGER,
    },
  );
  jobs.on('error', connection.onError);
  io.stdout.write(
    `${context.text(workerMessage('worker.waits', { queue: address.shown, build, workers: concurrency }))}\n`,
  );
  let isAnnouncing = false;
  const announce = async (): Promise<void> => {
    if (isAnnouncing) return;
    isAnnouncing = true;
    await connection.client.set(WORKER_KEY, build, 'EX', LOCK_MS / 1_000).catch(connection.onError);
    isAnnouncing = false;
  };
  void announce();
  const announcing = setInterval(() => void announce(), LOOK_FOR_DEAD_MS);
  let stopListening = (): void => {};
  const interruption = new Promise<void>((interrupt) => {
    stopListening = io.onInterrupt(interrupt);
  });
  try {
    await Promise.race([interruption, connection.lost]);
    io.stdout.write(`${context.text(workerMessage('worker.ended', { chunks }))}\n`);
    return EXIT.ok;
  } finally {
    isEnding = true;
    clearInterval(announcing);
    stopListening();
    // Other workers take what is not done.
    await Promise.race([jobs.close(true).catch(() => {}), sleep(1_000)]);
    connection.close();
    await pool.stop();
  }
}

/** @returns The runs that were done before the search stopped the job. */
async function runJob(
  job: QueuedJob,
  pool: WorkerPool,
  { client, onError }: Connection,
): Promise<ChunkResult | Declined> {
  const task = { ...(job.data as JobData), stop: newStop() };
  try {
    // A job whose data Redis has evicted has no options.
    if (task.options && 'code' in task.options) await subjectOf(task.options);
  } catch (error) {
    const { problem, message } = faultOf(task.from, error);
    // This mistake is found after the files were compared, so the search has it too, and the chunk reports it.
    const isOfSearch =
      error instanceof InputError && 'id' in error.problem && error.problem.id === 'wrong.programExport';
    if (!isOfSearch)
      return { worker: `${process.pid}@${hostname()}`, why: problem ?? { en: message, 'zh-CN': message } };
  }
  const chunk = pool.runChunk(task);
  for (let missing = 0; ;) {
    const done = await Promise.race([chunk, sleep(POLL_MS)]);
    if (done) return done;
    const wanted = await client.get(wantedKey(job.id)).catch(onError);
    missing = wanted === null ? missing + 1 : 0;
    if (wanted === 'no' || missing * POLL_MS >= UNWANTED_MS) requestStop(task.stop);
  }
}
