/** Real connections over loopback to a simulated ensemble. */
import { once } from 'node:events';
import { connect, createServer } from 'node:net';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { type Ensemble, serve } from '../../../cli/entries/serve.ts';
import { anyone, TestClient } from './testClient.ts';

describe('three servers', () => {
  let ensemble: Ensemble;
  let clients: TestClient[] = [];
  const client = (server: number): TestClient => {
    const made = new TestClient(ensemble.connectString.split(',')[server - 1] ?? '');
    clients.push(made);
    return made;
  };

  beforeEach(async () => {
    ensemble = await serve({ servers: 3 });
  });
  afterEach(async () => {
    for (const one of clients) one.end();
    clients = [];
    await ensemble.close();
  });

  it('serve what was written through one of them from another', async () => {
    const [writer, reader] = [client(1), client(2)];
    expect(await writer.open()).toBe(10_000);
    await reader.open();
    expect(await writer.ask({ type: 'create', path: '/a', data: 'x', acl: anyone, flags: 0 })).toMatchObject({
      reply: { error: 'OK', body: { path: '/a' } },
    });
    await reader.ask({ type: 'sync', path: '/a' });
    expect(await reader.ask({ type: 'getData', path: '/a', watch: false })).toMatchObject({
      reply: { error: 'OK', body: { data: 'x' } },
    });
    expect(await reader.ask({ type: 'delete', path: '/b', version: -1 })).toMatchObject({
      reply: { error: 'NONODE', body: null },
    });
  });

  it('keep a session over the death of its server, and end it when it is expired', async () => {
    const first = client(3);
    await first.open();
    await first.ask({ type: 'create', path: '/mine', data: null, acl: anyone, flags: 1 });
    ensemble.kill(3);
    expect(await first.closed()).toBe(true);
    ensemble.tick('2s');
    const second = client(1);
    expect(await second.open(first.session, first.password)).toBe(10_000);
    expect(await second.ask({ type: 'exists', path: '/mine', watch: false })).toMatchObject({
      reply: { error: 'OK' },
    });
    ensemble.expire(first.session);
    expect(await second.closed()).toBe(true);
    const third = client(1);
    expect(await third.open(first.session, first.password)).toBe(0);
    const other = client(2);
    await other.open();
    await other.ask({ type: 'sync', path: '/' });
    expect(await other.ask({ type: 'exists', path: '/mine', watch: false })).toMatchObject({
      reply: { error: 'NONODE' },
    });
  });

  it('expire the session of a client that is not connected', async () => {
    const first = client(1);
    await first.open();
    first.end();
    expect(ensemble.do(`expire ${first.session}`)).toBe('ok 1 expired');
    expect(await client(2).open(first.session, first.password)).toBe(0);
    expect(() => ensemble.do(`expire ${first.session}`)).toThrow(`there is no session ${first.session}`);
    ensemble.kill(1);
    ensemble.kill(2);
    ensemble.tick('20s');
    expect(() => ensemble.do('expire all')).toThrow('while there is no leader');
  });

  it.each(['partition 1|2,3', 'pause 1', 'slow 1 2s'])(
    'expire a session of server 1 after %s',
    async (verb) => {
      const [holder, other] = [client(1), client(2)];
      await holder.open();
      await holder.ask({ type: 'create', path: '/lock', data: null, acl: anyone, flags: 1 });
      ensemble.do(verb);
      expect(ensemble.do('expire all')).toBe('ok 1 expired');
      await other.open();
      expect(await other.ask({ type: 'exists', path: '/lock', watch: false })).toMatchObject({
        reply: { error: 'NONODE' },
      });
    },
  );

  it('expire a session that a paused former leader does not know', async () => {
    for (const verb of ['kill 3', 'tick 2s', 'start 3', 'pause 1', 'tick 30s']) ensemble.do(verb);
    expect(ensemble.do('status')).toContain('1 leader (paused), 2 follower, 3 leader');
    await client(2).open();
    expect(ensemble.do('expire all')).toBe('ok 1 expired');
  });

  it('close the old connection of a session that is closed on another server', async () => {
    const [old, moved] = [client(1), client(2)];
    await old.open();
    await moved.open(old.session, old.password);
    expect(await moved.ask({ type: 'closeSession' })).toMatchObject({ reply: { error: 'OK' } });
    expect(await old.closed()).toBe(true);
  });

  it('do not give a client from before a reset the session of a new one', async () => {
    const before = client(1);
    await before.open();
    ensemble.reset();
    await client(1).open();
    expect(await client(1).open(before.session, before.password)).toBe(0);
  });

  it('close a connection whose bytes are not a request, and serve the others', async () => {
    const [good, bad] = [client(1), client(1)];
    await good.open();
    bad.send(new Uint8Array([0x7f, 0xff, 0xff, 0xff, 0, 0]));
    expect(await bad.closed()).toBe(true);
    expect(await good.ask({ type: 'exists', path: '/', watch: false })).toMatchObject({
      reply: { error: 'OK' },
    });
  });

  it('answer four-letter words', async () => {
    const [host = '', port = ''] = (ensemble.connectString.split(',')[2] ?? '').split(':');
    const text = await new Promise<string>((resolve) => {
      let received = '';
      const socket = connect(Number(port), host, () => socket.write('srvr\n'));
      socket.on('data', (bytes) => {
        received += bytes.toString();
      });
      socket.on('close', () => resolve(received));
    });
    expect(text).toMatch(/^Zookeeper version: 3\.10\.0-/);
    expect(text).toContain('\nMode: leader\n');
  });

  it('have open ports while they run', async () => {
    const port = Number(ensemble.connectString.split(':').at(-1));
    const attempt = (): Promise<string> =>
      new Promise((resolve) => {
        const socket = connect(port, '127.0.0.1', () => resolve('open'));
        socket.on('error', (error: NodeJS.ErrnoException) => resolve(error.code ?? ''));
        socket.on('connect', () => socket.destroy());
      });
    ensemble.kill(3);
    expect(await attempt()).toBe('ECONNREFUSED');
    ensemble.start(3);
    expect(await attempt()).toBe('open');
    ensemble.kill(3);
    const other = createServer().listen(port, '127.0.0.1');
    await once(other, 'listening');
    const warning = once(process, 'warning');
    ensemble.start(3);
    expect(String(await warning)).toContain(`another process uses its port ${port}`);
    other.close();
  });

  it('say what they are, and what is wrong with a verb', () => {
    expect([1, 2, 3].map((id) => ensemble.modeOf(id))).toEqual(['follower', 'follower', 'leader']);
    ensemble.kill(3);
    expect(ensemble.modeOf(3)).toBe('down');
    ensemble.start(3);
    expect([1, 2, 3].map((id) => ensemble.modeOf(id)).toSorted()).toEqual(['follower', 'follower', 'leader']);
    expect(() => ensemble.modeOf(9)).toThrow('modeOf: id: expected 1 | 2 | 3, found 9');
    expect(() => ensemble.do(5 as never)).toThrow('do: line: expected');
    expect(() => ensemble.do('kill 9')).toThrow('there is no server 9');
    expect(() => ensemble.do('killClient by alice')).toThrow('needs a client of a story');
  });
});
