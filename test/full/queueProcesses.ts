/** Starts Redis and zablab for the tests of the queue. */
import { type ChildProcess, spawn } from 'node:child_process';
import { type Answer, binary, builtProgram } from '../cli/host.ts';
import { freePort } from '../support/freePort.ts';

/** Each client program gets a new thread, which loads the bundle in a tenth of the time of the modules. */
const main = await builtProgram();

const children: ChildProcess[] = [];

/** Each interrupts a command of this process, and waits for its end. */
const stops: (() => Promise<unknown>)[] = [];

export async function stopAll(): Promise<void> {
  await Promise.all(stops.splice(0).map((stop) => stop()));
  for (const child of children.splice(0)) child.kill('SIGKILL');
}

export interface Redis {
  readonly address: string;
  readonly port: number;
  readonly process: ChildProcess;
}

export const startRedis = async (...options: readonly string[]): Promise<Redis> =>
  await startRedisAt(await freePort(), options);

export async function startRedisAt(port: number, options: readonly string[] = []): Promise<Redis> {
  const argv = ['--port', String(port), '--bind', '127.0.0.1', '--save', '', ...options];
  const child = spawn('redis-server', argv, { stdio: ['ignore', 'pipe', 'ignore'] });
  children.push(child);
  await new Promise<void>((resolve, reject) => {
    let log = '';
    child.stdout.on('data', (text: Buffer) => {
      log += text.toString();
      if (log.includes('Ready to accept connections')) resolve();
    });
    child.once('close', () => reject(new Error(`redis-server has ended:\n${log}`)));
  });
  return { address: `redis://127.0.0.1:${port}`, port, process: child };
}

interface Running {
  /** Standard error so far. */
  readonly err: () => string;
  readonly hasEnded: () => boolean;
  readonly ended: Promise<Answer>;
}

/** Runs a command in this process, whose modules and threads are warm. */
export function startHere(directory: string, ...argv: readonly string[]): Running {
  let [out, err, hasEnded] = ['', '', false];
  const listeners = new Set<() => void>();
  const screen = { isTTY: false, columns: 80 };
  const ended = main(argv, {
    stdout: { ...screen, write: (text) => void (out += text) },
    stderr: { ...screen, write: (text) => void (err += text) },
    env: { ...process.env },
    directory,
    onInterrupt(listener) {
      listeners.add(listener);
      return () => void listeners.delete(listener);
    },
  }).then((code) => {
    hasEnded = true;
    return { code, out, err };
  });
  stops.push(async () => {
    // It may not be listening yet.
    const again = setInterval(() => {
      for (const listener of listeners) listener();
    }, 20);
    await ended.finally(() => clearInterval(again));
  });
  return { err: () => err, hasEnded: () => hasEnded, ended };
}

export interface Started extends Omit<Running, 'hasEnded'> {
  readonly process: ChildProcess;
}

/** For a command that gets a signal, or whose process must end by itself. */
export function start(directory: string, ...argv: readonly string[]): Started {
  const child = spawn(process.execPath, [binary, ...argv], {
    cwd: directory,
    stdio: ['ignore', 'pipe', 'pipe'],
  });
  children.push(child);
  let [out, err] = ['', ''];
  child.stdout.on('data', (text: Buffer) => (out += text.toString()));
  child.stderr.on('data', (text: Buffer) => (err += text.toString()));
  const ended = new Promise<Answer>((resolve) => {
    child.once('close', (code) => resolve({ code: code ?? -1, out, err }));
  });
  return { process: child, err: () => err, ended };
}
