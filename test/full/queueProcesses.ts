/** Starts Redis and zablab for the tests of the queue. */
import { type ChildProcess, spawn } from 'node:child_process';
import { binary } from '../cli/host.ts';
import { freePort } from '../support/freePort.ts';

const children: ChildProcess[] = [];

export function killAll(): void {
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

export interface Started {
  readonly process: ChildProcess;
  /** Standard error so far. */
  readonly err: () => string;
  readonly ended: Promise<{ readonly code: number | null; readonly out: string; readonly err: string }>;
}

export function start(directory: string, ...argv: readonly string[]): Started {
  const child = spawn(process.execPath, [binary, ...argv], {
    cwd: directory,
    stdio: ['ignore', 'pipe', 'pipe'],
  });
  children.push(child);
  let [out, err] = ['', ''];
  child.stdout.on('data', (text: Buffer) => (out += text.toString()));
  child.stderr.on('data', (text: Buffer) => (err += text.toString()));
  const ended = new Promise<Awaited<Started['ended']>>((resolve) => {
    child.once('close', (code) => resolve({ code, out, err }));
  });
  return { process: child, err: () => err, ended };
}
