/** Campaigns on several machines: workers and the campaign itself are killed, Redis is absent, full, closed or goes away. */
import { type ChildProcess, spawn, spawnSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { createServer } from 'node:net';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { afterEach, beforeAll, describe, expect, it } from 'vitest';
import { binary, folderWith } from '../cli/host.ts';

const children: ChildProcess[] = [];

beforeAll(() => {
  if (spawnSync('redis-server', ['--version']).error !== undefined)
    throw new Error(
      'this test needs redis-server: install it, for example with "apt-get install redis-server"',
    );
});
afterEach(() => {
  for (const child of children.splice(0)) child.kill('SIGKILL');
});

async function freePort(): Promise<number> {
  const server = createServer().listen(0, '127.0.0.1');
  await new Promise((resolve) => server.once('listening', resolve));
  const { port } = server.address() as { readonly port: number };
  await new Promise((resolve) => server.close(resolve));
  return port;
}

interface Redis {
  readonly address: string;
  readonly process: ChildProcess;
}

async function startRedis(...options: readonly string[]): Promise<Redis> {
  const port = await freePort();
  const argv = ['--port', String(port), '--bind', '127.0.0.1', '--save', '', ...options];
  const child = spawn('redis-server', argv, { stdio: ['ignore', 'pipe', 'ignore'] });
  children.push(child);
  await new Promise<void>((resolve) => {
    child.stdout.on('data', (text: Buffer) => {
      if (text.toString().includes('Ready to accept connections')) resolve();
    });
  });
  return { address: `redis://127.0.0.1:${port}`, process: child };
}

interface Started {
  readonly process: ChildProcess;
  readonly ended: Promise<{ readonly code: number | null; readonly out: string; readonly err: string }>;
}

function start(directory: string, ...argv: readonly string[]): Started {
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
  return { process: child, ended };
}

/** A bug that each run finds at once. */
const campaign = ['fuzz', '--bug', 'half-is-a-quorum', '--servers', '4', '--runs', '600', '--json'];
const resultOf = (out: string): object => {
  const { digest, failures, runs } = JSON.parse(out) as {
    readonly digest: string;
    readonly runs: number;
    readonly failures: readonly { readonly property: string; readonly run: number; readonly runs: number }[];
  };
  return { digest, runs, failures: failures.map((one) => [one.property, one.run, one.runs]) };
};

describe('zablab fuzz --queue', () => {
  it('has the same results as one machine, although workers and the campaign are killed', async () => {
    const folder = folderWith({});
    const { address } = await startRedis();
    const results = join(folder.path, 'zablab-results.ndjson');
    const chunks = (): number =>
      existsSync(results) ? readFileSync(results, 'utf8').split('"type":"chunk"').length - 1 : 0;
    const untilChunks = async (count: number): Promise<void> => {
      while (chunks() < count) await sleep(50);
    };
    const worker = (): Started => start(folder.path, 'worker', '--queue', address, '--workers', '1');
    const [first] = [worker(), worker()];
    const interrupted = start(folder.path, ...campaign, '--queue', address);
    await untilChunks(1);
    first.process.kill('SIGKILL');
    await untilChunks(2);
    interrupted.process.kill('SIGKILL');
    const whole = await start(folder.path, ...campaign, '--queue', address).ended;
    expect(whole.code).toBe(1);
    expect(chunks()).toBe(6);
    const alone = await start(folder.path, ...campaign).ended;
    expect(resultOf(whole.out)).toEqual(resultOf(alone.out));
    folder.remove();
  });

  const refusal = async (address: string, command = campaign): Promise<string> => {
    const folder = folderWith({});
    const { code, err } = await start(folder.path, ...command, '--queue', address).ended;
    folder.remove();
    expect(code).toBe(2);
    return err.trimEnd().split('\n').at(-1) ?? '';
  };

  it('says so if Redis is absent, asks for a password, or is full', async () => {
    const absent = `redis://127.0.0.1:${await freePort()}`;
    expect(await refusal(absent)).toMatch(/no Redis server answers \(ECONNREFUSED\); start one/);
    expect(await refusal(absent, ['worker'])).toMatch(/no Redis server answers \(ECONNREFUSED\); start one/);
    const closed = await startRedis('--requirepass', 'secret');
    expect(await refusal(closed.address)).toMatch(/Redis refuses the password: write redis:\/\/:PASSWORD@/);
    const wrong = await refusal(closed.address.replace('//', '//:guess@'));
    expect(wrong).toMatch(/Redis refuses the password/);
    expect(wrong).not.toContain('guess');
    const full = await startRedis('--maxmemory', '1');
    expect(await refusal(full.address)).toMatch(/Redis is full \(maxmemory\)/);
  });

  it('says so if Redis goes away, to the campaign and to the worker', async () => {
    const folder = folderWith({});
    const redis = await startRedis();
    const worker = start(folder.path, 'worker', '--queue', redis.address, '--workers', '1');
    const running = start(folder.path, ...campaign, '--queue', redis.address);
    const results = join(folder.path, 'zablab-results.ndjson');
    while (!existsSync(results) || !readFileSync(results, 'utf8').includes('"chunk"')) await sleep(50);
    redis.process.kill('SIGKILL');
    for (const { ended } of [running, worker]) {
      const { code, err } = await ended;
      expect(err).toMatch(/Redis has gone away; when it is back, run the command again to resume/);
      expect(code).toBe(2);
    }
    folder.remove();
  });
});
