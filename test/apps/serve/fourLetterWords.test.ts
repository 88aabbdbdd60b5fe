/** What servers print about themselves. The formats are those of recorded answers of a real 3.8.0. */
import { connect } from 'node:net';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { type Ensemble, serve } from '../../../cli/entries/serve.ts';
import { anyone, TestClient } from './testClient.ts';

/** @returns All that a server sends until it closes the connection. */
function textAfter(address: string, sent: string): Promise<string> {
  const [host = '', port = ''] = address.split(':');
  return new Promise((resolve) => {
    let received = '';
    const socket = connect(Number(port), host, () => socket.write(sent));
    socket.on('data', (bytes) => {
      received += bytes.toString();
    });
    socket.on('close', () => resolve(received));
  });
}

describe('a server of 3.8.0', () => {
  let ensemble: Ensemble;
  let client: TestClient;
  const ask = (server: number, word: string): Promise<string> =>
    textAfter(ensemble.connectString.split(',')[server - 1] ?? '', word);

  beforeAll(async () => {
    ensemble = await serve({ release: '3.8.0' });
    client = new TestClient(ensemble.connectString.split(',')[0] ?? '');
    await client.open();
    await client.ask({ type: 'create', path: '/a', data: 'x', acl: anyone, flags: 1 });
    await client.ask({ type: 'getData', path: '/a', watch: true });
    await client.ask({ type: 'getChildren', path: '/', watch: true });
  });
  afterAll(async () => {
    client.end();
    await ensemble.close();
  });

  it('prints its state', async () => {
    const version = 'Zookeeper version: 3.8.0-zablab, built on 2022-02-25 08:49 UTC';
    const counts = ['Latency min/avg/max: 0/0.0/0', 'Received: 4', 'Sent: 4', 'Connections: 2'];
    const state = ['Outstanding: 0', 'Zxid: 0x100000002', 'Mode: follower', 'Node count: 6', ''];
    expect(await ask(1, 'srvr\n')).toBe([version, ...counts, ...state].join('\n'));
    expect(await ask(3, 'srvr')).toContain('\nMode: leader\nNode count: 6\nProposal sizes last/min/max: ');
    const line = / \/127\.0\.0\.1:\d+\[1\]\(queued=0,recved=4,sent=4\)\n/;
    expect(await ask(1, 'stat')).toMatch(line);
    expect(await ask(1, 'cons')).toMatch(
      /,sid=0x1\w+,lop=GETC,est=\d{13},to=10000,lcxid=0x3,lzxid=0x100000002,/,
    );
  });

  it('lists watches on data, sessions and ephemerals', async () => {
    const { session } = client;
    expect(await ask(1, 'wchs')).toBe('1 connections watching 1 paths\nTotal watches:1\n');
    expect(await ask(1, 'wchp')).toBe(`/a\n\t${session}\n\n`);
    expect(await ask(1, 'wchc')).toBe(`${session}\n\t/a\n\n`);
    const dump = `Global Sessions(1):\n${session}\t10000ms\nephemeral nodes dump:\n`;
    expect(await ask(1, 'dump')).toContain(`${dump}Sessions with Ephemerals (1):\n${session}:\n\t/a\n`);
    expect(await ask(3, 'dump')).toMatch(
      /Session Sets \(1\)\/\(1\):\n1 expire at \w{3} \w{3} \d\d .* UTC 2\d{3}:\n\t0x1/,
    );
  });

  it('prints what tools monitor and clients parse', async () => {
    expect(await ask(3, 'mntr')).toMatch(/^zk_version\t3\.8\.0-.*\nzk_server_state\tleader\n/);
    expect(await ask(3, 'mntr')).toContain('\nzk_watch_count\t0\n');
    expect(await ask(3, 'mntr')).toContain('\nzk_synced_followers\t2\n');
    expect(await ask(1, 'conf')).toMatch(
      /\npeerType=0\nmembership: \nserver\.1=.*:participant;127\.0\.0\.1:\d+\n.*\n.*\nversion=100000000$/,
    );
    expect(await ask(1, 'envi')).toMatch(/^Environment:\nzookeeper\.version=3\.8\.0-/);
    expect([await ask(1, 'ruok'), await ask(1, 'isro')]).toEqual(['imok', 'rw']);
  });

  it('that has no quorum answers few words', async () => {
    ensemble.kill(2);
    ensemble.kill(3);
    ensemble.tick('1s');
    expect([await ask(1, 'ruok'), await ask(1, 'isro')]).toEqual(['imok', 'null']);
    expect(await ask(1, 'srvr')).toBe('This ZooKeeper instance is not currently serving requests\n');
  });
});

it('prints what an old release prints', async () => {
  const ensemble = await serve({ servers: 1, release: '3.4.14' });
  expect(await textAfter(ensemble.connectString, 'srvr')).toMatch(
    /^Zookeeper version: 3\.4\.14-zablab, built on 03\/06\/2019 14:51 GMT\nLatency min\/avg\/max: 0\/0\/0\n/,
  );
  expect(await textAfter(ensemble.connectString, 'conf')).not.toContain('membership');
  await ensemble.close();
});
