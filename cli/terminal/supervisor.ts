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

/** Places in the memory that both threads share. */
export const SHARED = { interrupted: 0, noticed: 1, cleansUp: 2 } as const;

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
  const endUnless = (place: number): void => {
    if (Atomics.load(shared, place) === 0) process.exit(EXIT.interrupted);
  };
  const stopListening = io.onInterrupt(() => {
    if (Atomics.exchange(shared, SHARED.interrupted, 1) === 1) endUnless(SHARED.cleansUp);
    thread.postMessage(null);
    setTimeout(() => endUnless(SHARED.noticed), UNNOTICED_MS).unref();
  }, 'each');
  let code: number = EXIT.internalError;
  thread.on('message', ([kind, value]: ThreadMessage) => {
    if (kind === 'exit') code = value;
    else io[kind].write(value);
  });
  return new Promise<number>((resolve, reject) => {
    thread.on('error', reject).on('exit', () => resolve(code));
  }).finally(stopListening);
}
