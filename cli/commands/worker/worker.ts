/** `zablab worker`: runs what `zablab fuzz --queue` distributes, until it is stopped. */
import type { OptionsOf } from '../../arguments/declaration.ts';
import type { Context } from '../../terminal/context.ts';
import { EXIT, InputError } from '../../terminal/errors.ts';
import { BUILD } from '../../../scenarios/run/version.ts';
import { redisAddress } from '../../search/queue/address.ts';
import { connect } from '../../search/queue/connection.ts';
import { loadPackages } from '../../search/queue/packages.ts';
import { type JobData, queueName, WORKER_KEY } from '../../search/queue/queuePool.ts';
import { newStop } from '../../search/fuzzTask.ts';
import { defaultWorkers, startPool } from '../../search/pool.ts';
import { workerCommand } from './declaration.ts';
import { workerMessage } from './texts.ts';
import { valuesOf } from '../../arguments/values.ts';

type WorkerCommandOptions = OptionsOf<typeof workerCommand>;

/** A worker that has not renewed the lock of its chunk for this long is dead, and another one takes the chunk. */
const LOCK_MS = 10_000;
const LOOK_FOR_DEAD_MS = 5_000;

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
  const concurrency = valuesOf(workerCommand.options, { workers }).workers ?? defaultWorkers();
  const packages = await loadPackages();
  const connection = await connect(address, packages, Number.POSITIVE_INFINITY, context);
  const pool = startPool(concurrency);
  let chunks = 0;
  let isEnding = false;
  const jobs = new packages.Worker(
    queueName(),
    async (job) => {
      const chunk = await pool.runChunk({ ...(job.data as JobData), stop: newStop() });
      // A chunk that was cut short by the end of this worker is left to another.
      return isEnding ? await new Promise(() => {}) : chunk;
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
  jobs.on('completed', () => {
    chunks++;
  });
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
    await Promise.race([jobs.close(true).catch(() => {}), new Promise((done) => setTimeout(done, 1_000))]);
    connection.close();
    await pool.stop();
  }
}
