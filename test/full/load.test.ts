/** A thousand clients at a time, over thirty thousand sessions, and half of the clients killed in the middle of a packet. */
import { subscribe, unsubscribe } from 'node:diagnostics_channel';
import { connect, type Socket } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { expect, it, onTestFinished } from 'vitest';
import { serve } from '../../cli/entries/serve.ts';
import { anyone, TestClient } from '../apps/serve/testClient.ts';

const CLIENTS = 1_000;
/** Each has 3,000 transactions. The memory grows until the kept ones have been replaced once. */
const [FILLING_WAVES, WAVES] = [26, 6];
/** The transactions that three servers and the checks keep. */
const BYTES_MAX = 80_000_000;
/** From then on, each snapshot frees what has come since the one before. */
const SNAPSHOT_BYTES_MAX = 5_000_000;
const BEGUN_PACKET = new Uint8Array([0, 0, 0, 50, 1, 2]);

setFlagsFromString('--expose-gc');
const collectGarbage = runInNewContext('gc') as () => void;

function heapBytes(): number {
  collectGarbage();
  return process.memoryUsage().heapUsed;
}

/** Counts the sockets of this test. Its process may have others, of a browser that an earlier file has started. */
function countSockets(): { readonly opened: number; readonly open: number } {
  const count = { opened: 0, open: 0 };
  const onSocket = (message: unknown): void => {
    count.opened++;
    count.open++;
    (message as { readonly socket: Socket }).socket.once('close', () => count.open--);
  };
  for (const channel of ['net.client.socket', 'net.server.socket']) {
    subscribe(channel, onSocket);
    onTestFinished(() => void unsubscribe(channel, onSocket));
  }
  return count;
}

async function ask(address: string): Promise<string> {
  const [host = '', port = ''] = address.split(':');
  return await new Promise((resolve, reject) => {
    let answer = '';
    const socket = connect(Number(port), host, () => socket.write('mntr'));
    socket.on('data', (bytes) => {
      answer += bytes.toString();
    });
    socket.on('error', reject);
    socket.on('close', () => resolve(answer));
  });
}

it('nothing of clients that have gone stays', async () => {
  const sockets = countSockets();
  const ensemble = await serve({ servers: 3 });
  const addresses = ensemble.connectString.split(',');
  const wave = async (): Promise<void> => {
    const clients = Array.from({ length: CLIENTS }, (_, n) => new TestClient(addresses[n % 3] ?? ''));
    await Promise.all(
      clients.map(async (client, n) => {
        await client.open();
        await client.ask({ type: 'create', path: `/${n}`, data: null, acl: anyone, flags: 1 });
        if (n % 2 === 0) await client.ask({ type: 'closeSession' });
        else client.send(BEGUN_PACKET);
        client.end();
      }),
    );
    while (!ensemble.do('status').endsWith(' 0 clients')) await sleep(10);
    ensemble.tick('40s');
  };
  await wave();
  await wave();
  const warm = heapBytes();
  for (let n = 0; n < FILLING_WAVES; n++) await wave();
  expect(ensemble.do('verdict')).toBe('ok passed');
  const full = heapBytes();
  expect(full - warm).toBeLessThan(BYTES_MAX);
  for (let n = 0; n < WAVES; n++) await wave();
  expect(heapBytes() - full).toBeLessThan(SNAPSHOT_BYTES_MAX);
  const after = await ask(addresses[0] ?? '');
  expect(after).toMatch(/zk_ephemerals_count\t0\n/);
  expect(after).toMatch(/zk_global_sessions\t0\n/);
  const idle = heapBytes();
  ensemble.tick('10h');
  expect(heapBytes() - idle).toBeLessThan(1_000_000);
  await ensemble.close();
  expect(sockets.opened).toBeGreaterThan(2 * (FILLING_WAVES + WAVES) * CLIENTS);
  await expect.poll(() => sockets.open).toBe(0);
  await expect(ask(addresses[0] ?? '')).rejects.toThrow('ECONNREFUSED');
});
