/**
 * Node delivers a signal only to an idle main thread. So a command that may compute for long has a thread of its own, and the main thread
 * only passes on its output and the signals (docs/internals/reports.md#interruptions).
 */
import { existsSync, realpathSync } from 'node:fs';
import { Worker } from 'node:worker_threads';
import { EXIT } from './exit.ts';
import type { Io, Output } from './io.ts';

const COMPUTING = [
  'run',
  'check',
  'replay',
  'explain',
  'shrink',
  'fuzz',
  'explore',
  'diagnose',
  'measure',
  'conform',
];

/** Places in the memory that both threads share. `signalled` has the `uptimeTenths` of the first signal. After it, a thread that is alive counts `beats`. */
export const SHARED = { signalled: 0, beats: 1, cleansUp: 2 } as const;

/** A clock that all threads share, and that is never 0. */
export const uptimeTenths = (): number => Math.ceil(process.uptime() * 10);

export interface ThreadData {
  readonly argv: readonly string[];
  readonly outputs: Record<
    'stdout' | 'stderr',
    Omit<Output, 'write' | 'styleText' | 'unread'> & { readonly hasColours: boolean }
  >;
  readonly shared: Int32Array;
}

export type ThreadMessage = readonly ['stdout' | 'stderr', string] | readonly ['exit', number];

/** A thread that has not noticed a signal by then is in code that plays no story. */
const UNNOTICED_MS = 1_500;
/** A process that has no beat and less CPU time in such a period waits for a pipe or a device. */
const STILL = { periodMs: 250, cpuUs: 5_000 };
const TERMINATE_MS = 200;

/** A thread takes a tenth of the time of a built-in story. Standard input, and the signals of a child process, belong to the main thread. */
export function needsThread([name = '', ...words]: readonly string[]): boolean {
  const isBuiltIn =
    name === 'run' && words.length <= 1 && words.every((word) => /^[\w-]+$/.test(word) && !existsSync(word));
  return (
    COMPUTING.includes(name) &&
    !isBuiltIn &&
    !words.some((word) => /^(?:-|-h|--help|--exec(?:=.*)?)$/s.test(word))
  );
}

/** @param program - The file that has started this process. @returns The exit code. */
export function supervise(program: string, argv: readonly string[], io: Io): Promise<number> {
  const shared = new Int32Array(new SharedArrayBuffer(4 * Object.keys(SHARED).length));
  const describe = ({ isTTY, columns, narrowColumns, styleText }: Output) => ({
    isTTY,
    columns,
    narrowColumns,
    hasColours: (styleText?.('red', '.') ?? '.') !== '.',
  });
  const workerData: ThreadData = {
    argv,
    shared,
    outputs: { stdout: describe(io.stdout), stderr: describe(io.stderr) },
  };
  const thread = new Worker(realpathSync(program), { workerData });
  const cleansUp = (): boolean => Atomics.load(shared, SHARED.cleansUp) === 1;
  const stopListening = io.onInterrupt(() => {
    const isFirst = Atomics.compareExchange(shared, SHARED.signalled, 0, uptimeTenths()) === 0;
    if (isFirst) watchForStandstill(shared, cleansUp, end);
    else if (!cleansUp()) end();
    thread.postMessage(null);
  }, 'each');
  function end(): void {
    void thread.terminate().then(() => process.exit(EXIT.interrupted));
    // `process.exit` would wait for a thread in a system call. A shell reports this signal as 130, too.
    setTimeout(() => {
      stopListening();
      process.kill(process.pid, 'SIGINT');
    }, TERMINATE_MS);
  }
  let code: number = EXIT.internalError;
  thread.on('message', ([kind, value]: ThreadMessage) => {
    if (kind === 'exit') code = value;
    else io[kind].write(value);
  });
  // It goes on listening, since the output may still wait for a reader.
  return new Promise<number>((resolve, reject) => {
    thread.on('error', reject).on('exit', () => resolve(code));
  }).finally(() => Atomics.store(shared, SHARED.cleansUp, 0));
}

/** After a signal: ends a process that has not noticed it, or that is blocked. One that is busy with its reports may finish them. */
function watchForStandstill(shared: Int32Array, cleansUp: () => boolean, end: () => void): void {
  let waitedMs = 0;
  let before = { beats: 0, cpu: process.cpuUsage() };
  const watching = setInterval(() => {
    const beats = Atomics.load(shared, SHARED.beats);
    const { user, system } = process.cpuUsage(before.cpu);
    const isBlocked = beats === before.beats && user + system < STILL.cpuUs && !cleansUp();
    before = { beats, cpu: process.cpuUsage() };
    waitedMs += STILL.periodMs;
    if (waitedMs < UNNOTICED_MS || (beats > 0 && !isBlocked)) return;
    clearInterval(watching);
    end();
  }, STILL.periodMs).unref();
}
