/** What the command line needs from its process, so that tests can replace it. */
import { styleText } from 'node:util';
import type { InputError } from './errors.ts';
import { EXIT } from './exit.ts';
import type { CliMessage } from './language/message.ts';

export const STYLES = [
  'bold',
  'dim',
  'red',
  'green',
  'yellow',
  'blue',
  'magenta',
  'cyan',
  'greenBright',
  'yellowBright',
  'blueBright',
  'magentaBright',
  'cyanBright',
] as const;

/** Not the type of Node: the declarations of the package must compile without Node's types. */
export type Style = (typeof STYLES)[number];

/** Standard output or standard error. */
export interface Output {
  readonly isTTY: boolean;
  /** Width of the terminal; 80 without one. */
  readonly columns: number;
  /** The real width of a terminal that is too narrow for the layout. */
  readonly narrowColumns?: number | undefined;
  write(text: string): void;
  /** `util.styleText` for this stream, which heeds NO_COLOR and FORCE_COLOR. An output without it has no colours. */
  readonly styleText?: ((style: Style, text: string) => string) | undefined;
  /** How many bytes wait for a reader. */
  readonly unread?: () => number;
}

interface UsedFile {
  readonly path: string;
  /** As typed. */
  readonly shown: string;
  /** The option that names it as an output; null: it is an input. */
  readonly option: string | null;
}

export interface Io {
  readonly stdout: Output;
  readonly stderr: Output;
  readonly env: Readonly<Record<string, string | undefined>>;
  /** Paths on the command line are relative to it. */
  readonly directory: string;
  /** The files that the command has read or is writing. `contextOf` begins the list. */
  readonly usedFiles?: UsedFile[];
  /** Why outputs could not be written. `contextOf` begins the list, and `unwrittenLine` reports it. */
  readonly unwritten?: InputError[] | undefined;
  /** Prints a line about an input, once. `contextOf` adds it. */
  readonly warn?: (message: CliMessage) => void;
  /** What is undone when the command ends, however it ends, the last first: unfinished outputs, listeners, threads. */
  readonly atEnd?: (() => unknown)[];
  /** Whether an interruption has come, which listeners learn only in the next turn of the event loop. Only a thread has it. */
  readonly isInterrupted?: () => boolean;
  /** Calls `act` once, if runs have so many more events. Only a thread has it. */
  readonly afterEvents?: (events: number, act: () => void) => void;
  /**
   * Calls `listener` at the first interruption. A second one ends the process, unless it listens to `each`.
   * @returns A function that removes it.
   */
  onInterrupt(listener: () => void, to?: 'first' | 'each'): () => void;
}

/** Listens until `stopListening`, or until the command ends. */
export function listenForInterrupt(io: Io, onInterrupt = (): void => {}) {
  let interrupted = false;
  const stopListening = io.onInterrupt(() => {
    interrupted = true;
    onInterrupt();
  });
  io.atEnd?.push(stopListening);
  return { isInterrupted: (): boolean => interrupted || io.isInterrupted?.() === true, stopListening };
}

const DEFAULT_COLUMNS = 80;
const COLUMNS_MIN = 40;
const INTERRUPTIONS = ['SIGINT', 'SIGTERM', 'SIGHUP', 'SIGQUIT'] as const;

/** The streams, environment and signals of this process. */
export function processIo(): Io {
  return {
    stdout: outputOf(process.stdout, (code) => {
      process.stderr.write(`zablab: standard output cannot be written (${code})\n`);
      // At exit, because the command may still set its own exit code.
      process.once('exit', () => {
        process.exitCode = EXIT.wrongInput;
      });
    }),
    stderr: outputOf(process.stderr, () => {}),
    env: process.env,
    directory: process.cwd(),
    onInterrupt: (listener, to = 'first') => {
      for (const signal of INTERRUPTIONS) process[to === 'each' ? 'on' : 'once'](signal, listener);
      return () => {
        for (const signal of INTERRUPTIONS) process.off(signal, listener);
      };
    },
  };
}

/**
 * A reader such as `| head` may close the pipe early. The rest of the output is dropped, and the run still
 * ends
 * with its exit code and its trace. After any other error, such as a full disk, the exit code is 2.
 */
function outputOf(stream: NodeJS.WriteStream, onBroken: (code: string) => void): Output {
  let isClosed = false;
  stream.on('error', (error: NodeJS.ErrnoException) => {
    if (!isClosed && error.code !== 'EPIPE') onBroken(error.code ?? error.message);
    isClosed = true;
  });
  return {
    isTTY: stream.isTTY === true,
    // Some terminals report 0 columns.
    columns: Math.max(COLUMNS_MIN, stream.columns || DEFAULT_COLUMNS),
    ...(stream.columns > 0 && stream.columns < COLUMNS_MIN && { narrowColumns: stream.columns }),
    write: (text) => {
      if (!isClosed) stream.write(text);
    },
    styleText: (style, text) => styleText(style, text, { stream }),
    unread: () => stream.writableLength,
  };
}
