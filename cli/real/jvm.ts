/** One process of a real server, with `shim.c` in it. */
import { type ChildProcess, spawn } from 'node:child_process';
import { closeSync, existsSync, openSync, readdirSync, readSync } from 'node:fs';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import type { Duplex } from 'node:stream';
import { CLASS_LIST, type Installation, SHIM } from './installation.ts';

/** The lines that `shim.c` obeys. 1 is yes. */
export type Order =
  /** Sets the clock. Ends the waits that are due by `waitsMs`, and the reads by `readsMs`: all, or that with a peer at `port`. */
  | readonly ['time', ms: number, waitsMs: number, readsMs: number, port: number]
  /** How far the wall clock is ahead from now on. */
  | readonly ['jump', ms: number]
  /** The bits are 1 for appends, 2 for small files, 4 for snapshots, 8 for syncs and 16 for truncations. */
  | readonly ['fail', bits: number, isFull: number]
  /** Each append and each sync waits for this. */
  | readonly ['finish', isLog: number]
  /** The bits are 1 for the thread that commits, and 2 for the log writer. */
  | readonly ['holdThreads', bits: number];

export const LOG_FILE = 'zookeeper.log';
/** By the clock on the wall, on a busy machine. */
export const ANSWER_WITHIN_MS = 120_000;

const SLEEPING = 'S'.charCodeAt(0);
const stat = Buffer.alloc(64);

export class Jvm {
  /** The files for which a thread waits, in that order. `log.append` is any write to the log. */
  readonly waitsFor: string[] = [];
  /** Undefined while it runs; null if it was killed. */
  exitCode: number | null | undefined;
  readonly ended: Promise<void>;
  private readonly child: ChildProcess;
  private readonly channel: Duplex;
  private readonly answers: (() => void)[] = [];
  /** By thread: its open file in /proc. */
  private readonly threads = new Map<string, number>();
  private busy: string | null = null;
  private isStopped = false;

  /** @param folder - Two below that of the installation. @param start - The time, and what `fail` and `jump` take. */
  constructor(
    { java, classPath, options, ownOptions, folder: root }: Installation,
    folder: string,
    properties: Readonly<Record<string, string | number | boolean>>,
    start: readonly number[],
    onActivity: () => void,
    signal: AbortSignal,
  ) {
    const log = openSync(join(folder, LOG_FILE), 'a');
    const defines = Object.entries(properties).map(([key, value]) => `-D${key}=${value}`);
    const list = join(root, CLASS_LIST);
    const listing = existsSync(list) ? [] : [`-XX:DumpLoadedClassList=${list}`];
    closeSync(openSync(list, 'a'));
    this.child = spawn(
      java,
      [
        ...options,
        ...listing,
        ...defines,
        ...ownOptions,
        '-cp',
        classPath,
        'org.apache.zookeeper.server.quorum.QuorumPeerMain',
        './zoo.cfg',
      ],
      {
        cwd: folder,
        env: { LD_PRELOAD: `../../${SHIM}`, ZABLAB_START: start.join(' '), TZ: 'UTC', LC_ALL: 'C.UTF-8' },
        stdio: ['ignore', log, log, 'pipe'],
        // Ctrl-C would begin a shutdown that waits for the clock.
        detached: true,
        signal,
        killSignal: 'SIGKILL',
      },
    );
    closeSync(log);
    this.channel = (this.child.stdio[3] as Duplex).on('error', onActivity);
    createInterface(this.channel)
      .on('error', onActivity)
      .on('line', (line) => {
        onActivity();
        if (line === 'done') this.answers.shift()?.();
        else this.waitsFor.push(line.slice('waits '.length));
      });
    this.ended = new Promise((resolve) => {
      const end = (code: number | null): void => {
        this.exitCode = code;
        this.waitsFor.length = 0;
        this.keepFilesOf([]);
        for (const answer of this.answers.splice(0)) answer();
        this.channel.destroy();
        onActivity();
        resolve();
      };
      this.child.once('exit', end).once('error', () => end(null));
    });
  }

  get isRunning(): boolean {
    return this.exitCode === undefined;
  }

  /** @returns False if it does not answer in time. */
  async tell(...order: Order): Promise<boolean> {
    if (!this.isRunning) return true;
    this.resume();
    return await new Promise<boolean>((resolve) => {
      const limit = setTimeout(resolve, ANSWER_WITHIN_MS, false);
      this.answers.push(() => {
        clearTimeout(limit);
        resolve(true);
      });
      this.channel.write(`${order.join(' ')}\n`);
    });
  }

  kill(): void {
    this.child.kill('SIGKILL');
  }

  /** Until `resume`, or the next order. */
  stop(): void {
    this.isStopped = this.child.kill('SIGSTOP');
  }

  resume(): void {
    if (this.isStopped) this.child.kill('SIGCONT');
    this.isStopped = false;
  }

  /** Whether each of its threads sleeps, those of the compiler too. One may wake another while they are looked at. */
  isAsleep(): boolean {
    try {
      if (this.busy !== null && !this.sleeps(this.busy)) return false;
      const threads = readdirSync(`/proc/${this.child.pid}/task`);
      this.keepFilesOf(threads);
      this.busy = threads.find((thread) => !this.sleeps(thread)) ?? null;
      return this.busy === null;
    } catch {
      // A thread, or the process, has just ended.
      this.busy = null;
      return false;
    }
  }

  /** Closes the files of all other threads. A server that retries without a pause starts and ends thousands of threads. */
  private keepFilesOf(threads: readonly string[]): void {
    for (const [thread, file] of this.threads) {
      if (threads.includes(thread)) continue;
      closeSync(file);
      this.threads.delete(thread);
    }
  }

  private sleeps(thread: string): boolean {
    const file = this.threads.get(thread) ?? openSync(`/proc/${this.child.pid}/task/${thread}/stat`, 'r');
    this.threads.set(thread, file);
    const length = readSync(file, stat, 0, stat.length, 0);
    return stat[stat.lastIndexOf(')', length - 1) + 2] === SLEEPING;
  }
}
