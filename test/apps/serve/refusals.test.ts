/** What clients ask for in vain, what only some may do, and what is left without a leader. */
import { once } from 'node:events';
import { connect } from 'node:tls';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { type Ensemble, serve } from '../../../cli/entries/serve.ts';
import {
  connectRequestFrame,
  NEW_SESSION,
  readConnectResponse,
  type SentRequest,
} from '../../../model/index.ts';
import { JuteWriter } from '../../../model/znodes/wire/juteWriter.ts';
import { anyone, TestClient } from './testClient.ts';

describe('three servers', () => {
  let ensemble: Ensemble;
  const clients: TestClient[] = [];
  const client = async (server: number): Promise<TestClient> => {
    const made = new TestClient(ensemble.connectString.split(',')[server - 1] ?? '');
    clients.push(made);
    await made.open();
    return made;
  };

  beforeAll(async () => {
    ensemble = await serve({ release: '3.8.0', set: { localSessionsEnabled: true } });
  });
  afterAll(async () => {
    for (const one of clients) one.end();
    await ensemble.close();
  });

  it('answer SASL without a token, and an unknown request with UNIMPLEMENTED and a close', async () => {
    const asking = await client(1);
    const wordsAfterZxid = async (opcode: number): Promise<readonly number[]> => {
      const frame = new JuteWriter();
      frame.int(7);
      frame.int(opcode);
      asking.send(frame.frame());
      const reply = new DataView((await asking.next()).slice().buffer);
      return [12, 16].filter((at) => at < reply.byteLength).map((at) => reply.getInt32(at));
    };
    expect(await wordsAfterZxid(102)).toEqual([0, -1]);
    expect(await wordsAfterZxid(99)).toEqual([-6]);
    expect(await asking.closed()).toBe(true);
  });

  it.each([
    ['create', 1, -5],
    ['delete', 2, -5],
    ['setData', 5, -8],
    ['sync', 9, 0],
  ])('answer %s without a path', async (_name, opcode, error) => {
    const asking = await client(1);
    const frame = new JuteWriter();
    for (const word of [7, opcode, -1, -1, -1, 0]) frame.int(word);
    asking.send(frame.frame());
    expect(new DataView((await asking.next()).slice().buffer).getInt32(12)).toBe(error);
  });

  it('close a connection whose identity is cut off, and answer another request that is', async () => {
    const [first, second] = [await client(1), await client(1)];
    const frame = (opcode: number): Uint8Array => Uint8Array.of(0, 0, 0, 8, 0, 0, 0, 1, 0, 0, 0, opcode);
    first.send(frame(4));
    expect(new DataView((await first.next()).slice().buffer).getInt32(12)).toBe(-5);
    second.send(frame(100));
    expect(await second.closed()).toBe(true);
    expect(await first.ask({ type: 'exists', path: '/', watch: false })).toMatchObject({
      reply: { error: 'OK' },
    });
  });

  it('know clients by their address', async () => {
    expect(await (await client(1)).ask({ type: 'whoAmI' })).toMatchObject({
      reply: { body: { users: [{ scheme: 'ip', user: '127.0.0.1' }] } },
    });
  });

  it('refuse TLS with an alert', async () => {
    const port = Number(ensemble.connectString.split(',')[0]?.split(':')[1]);
    const socket = connect({ port, host: '127.0.0.1', rejectUnauthorized: false });
    const [error] = (await once(socket, 'error')) as [Error];
    expect(error.message).toContain('handshake failure');
  });

  it('let the superuser add an observer, and no one else', async () => {
    const asking = await client(2);
    const joining = 'server.100=0.0.0.0:1234:2345:observer;3456';
    const join = { type: 'reconfig', joining, leaving: null, members: null, from: -1 } as const;
    const errorOf = async (request: SentRequest): Promise<string | null> => {
      const received = await asking.ask(request);
      return received.type === 'reply' ? received.reply.error : null;
    };
    expect(await errorOf(join)).toBe('NOAUTH');
    await asking.ask({ type: 'auth', scheme: 'digest', auth: 'super:test' });
    expect(await errorOf(join)).toBe('OK');
    const observerIn = async (): Promise<string | null> => {
      const received = await asking.ask({ type: 'getData', path: '/zookeeper/config', watch: false });
      const body = received.type === 'reply' ? received.reply.body : null;
      const lines = body?.type === 'data' ? (body.data ?? '').split('\n') : [];
      expect(lines.at(-1)).toMatch(/^version=1[0-9a-f]{8}$/);
      return lines.find((line) => line.startsWith('server.100=')) ?? null;
    };
    expect(await observerIn()).toBe('server.100=0.0.0.0:1234:2345:observer;0.0.0.0:3456');
    expect(await errorOf({ ...join, from: 1 })).toBe('BADVERSION');
    expect(await errorOf({ ...join, joining: 'some thing' })).toBe('BADARGUMENTS');
    const absent = [7, 8, 9].map((id) => `server.${id}=a:${id}1:${id}2:participant;${id}3`).join();
    expect(await errorOf({ ...join, joining: absent })).toBe('NEWCONFIGNOQUORUM');
    expect(await errorOf({ ...join, joining: null, leaving: '100' })).toBe('OK');
    expect(await observerIn()).toBe(null);
  });

  it('serve reads alone once there is no leader, to clients that take them', async () => {
    await (await client(1)).ask({ type: 'create', path: '/a', data: 'x', acl: anyone, flags: 0 });
    ensemble.kill(2);
    ensemble.kill(3);
    ensemble.tick('3s');
    const reader = new TestClient(ensemble.connectString.split(',')[0] ?? '');
    clients.push(reader);
    const asked = { lastZxidSeen: 0, timeoutMs: 10_000, session: NEW_SESSION, password: '', readOnly: true };
    reader.send(connectRequestFrame(asked));
    expect(readConnectResponse(await reader.next())).toMatchObject({ timeoutMs: 10_000, readOnly: true });
    expect(await reader.ask({ type: 'getData', path: '/a', watch: false })).toMatchObject({
      reply: { error: 'OK', body: { data: 'x' } },
    });
    expect(await reader.ask({ type: 'delete', path: '/a', version: -1 })).toMatchObject({
      reply: { error: 'NOTREADONLY' },
    });
    const writer = new TestClient(ensemble.connectString.split(',')[0] ?? '');
    clients.push(writer);
    writer.send(connectRequestFrame({ ...asked, readOnly: false }));
    expect(await writer.closed()).toBe(true);
    ensemble.start(2);
    expect(await reader.closed()).toBe(true);
  });
});
