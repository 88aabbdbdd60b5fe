/** One incident by the clock, simulated and on real servers: three servers start, take a write, their leader freezes, and they take another. */
import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { connect } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { type Row, row } from '../row.ts';
import { scaled } from '../scale.ts';
import { failover } from '../workloads/extras.ts';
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

const ROUNDS = scaled(3);
const IDS = [1, 2, 3];

interface Times {
  readonly wholeMs: number;
  readonly outageMs: number;
}

export async function incident(): Promise<readonly Row[]> {
  const [ours, theirs]: [Times[], Times[]] = [[], []];
  for (let round = 0; round < ROUNDS; round++) {
    const folder = mkdtempSync(join(tmpdir(), 'zablab-incident-'));
    try {
      ours.push(simulated(folder));
      if (isRealInstalled) theirs.push(await real(folder));
    } finally {
      rmSync(folder, { recursive: true });
    }
  }
  const rowsOf = (who: string, times: readonly Times[]): readonly Row[] => [
    row(
      `${who}: from the command to its end`,
      'ms',
      times.map(({ wholeMs }) => wholeMs),
    ),
    row(
      `${who}: the outage`,
      'ms',
      times.map(({ outageMs }) => outageMs),
    ),
  ];
  if (!isRealInstalled)
    return [...rowsOf('zablab run', ours), row('real servers: not installed (package zookeeper)', '', [0])];
  const ratios = theirs.map(({ wholeMs }, round) => wholeMs / (ours[round]?.wholeMs ?? wholeMs));
  return [
    ...rowsOf('zablab run', ours),
    ...rowsOf('real', theirs),
    row('faster than real servers', '×', ratios),
  ];
}

function simulated(folder: string): Times {
  writeFileSync(join(folder, 'story.yaml'), failover);
  const beganMs = performance.now();
  const run = spawnSync(process.execPath, [program, 'run', 'story.yaml', '--json'], {
    cwd: folder,
    encoding: 'utf8',
  });
  const wholeMs = performance.now() - beganMs;
  if (run.status !== 0) throw new Error(run.stdout + run.stderr);
  const { outages } = JSON.parse(run.stdout) as {
    readonly outages: readonly { readonly lastedMs: number }[];
  };
  return { wholeMs, outageMs: outages.at(-1)?.lastedMs ?? 0 };
}

async function real(folder: string): Promise<Times> {
  let members = '';
  for (const id of IDS) members += `server.${id}=127.0.0.1:${await freePort()}:${await freePort()}\n`;
  const servers: Server[] = [];
  const beganMs = performance.now();
  try {
    for (const id of IDS) servers.push(await startPeer(join(folder, String(id)), id, members));
    for (const [index, server] of servers.entries()) await writeThrough(server, `/before${index}`);
    const leads = await Promise.all(servers.map(isLeader));
    const [leader, other] = [servers[leads.indexOf(true)], servers[leads.indexOf(false)]];
    if (leader === undefined || other === undefined) throw new Error('the real servers have no leader');
    leader.process.kill('SIGSTOP');
    const frozenMs = performance.now();
    await writeThrough(other, '/after');
    return { wholeMs: performance.now() - beganMs, outageMs: performance.now() - frozenMs };
  } finally {
    await Promise.all(servers.map((server) => server.stop()));
  }
}

async function startPeer(dataDir: string, id: number, members: string): Promise<Server> {
  const port = await freePort();
  mkdirSync(dataDir);
  writeFileSync(join(dataDir, 'myid'), String(id));
  const settings = `tickTime=2000\ninitLimit=10\nsyncLimit=5\ndataDir=${dataDir}\nclientPortAddress=127.0.0.1\nclientPort=${port}\n`;
  writeFileSync(join(dataDir, 'zoo.cfg'), settings + members);
  return serverOf(spawnReal('quorum.QuorumPeerMain', join(dataDir, 'zoo.cfg')), port);
}

async function writeThrough({ address }: Server, path: string): Promise<void> {
  const client = await firstClient(address);
  await client.ask({ type: 'create', path, data: 'x', acl: anyone, flags: 0 });
  client.close();
}

async function isLeader({ address }: Server): Promise<boolean> {
  const socket = connect(Number(address.split(':')[1]), '127.0.0.1');
  socket.write('srvr');
  return (await text(socket)).includes('Mode: leader');
}
