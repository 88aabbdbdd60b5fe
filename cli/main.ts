#!/usr/bin/env node
import { parentPort, workerData } from 'node:worker_threads';
import { type Io, processIo } from './terminal/io.ts';
import { claimProcess } from './terminal/engineSettings.ts';
import { needsThread, supervise, type ThreadData, type ThreadMessage } from './terminal/supervisor.ts';

const perform = async (argv: readonly string[], io: Io): Promise<number> =>
  await (await import('./entries/zablab.ts')).main(argv, io);

async function start(): Promise<void> {
  claimProcess();
  if (parentPort !== null) {
    const data = workerData as ThreadData;
    const { threadIo } = await import('./terminal/commandThread.ts');
    const code = await perform(data.argv, threadIo(parentPort, data));
    return parentPort.postMessage(['exit', code] satisfies ThreadMessage);
  }
  const [program = '', ...argv] = process.argv.slice(1);
  // Not process.exit: what is still on its way to a pipe must arrive.
  process.exitCode = await (needsThread(argv)
    ? supervise(program, argv, processIo())
    : perform(argv, processIo()));
}

void start();
