/** Campaigns on several machines: workers and the campaign itself are killed, Redis is absent, full, closed or goes away. */
import { execFileSync, spawnSync } from 'node:child_process';
import { existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { afterEach, beforeAll, describe, expect, it, onTestFinished, vi } from 'vitest';
import { newStop, requestStop } from '../../cli/search/fuzzTask.ts';
import { redisAddress } from '../../cli/search/queue/address.ts';
import { connect } from '../../cli/search/queue/connection.ts';
import { loadPackages } from '../../cli/search/queue/packages.ts';
import { queueName, startQueuePool, WORKER_KEY } from '../../cli/search/queue/queuePool.ts';
import { tell } from '../../cli/terminal/language/message.ts';
import { folderWith } from '../cli/host.ts';
import { freePort } from '../support/freePort.ts';
import {
  type Redis,
  start,
  type Started,
  startHere,
  startRedis,
  startRedisAt,
  stopAll,
} from './queueProcesses.ts';

afterEach(stopAll);

beforeAll(() => {
  if (spawnSync('redis-server', ['--version']).error !== undefined)
    throw new Error(
      'this test needs redis-server: install it, for example with "apt-get install redis-server"',
    );
});

/** A bug that each run finds at once. */
const campaign = [
  'fuzz',
  '--profile',
  'elections',
  '--workers',
  '1',
  '--bug',
  'half-is-a-quorum',
  '--servers',
  '4',
  '--runs',
  '400',
  '--json',
];
const resultOf = (out: string): object => {
  const { digest, failures, runs } = JSON.parse(out) as {
    readonly digest: string;
    readonly runs: number;
    readonly failures: readonly { readonly name: string; readonly run: number; readonly runs: number }[];
  };
  return { digest, runs, failures: failures.map((one) => [one.name, one.run, one.runs]) };
};

function place() {
  const folder = folderWith({});
  onTestFinished(() => folder.remove());
  const results = join(folder.path, 'zablab-results.ndjson');
  const untilResults = async (): Promise<void> => {
    while (!existsSync(results) || !readFileSync(results, 'utf8').includes('"chunk"')) await sleep(20);
  };
  return { path: folder.path, untilResults };
}

const ask = ({ port }: Redis, ...command: readonly string[]): string =>
  execFileSync('redis-cli', ['-p', String(port), ...command], { encoding: 'utf8' }).trim();

describe('zablab fuzz --queue', () => {
  it('has the same results as one machine, although workers and the campaign are killed', async () => {
    const folder = place();
    const redis = await startRedis();
    const { address } = redis;
    const results = join(folder.path, 'zablab-results.ndjson');
    const chunks = (): number =>
      existsSync(results) ? readFileSync(results, 'utf8').split('"type":"chunk"').length - 1 : 0;
    const untilChunks = async (count: number): Promise<void> => {
      while (chunks() < count) await sleep(50);
    };
    const first = start(folder.path, 'worker', '--queue', address, '--workers', '1');
    await expect.poll(() => ask(redis, 'EXISTS', WORKER_KEY)).toBe('1');
    startHere(folder.path, 'worker', '--queue', address, '--workers', '1');
    const interrupted = start(folder.path, ...campaign, '--queue', address);
    await untilChunks(1);
    first.process.kill('SIGKILL');
    await untilChunks(2);
    interrupted.process.kill('SIGKILL');
    await interrupted.ended;
    const whole = await startHere(folder.path, ...campaign, '--queue', address).ended;
    expect(whole.code).toBe(1);
    expect(chunks()).toBe(4);
    const alone = await startHere(folder.path, ...campaign).ended;
    expect(resultOf(whole.out)).toEqual(resultOf(alone.out));
  });

  const refusal = async (address: string, command = campaign): Promise<string> => {
    const { code, err } = await start(place().path, ...command, '--queue', address).ended;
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

  it('names a Redis Cluster', async () => {
    const folder = place();
    const bus = String(await freePort());
    const { address } = await startRedis(
      '--cluster-enabled',
      'yes',
      '--cluster-port',
      bus,
      '--dir',
      folder.path,
    );
    for (const [to, command] of [
      [address, campaign],
      [`${address}/2`, ['worker']],
    ] as const)
      expect(await refusal(to, [...command])).toMatch(/this is a Redis Cluster, which zablab cannot use/);
  });

  it('quotes an error that repeats, in the campaign and in the worker', async () => {
    const folder = folderWith({});
    const failing = await startRedis('--dir', folder.path, '--save', '3600 1');
    folder.remove();
    ask(failing, 'BGSAVE');
    const alone = await startRedis('--min-replicas-to-write', '1');
    const answers = await Promise.all(
      [failing, alone].flatMap(({ address }) => [refusal(address), refusal(address, ['worker'])]),
    );
    expect(answers.map((line) => /Redis answers "(\w+) /.exec(line)?.[1] ?? line)).toEqual([
      'MISCONF',
      'MISCONF',
      'NOREPLICAS',
      'NOREPLICAS',
    ]);
  });

  it('does not give up because the lock of a job was evicted', async () => {
    const address = redisAddress((await startRedis()).address, {});
    if (address === null) throw new Error('no address');
    const connection = await connect(address, await loadPackages(), 1_000, {} as never);
    onTestFinished(() => connection.close());
    for (let times = 0; times < 3; times++) {
      await sleep(1_100);
      connection.onError(new Error('could not renew lock for job 1'));
      connection.onError(new Error('ERR another'));
    }
    const lost = await connection.lost.catch((error: unknown) => error);
    expect(JSON.stringify(lost)).toContain('ERR another');
  });

  it('names a database that does not exist, and a server without TLS', async () => {
    const { address } = await startRedis();
    expect(await refusal(`${address}/99`)).toMatch(/\/99: this Redis server has no database of that number/);
    expect(await refusal(address.replace('redis', 'rediss'))).toMatch(
      /write redis:\/\/ for a server without TLS/,
    );
  });
});

describe('a campaign ends with the digest of a local run', () => {
  const long = 'fuzz --profile elections --servers 3 --runs 800 --workers 1 --json'.split(' ');
  let local: object;
  beforeAll(async () => {
    local = resultOf((await startHere('.', ...long).ended).out);
  });

  it('after kill -9 of Redis, which returns empty after 12 s', async () => {
    const { path, untilResults } = place();
    const redis = await startRedis();
    const worker = startHere(path, 'worker', '--queue', redis.address, '--workers', '1');
    const running = start(path, ...long, '--queue', redis.address);
    await untilResults();
    redis.process.kill('SIGKILL');
    await expect.poll(running.err).toContain('waiting for it to return');
    // The length of the outage. On a busy machine it is longer, which changes nothing.
    await sleep(12_000);
    await startRedisAt(redis.port);
    const { out, err } = await running.ended;
    expect(err).toMatch(/waiting for it to return[^]*Redis is back/);
    expect(resultOf(out)).toEqual(local);
    expect(worker.hasEnded()).toBe(false);
    // Each of the eight jobs has at least four events.
    expect(Number(ask(redis, 'XLEN', `bull:${queueName()}:events`))).toBeLessThan(10);
  });

  it('after Redis was frozen, which both sides notice', async () => {
    const { path, untilResults } = place();
    const { address: queue, process: redis } = await startRedis();
    const worker = startHere(path, 'worker', '--queue', queue, '--workers', '1');
    const running = startHere(path, ...long, '--queue', queue);
    await untilResults();
    for (const [signal, id] of [
      ['SIGSTOP', 'queue.away'],
      ['SIGCONT', 'queue.back'],
    ] as const) {
      redis.kill(signal);
      for (const { err } of [worker, running])
        await expect.poll(err).toContain(tell({ id, params: { queue } }, 'en'));
    }
    expect(resultOf((await running.ended).out)).toEqual(local);
  });

  it('after workers with another file and with none have declined it', async () => {
    const [own, other, none, same] = [place().path, place().path, place().path, place().path];
    for (const path of [own, other, same])
      writeFileSync(
        join(path, 'p.mjs'),
        `export default async (c) => { await (await c.connect()).sleep(${path === other ? 1 : 2}); };`,
      );
    const { address } = await startRedis();
    const workerIn = (path: string): Started => start(path, 'worker', '--queue', address, '--workers', '1');
    const line = ['fuzz', 'p.mjs', '--runs', '12', '--workers', '1', '--json'];
    const running = startHere(own, ...line, '--queue', address);
    await expect.poll(running.err).toContain(address);
    // On one machine, each worker would find the file of the search.
    rmSync(join(own, 'p.mjs'));
    for (const worker of [other, none].map(workerIn))
      for (const { err } of [worker, running])
        await expect.poll(err).toMatch(new RegExp(`${worker.process.pid}@.*p\\.mjs`));
    await expect.poll(running.err).toContain(tell({ id: 'queue.allDecline', params: {} }, 'en'));
    workerIn(same);
    expect(resultOf((await running.ended).out)).toEqual(resultOf((await startHere(same, ...line).ended).out));
  });

  it('while Redis evicts random keys', async () => {
    const { path, untilResults } = place();
    const redis = await startRedis();
    const { address } = redis;
    startHere(path, 'worker', '--queue', address, '--workers', '1');
    const running = startHere(path, ...long, '--queue', address);
    await untilResults();
    const evict =
      "local key = redis.call('RANDOMKEY') if key then return redis.call('DEL', key) end return 0";
    let evicted = 0;
    while (evicted < 40 && !running.hasEnded()) {
      evicted += Number(ask(redis, 'EVAL', evict, '0'));
      await sleep(100);
    }
    expect(evicted).toBeGreaterThan(0);
    expect(resultOf((await running.ended).out)).toEqual(local);
  });

  it('beside an identical campaign, with a password and a database from the environment', async () => {
    const password = '100%s/ure@#';
    const { port } = await startRedis('--requirepass', password);
    vi.stubEnv('ZABLAB_QUEUE', `redis://:${password}@127.0.0.1:${port}/3`);
    const [one, other] = [place(), place()];
    startHere(one.path, 'worker', '--workers', '1');
    const both = [startHere(one.path, ...long), startHere(other.path, ...long)];
    vi.unstubAllEnvs();
    for (const { ended } of both) {
      const { out, err } = await ended;
      expect(resultOf(out)).toEqual(local);
      expect(err).toContain(`zablab worker --queue redis://:PASSWORD@127.0.0.1:${port}/3`);
      expect(out + err).not.toContain('ure@');
    }
  });

  it('of a story, of a program, and of cases with accepted bugs', async () => {
    const { path } = place();
    writeFileSync(
      join(path, 'p.mjs'),
      'export default async (c) => { await (await c.connect()).sleep(500); };',
    );
    const { address } = await startRedis();
    startHere(path, 'worker', '--queue', address, '--workers', '1');
    for (const file of [
      ['one-write'],
      ['p.mjs'],
      [resolve('docs/examples/team/checks/site-loss.yaml'), '--accept', 'all'],
    ]) {
      const line = ['fuzz', ...file, '--runs', '12', '--workers', '1', '--json'];
      const shared = await startHere(path, ...line, '--queue', address).ended;
      expect(resultOf(shared.out)).toEqual(resultOf((await startHere(path, ...line).ended).out));
    }
  });
});

describe('the end of a search stops its jobs', () => {
  /** Each run takes 300 ms or more, so a job takes longer than a search waits for it. */
  const slow = `export default async (c) => {
    await c.connect();
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 300);
  };`;

  async function withWorker() {
    const { path } = place();
    const redis = await startRedis();
    startHere(path, 'worker', '--queue', redis.address, '--workers', '1');
    await expect.poll(() => ask(redis, 'EXISTS', WORKER_KEY)).toBe('1');
    return { path, queue: redis.address, active: () => ask(redis, 'LLEN', `bull:${queueName()}:active`) };
  }

  it.each([
    ['its time is over', '8s'],
    ['Ctrl-C', '1h'],
  ])('and their runs count: %s', async (end, time) => {
    const { path, queue, active } = await withWorker();
    writeFileSync(join(path, 'slow.mjs'), slow);
    const running = start(path, 'fuzz', 'slow.mjs', '--for', time, '--json', '--queue', queue);
    await expect.poll(active).toBe('1');
    if (end === 'Ctrl-C') {
      await sleep(10_000);
      running.process.kill('SIGINT');
    }
    const { runs } = JSON.parse((await running.ended).out) as { readonly runs: number };
    expect(runs).toBeGreaterThan(0);
    expect(runs).toBeLessThan(100);
    expect(active()).toBe('0');
  });

  it('also if it says nothing; if it returns, no run is missing', async () => {
    const { path, queue, active } = await withWorker();
    writeFileSync(join(path, 'slow.mjs'), slow);
    const running = start(path, 'fuzz', 'slow.mjs', '--runs', '50', '--json', '--queue', queue);
    await expect.poll(active).toBe('1');
    running.process.kill('SIGSTOP');
    await expect.poll(active).toBe('0');
    running.process.kill('SIGCONT');
    // The job was cut short, so it is done again.
    await expect.poll(active).toBe('1');
    expect(JSON.parse((await running.ended).out)).toMatchObject({ runs: 50 });
  });

  it.each(['its flag, as after a harm', 'closing the pool'])('by %s', async (end) => {
    const { queue, active } = await withWorker();
    const address = redisAddress(queue, {});
    if (address === null) throw new Error('no address');
    const quiet = { text: () => '', io: { stderr: { write: () => {} } } };
    const pool = await startQueuePool(address, 1, quiet as never);
    onTestFinished(() => pool.stop());
    const stop = newStop();
    void pool.runChunk({ options: { profile: 'elections' }, campaign: '1', from: 0, count: 1e9, stop });
    await expect.poll(active).toBe('1');
    await sleep(3_000);
    expect(active()).toBe('1');
    if (end === 'closing the pool') await pool.stop();
    else requestStop(stop);
    await expect.poll(active).toBe('0');
  });
});

it('a module that is no program ends the search, and is not declined', async () => {
  const { path } = place();
  writeFileSync(join(path, 'p.mjs'), 'export default 1;');
  const { address } = await startRedis();
  startHere(path, 'worker', '--queue', address, '--workers', '1');
  expect((await startHere(path, 'fuzz', 'p.mjs', '--for', '1m', '--queue', address).ended).code).toBe(2);
});

it('--for ends without workers, and does not pass', async () => {
  const { address } = await startRedis();
  const { code, out } = await start(place().path, 'fuzz', '--for', '1s', '--json', '--queue', address).ended;
  expect(JSON.parse(out)).toMatchObject({ runs: 0, verdict: 'noVerdict' });
  expect(code).toBe(3);
});
