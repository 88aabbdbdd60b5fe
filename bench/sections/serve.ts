/** `zablab serve` beside a real standalone ZooKeeper, as a test suite uses them: by the clock, and in processor time. */
import { spawn } from 'node:child_process';
import { existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { atLeast, atMost, type Row, row } from '../row.ts';
import { SCALE, scaled } from '../scale.ts';
import {
  anyone,
  firstClient,
  freePort,
  isRealInstalled,
  program,
  type Server,
  serverOf,
  spawnReal,
} from '../workloads/servers.ts';
import type { WireClient } from '../workloads/wireClient.ts';

const STARTS = scaled(5);
const SECONDS = 2 * SCALE;
const CLIENTS = 50;
/** Reads, and as many writes, before memory is measured again. */
const WORK = scaled(10_000);
/** How many of the starts go on to that work and the rates. */
const WORKING = scaled(3);

type Start = (port: number) => Server;

const startSimulated: Start = (port) => {
  const options = ['serve', '--servers', '1', '--port', String(port)];
  return serverOf(
    spawn(process.execPath, [program, ...options], { stdio: ['pipe', 'ignore', 'inherit'] }),
    port,
  );
};

const startReal: Start = (port) => {
  const folder = mkdtempSync(join(tmpdir(), 'zablab-zookeeper-'));
  const server = serverOf(spawnReal('ZooKeeperServerMain', String(port), folder), port);
  return {
    ...server,
    stop: async () => {
      await server.stop();
      rmSync(folder, { recursive: true });
    },
  };
};

export async function serve(): Promise<readonly Row[]> {
  const ours = nothingMeasured();
  const theirs = isRealInstalled ? nothingMeasured() : null;
  for (let round = 0; round < STARTS; round++) {
    await measure(startSimulated, round, ours);
    if (theirs !== null) await measure(startReal, round, theirs);
  }
  const { startMs, memoryMb, ownMemoryMb, laterMemoryMb, rates } = ours;
  const rows = [
    row('from the start to the first answered write', 'ms', startMs),
    row('memory after that', 'MB', memoryMb),
    row('of it, other than files', 'MB', ownMemoryMb),
    row('memory after 10,000 reads and writes', 'MB', laterMemoryMb),
    ...[...rates].map(([what, values]) => row(what, 'requests/s', values)),
  ];
  if (theirs === null) return [...rows, row('real servers: not installed (package zookeeper)', '', [0])];
  return [
    ...rows,
    row('real: from the start to the first answered write', 'ms', theirs.startMs),
    row('real: memory after that', 'MB', theirs.memoryMb),
    row('real: of it, other than files', 'MB', theirs.ownMemoryMb),
    row('real: memory after 10,000 reads and writes', 'MB', theirs.laterMemoryMb),
    ...[...theirs.rates].map(([what, values]) => row(`real: ${what}`, 'requests/s', values)),
    ...[...rates].map(([what, values]) =>
      row(`${what}, against the real one`, '×', quotients(values, theirs.rates.get(what) ?? []), atLeast(1)),
    ),
    row('starts faster than the real one', '×', quotients(theirs.startMs, startMs), atLeast(10)),
    row('memory, against the real one', '×', quotients(memoryMb, theirs.memoryMb), atMost(0.5)),
    // Processes share the pages of Node and of the Java machine, which are most of the memory of both.
    row('other than files, against the real one', '×', quotients(ownMemoryMb, theirs.ownMemoryMb)),
    row(
      'memory after the work, against the real one',
      '×',
      quotients(laterMemoryMb, theirs.laterMemoryMb),
      atMost(0.5),
    ),
  ];
}

const quotients = (a: readonly number[], b: readonly number[]): number[] =>
  a.map((value, index) => value / (b[index] ?? value));

const nothingMeasured = () => ({
  startMs: [] as number[],
  memoryMb: [] as number[],
  ownMemoryMb: [] as number[],
  laterMemoryMb: [] as number[],
  rates: new Map<string, readonly number[]>(),
});

async function measure(
  start: Start,
  round: number,
  measured: ReturnType<typeof nothingMeasured>,
): Promise<void> {
  const { startMs, memoryMb, ownMemoryMb, laterMemoryMb, rates } = measured;
  const port = await freePort();
  const beganMs = performance.now();
  const server = start(port);
  try {
    const client = await firstClient(server.address);
    await client.ask({ type: 'create', path: '/first', data: 'x', acl: anyone, flags: 0 });
    startMs.push(performance.now() - beganMs);
    memoryMb.push(megabytesOf(server.process.pid, 'VmRSS'));
    ownMemoryMb.push(megabytesOf(server.process.pid, 'RssAnon'));
    client.close();
    if (round < STARTS - WORKING) return;
    await work(server.address);
    laterMemoryMb.push(megabytesOf(server.process.pid, 'VmRSS'));
    for (const clients of [1, CLIENTS])
      for (const [what, rate] of await ratesWith(server.address, clients))
        rates.set(what, [...(rates.get(what) ?? []), rate]);
  } finally {
    await server.stop();
  }
}

async function work(address: string): Promise<void> {
  const share = async (): Promise<void> => {
    const client = await firstClient(address);
    for (let done = 0; done < WORK / CLIENTS; done++) {
      await client.ask({ type: 'setData', path: '/first', data: 'y', version: -1 });
      await client.ask({ type: 'getData', path: '/first', watch: false });
    }
    client.close();
  };
  await Promise.all(Array.from({ length: CLIENTS }, share));
}

async function ratesWith(address: string, count: number): Promise<readonly (readonly [string, number])[]> {
  const clients = await Promise.all(Array.from({ length: count }, () => firstClient(address)));
  const path = (n: number): string => `/${count}-${n}`;
  await Promise.all(
    clients.map((client, n) =>
      client.ask({ type: 'create', path: path(n), data: 'x', acl: anyone, flags: 0 }),
    ),
  );
  const who = count === 1 ? 'one client' : `${count} clients`;
  const reads = await rateOf(clients, (client, n) =>
    client.ask({ type: 'getData', path: path(n), watch: false }),
  );
  const writes = await rateOf(clients, (client, n) =>
    client.ask({ type: 'setData', path: path(n), data: 'y', version: -1 }),
  );
  for (const client of clients) client.close();
  return [
    [`reads of ${who}`, reads],
    [`writes of ${who}`, writes],
  ];
}

async function rateOf(
  clients: readonly WireClient[],
  ask: (client: WireClient, n: number) => Promise<void>,
): Promise<number> {
  const beganMs = performance.now();
  const endMs = beganMs + SECONDS * 1_000;
  let count = 0;
  await Promise.all(
    clients.map(async (client, n) => {
      for (; performance.now() < endMs; count++) await ask(client, n);
    }),
  );
  return (1_000 * count) / (performance.now() - beganMs);
}

/** Of Linux; 0 elsewhere. */
function megabytesOf(pid: number | undefined, field: 'VmRSS' | 'RssAnon'): number {
  const file = `/proc/${pid}/status`;
  if (!existsSync(file)) return 0;
  const line = readFileSync(file, 'utf8')
    .split('\n')
    .find((one) => one.startsWith(`${field}:`));
  return Number(line?.split(/\s+/)[1] ?? 0) / 1_024;
}
