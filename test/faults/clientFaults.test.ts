/** Faults of one client, for clients of a story and for clients outside. */
import { describe, expect, it } from 'vitest';
import { ZooKeeper } from '../../clients/session/zooKeeper.ts';
import {
  beginRun,
  narrateAll,
  resolveScenario,
  runScenario,
  type Scenario,
  tell,
  tellError,
} from '../../api/index.ts';
import { applyChanges } from '../../scenarios/story/intervention/applyChanges.ts';
import { tellWarning } from '../../scenarios/text/mistakes/tellError.ts';
import { doVerb } from '../../apps/serve/doVerb.ts';
import { Host } from '../../clients/host/host.ts';
import { servingStory } from '../../clients/host/servingStory.ts';
import { RunRecorder, storyOfRun } from '../../search/programs/runRecorder.ts';
import { readSession } from '../../scenarios/story/resolve/addressees.ts';
import { requestFrame, connectRequestFrame, NEW_SESSION } from '../../model/index.ts';
import { Trace } from '../../sim/index.ts';

function narrated(story: Scenario) {
  const resolved = resolveScenario(story);
  const run = beginRun(resolved);
  const trace = new Trace();
  run.world.trace = trace;
  run.advance(resolved.run.untilUs);
  return [...narrateAll(resolved, trace.rows())]
    .filter(({ weight }) => weight === 'key')
    .map((line) => tell(line, 'en'))
    .join('\n');
}

function serving(servers = 3) {
  const recorder = new RunRecorder();
  const host = new Host(servingStory({ servers }), { recorder }).start();
  const news: string[] = [];
  host.onNews = (one) => void news.push(one.kind === 'unfired' ? one.trigger : one.kind);
  const connect = async (...names: string[]) => {
    const zk = new ZooKeeper(host, {
      servers: names.length > 0 ? names : host.servers.map(String),
      root: '/',
      timeoutMs: 10_000,
      onEvent: () => {},
    });
    await zk.session.begin();
    const create = (path: string, mode: 'persistent' | 'ephemeral' = 'persistent') =>
      zk.create({ path, data: '', acl: [{ perms: 31, scheme: 'world', id: 'anyone' }], mode, ttlMs: 0 });
    return {
      session: zk.session,
      create,
      delete: (path: string) => zk.delete(path, -1),
      exists: (path: string) => zk.exists(path),
      getChildren: async (path: string) => (await zk.getChildren(path)).names,
    };
  };
  const back = (zk: Pick<ZooKeeper, 'session'>) => host.until(() => zk.session.state !== 'CONNECTING');
  /** The recording gives the same run, and no property is violated in it. */
  const replay = () => {
    host.end();
    const story = storyOfRun(recorder.run as never);
    expect(runScenario(resolveScenario(story))).toMatchObject({
      digest: recorder.run?.end.digest,
      isOk: true,
    });
    return story;
  };
  return { host, news, connect, back, replay, say: (line: string) => doVerb(line, host) };
}

const LOST = { code: 'CONNECTIONLOSS' };

describe('a client outside', () => {
  it.each([
    ['loseRequest', ['a']],
    ['loseReply', ['a', 'b']],
  ])('%s hits the request that its trigger names, and no other', async (verb, children) => {
    const { connect, back, say, replay } = serving();
    const [other, zk] = [await connect(), await connect()];
    await zk.create('/locks');
    say(`on the 2nd create under /locks/ by 2: ${verb}`);
    await zk.create('/locks-of-others');
    await other.create('/locks/other');
    await other.delete('/locks/other');
    await zk.create('/locks/a');
    expect(say('triggers')).toBe(`ok on 2nd create under /locks by 2: ${verb}`);
    await expect(zk.create('/locks/b')).rejects.toMatchObject(LOST);
    await back(zk);
    expect((await zk.getChildren('/locks')).toSorted()).toEqual(children);
    expect(say('triggers')).toBe('ok no triggers');
    const text = narrated(replay());
    expect(text).toMatch(/"create \/locks\/b" of client 2 is lost/);
    expect(text).not.toMatch(/client 3/i);
  });

  it('"successful" does not count a request that fails', async () => {
    const { connect, say } = serving();
    const zk = await connect();
    say('on successful create: loseReply');
    await expect(zk.create('/no/parent')).rejects.toMatchObject({ code: 'NONODE' });
    await expect(zk.create('/a')).rejects.toMatchObject(LOST);
  });

  it.each(['1', '2', '3'])(
    'does not find its late write, although it dials only server %s',
    async (server) => {
      const { host, connect, back, say, replay } = serving();
      const zk = await connect(server);
      say('commitLate');
      await expect(zk.create('/a')).rejects.toMatchObject(LOST);
      await back(zk);
      await zk.exists('/zookeeper/config');
      host.tick(1_000_000);
      expect(await zk.exists('/a')).toBeNull();
      await expect(zk.create('/a')).rejects.toMatchObject({ code: 'NODEEXISTS' });
      replay();
    },
  );

  it('a late write is committed even if its client never returns', async () => {
    const { host, connect, say } = serving();
    const [zk, other] = [await connect(), await connect('2')];
    say('commitLate 1');
    await expect(zk.create('/a')).rejects.toMatchObject(LOST);
    say('isolate 1');
    expect(await other.exists('/a')).toBeNull();
    host.tick(4_100_000);
    expect(await other.exists('/a')).not.toBeNull();
  });

  it('keeps its number and its session when it is disconnected or moved', async () => {
    const { connect, back, say, replay } = serving();
    const zk = await connect();
    await zk.create('/e', 'ephemeral');
    const { id } = zk.session;
    const line = (where: string) =>
      `ok client 1, session ${id} (${BigInt(id)}), ${where}, timeout 10s, 1 ephemeral`;
    expect(say('sessions')).toBe(line('server 1'));
    say(`disconnect ${BigInt(id)}`);
    expect(say('sessions')).toBe(line('disconnected'));
    await back(zk);
    expect(say('sessions')).toBe(line('server 2'));
    say('moveClient 1 1');
    await back(zk);
    expect(say('sessions')).toBe(line('server 1'));
    expect(say(`expire ${BigInt(id)}`)).toBe('ok 1 expired');
    expect(say('sessions')).toBe('ok no sessions');
    replay();
  });

  it('notices nothing of a short isolation, and loses its session in a long one', async () => {
    const { host, connect, back, say, replay } = serving();
    const [zk, other] = [await connect(), await connect()];
    say('isolate 1 for 2s');
    const beforeUs = host.nowUs;
    await zk.create('/e', 'ephemeral');
    expect(host.nowUs - beforeUs).toBeGreaterThan(1_999_000);
    say('isolate 1');
    say('tick 13s');
    expect(await other.exists('/e')).toBeNull();
    say('heal');
    await back(zk);
    expect(zk.session.state).toBe('CLOSED');
    replay();
  });

  it('reads old data at its site', async () => {
    const { connect, say, replay } = serving();
    const [zk, other] = [await connect('1'), await connect('2')];
    say('isolate 1 with 1 for 5s');
    await other.create('/a');
    expect(await zk.exists('/a')).toBeNull();
    say('tick 6s');
    expect(await zk.exists('/a')).not.toBeNull();
    replay();
  });

  it('a trigger causes any verb, for the client that has fired it', async () => {
    const { host, connect, back, say, replay } = serving();
    const [other, zk] = [await connect(), await connect()];
    say('on reply to create: isolate any refuse expires for 1s');
    say('on create: kill 2 for 3s');
    await zk.create('/e', 'ephemeral');
    say('tick 10ms');
    expect([zk.session.state, other.session.state, host.isUp(2)]).toEqual(['CONNECTING', 'CONNECTED', false]);
    await back(zk);
    say('tick 3s');
    expect([zk.session.state, await other.exists('/e'), host.isUp(2)]).toEqual(['CLOSED', null, true]);
    replay();
  });

  it('a session expires while its client is cut off, or when it returns before that', async () => {
    const { connect, say, replay } = serving();
    const [other, zk, early] = [await connect(), await connect(), await connect()];
    await zk.create('/e', 'ephemeral');
    await early.create('/early', 'ephemeral');
    say('isolate 2 refuse expiresAfter 1s for 3s');
    say('isolate 3 refuse expiresAfter 1s for 500ms');
    say('tick 900ms');
    expect([await other.exists('/e'), await other.exists('/early')]).toEqual([expect.anything(), null]);
    say('tick 200ms');
    expect([await other.exists('/e'), zk.session.state]).toEqual([null, 'CONNECTING']);
    replay();
  });

  it.each(['kill leader for 1s', 'on exists: kill leader for 1s'])(
    '"%s" means the leader of the moment each time',
    async (line) => {
      const { host, connect, say, replay } = serving();
      for (let round = 0; round < 2; round++) {
        const leader = host.servers.find((id) => host.modeOf(id) === 'leader');
        const zk = await connect();
        say(line);
        await zk.exists('/').catch(() => null);
        say('tick 1ms');
        expect(host.servers.filter((id) => !host.isUp(id))).toEqual([leader]);
        say('tick 5s');
      }
      replay();
    },
  );

  it('a trigger that never fired is reported at a reset and at the end', () => {
    const { host, news, say } = serving(1);
    say('on 3rd delete: loseReply');
    say('reset');
    say('on get: kill 1');
    host.end();
    expect(news).toEqual(['on 3rd delete: loseReply', 'on 1st get']);
  });

  it.each([
    ['tick 61s', 'no sessions'],
    ['tick 61s pinging', 'client 1'],
  ])('that does not ping, after %s: %s', (line, sessions) => {
    const { host, say, replay } = serving();
    let replies = 0;
    const connection = host.connect('1', { opened() {}, closed() {}, received: () => void replies++ });
    const session = { session: NEW_SESSION, password: '\0'.repeat(16), readOnly: false };
    connection.send(connectRequestFrame({ lastZxidSeen: 0, timeoutMs: 4_000, ...session }));
    connection.send(requestFrame(-2, { type: 'ping' }));
    say('tick 1ms');
    say(line);
    expect(say('sessions')).toContain(sessions);
    expect(replies).toBe(2);
    replay();
  });

  it.each([
    ['disconnect 7', 'there is no client 7'],
    ['disconnect', 'name a client'],
    ['expire 7', 'there is no client 7'],
    ['expire 99999999999999999999', 'session'],
    ['isolate all with 1,2,3', 'not cut off'],
    ['isolate all with 9', 'no server 9'],
    ['on create loseReply', 'for example'],
    ['on 2th create: loseReply', 'expected a request'],
    ['on create under locks: loseReply', 'expected a request'],
    ['on get: commitLate', 'only a write'],
    ['on reply to set: loseRequest', 'before there is a reply'],
    ['on set by 1: loseReply 2', 'cannot be one of client 2'],
    ['on set: tick 1s', 'works only in'],
    ['tick 1s ping', 'tick TIME [pinging]'],
  ])('refuses %s', (line, message) => {
    let text = '';
    try {
      serving().say(line);
    } catch (error) {
      text = tellError(error as never, 'en');
    }
    expect(text).toContain(message);
  });
});

describe('a client of a story', () => {
  const story = (...lines: string[]) =>
    applyChanges(
      {
        zablab: 3,
        ensemble: { servers: 3 },
        steps: [
          { at: '0s', start: 'all' },
          { at: '1s', create: { path: '/e', ephemeral: true, by: 'alice', timeout: '10s' } },
          { at: '1s', exists: { path: '/b', watch: true, by: 'bob' } },
          { at: '3s', create: { path: '/a', by: 'alice' } },
          { at: '3s', write: { through: 1, path: '/w', value: 1 } },
          { at: '4500ms', exists: { path: '/a', by: 'alice' } },
        ],
        until: '20s',
      },
      [],
      lines,
    );
  const has = (lines: string[], path: string, exists: boolean) =>
    runScenario(resolveScenario({ ...story(...lines), expect: [{ node: { path, exists } }] })).isOk;

  it.each([
    ['2s loseRequest alice', '/a', false],
    ['2s loseReply alice', '/a', true],
    ['2s commitLate alice', '/a', true],
    ['2s loseRequest 1', '/w', false],
    ['2s disconnect alice', '/e', true],
    ['2s isolate alice', '/e', false],
    ['2s isolate alice for 2s', '/e', true],
    ['2s expire alice', '/e', false],
    ['2s on reply to create by alice: create /b by bob', '/b', true],
  ])('after %s, %s exists: %s', (line, path, exists) => {
    expect(has([line], path, exists)).toBe(true);
  });

  it('does not see its late write, and sees one whose reply was lost', () => {
    expect(narrated(story('2s commitLate alice'))).toMatch(/whether \/a exists.*NONODE/);
    expect(narrated(story('2s loseReply alice'))).not.toMatch(/whether \/a exists.*NONODE/);
  });

  it('reports a trigger that never fired', () => {
    const { warnings } = runScenario(resolveScenario(story('2s on delete: loseReply')));
    expect(warnings.map((one) => tellWarning(one, 'en'))).toEqual([
      'warning: the trigger "on 1st delete: loseReply" never fired',
    ]);
  });

  it('a trigger without a client counts the requests of all, and fires once', () => {
    const text = narrated(story('0s on 2nd exists: loseRequest', '5s exists /c by bob'));
    expect(text.match(/The request .* is lost/g)).toEqual(['The request "exists /a" of alice is lost']);
  });
});

it.each([
  ['72057594037927937', '0x100000000000001'],
  // Server 255: Java, Go and Python print its ids as negative numbers.
  ['-72057594037927935', '0xff00000000000001'],
  ['-9223372036854775808', '0x8000000000000000'],
  ['-9223372036854775809', null],
  ['18446744073709551616', null],
])('the session id %s is %s', (text, id) => {
  expect(readSession(text)).toBe(id);
});

it.each([
  ['1st', '/a'],
  ['2nd', '/b'],
  ['3rd', '/c'],
])('the %s create of clients that send in the same instant is that of %s', (nth, path) => {
  const clients = [
    ['alice', '/a'],
    ['bob', '/b'],
    ['carol', '/c'],
  ] as const;
  const told = narrated({
    zablab: 3,
    ensemble: { servers: 3 },
    steps: [
      { at: '0s', start: 'all' },
      ...clients.map(([by]) => ({ at: '1s', exists: { path: '/', by } })),
      { at: '2s', on: `${nth} create`, loseRequest: 'any' },
      ...clients.map(([by, own]) => ({ at: '3s', create: { path: own, by } })),
    ],
  });
  expect([...told.matchAll(/"create (\S+)" of \w+ is lost/g)].map(([, lost]) => lost)).toEqual([path]);
});
