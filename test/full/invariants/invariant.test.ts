/** Invariants of a team in its own tests: what breaks one is found, shrunk, and saved so that every command can open it. */
import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { stat } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { fileOfCaller } from '../../../cli/entries/invariants/caller.ts';
import { requireInvariant } from '../../../cli/entries/invariants/invariant.ts';
import type { EnsembleView } from '../../../scenarios/run/ensembleView.ts';
import type { InvariantOptions } from '../../../cli/entries/invariants/options.ts';
import type { ProgramClient } from '../../../clients/program/programClient.ts';
import type { ProgramZooKeeper } from '../../../clients/program/programZooKeeper.ts';
import { acquireLock } from '../../../clients/recipes/index.ts';
import { readCapsule, replayCapsule, type Scenario } from '../../../api/index.ts';
import { always, never } from '../../../cli/entries/test.ts';
import { capsuleFromLink } from '../../../search/capsule/link.ts';
import { folderWith, zablab } from '../../cli/terminal.ts';

const place = folderWith({});
afterAll(() => place.remove());
const folder = place.path;

const story: Scenario = {
  zablab: 3,
  ensemble: { servers: 1, clientExpiry: false },
  network: { partitions: 'stall' },
  steps: [
    { at: '0s', start: 'all' },
    { at: '2s', write: { path: '/config', value: 'on', through: 'leader' } },
  ],
  until: '10s',
};

const noObserver = always(({ servers }) => servers[0]?.mode !== 'observer');

/** @returns What the test runner prints. */
const failureOf = async (name: string, options: InvariantOptions): Promise<string> =>
  await requireInvariant(name, { ...options, folder }, import.meta.filename).then(
    () => 'held',
    (error: unknown) => (error as Error).message,
  );

describe('an invariant over a story', () => {
  it.each([
    ({ servers }: EnsembleView) => servers.find((one) => one.read('/config') !== null),
    ({ servers }: EnsembleView) => servers.map(({ mode }) => mode === 'observer'),
    () => () => false,
  ])('does not pass with a result that could never fail: %#', async (test) => {
    expect(await failureOf('result', { story, runs: 1, claim: always(test as never) })).toContain(
      'expected true or false',
    );
  });

  it('does not pass if it is async, has no runs, or has a typo where a violation is expected', async () => {
    const later = (() => Promise.resolve(false)) as never;
    expect(await failureOf('async', { story, runs: 1, claim: always(later) })).toContain('not async');
    expect(await failureOf('no runs', { story, runs: Number.NaN, claim: always(() => false) })).toContain(
      'found NaN',
    );
    const typo = (({ server }: { server: number[] }) => server.length === 1) as never;
    expect(await failureOf('canary', { story, runs: 1, violated: true, claim: always(typo) })).toContain(
      'did you mean "servers"',
    );
  });

  it('has no verdict if its only run is the one without faults', async () => {
    const once = { story, runs: 1, claim: noObserver };
    expect(await failureOf('once', once)).toContain('no fault was added');
    expect(await failureOf('once', { ...once, faults: false })).toBe('held');
  });

  it('passes if it holds in each run', async () => {
    expect(
      await failureOf('one server', {
        story,
        runs: 2,
        claim: noObserver,
      }),
    ).toBe('held');
  });

  it('is reported with the shortest run, and saved as a capsule with a link', async () => {
    const claim = always(({ servers }) =>
      servers.every((server) => server.epoch < 2 || server.mode !== 'leader'),
    );
    const text = await failureOf('one epoch', { story, claim });
    expect(text).toMatch(
      /^✗ violated at .* in run \d+ of 100 \(seed 1\/\d+\)\n(?:.*\n)+?cause +The failure goes away .*\n(?:.*\n)+? {2}zablab: 3\n.*\n.*partitions: stall.*\n {2}steps:\n {4}- \{ at: 0s, start: .*\n.*# added\n/,
    );
    expect(text).toMatch(/\nview +zablab view \S+\/one-epoch\.zsim\n/);
    const capsule = readCapsule(readFileSync(join(folder, 'one-epoch.zsim')));
    expect(capsule.failure).toMatchObject({ property: 'one epoch', own: true });
    expect(capsule.story.steps.length).toBeLessThan(4);
    expect(replayCapsule(capsule)).toMatchObject({ breaks: true, isExact: true });
    const link = /#run=(\S+)/.exec(text)?.[1] ?? '';
    expect(capsuleFromLink(link)).toEqual(capsule);
  });

  it('other commands open the capsule; a changed run is not checked', async () => {
    const here = { directory: folder };
    expect((await zablab(['replay', 'one-epoch.zsim'], here)).out).toContain('✓ violated as recorded');
    expect((await zablab(['shrink', 'one-epoch.zsim'], here)).err).toContain('only the test that states');
    const text = readFileSync(join(folder, 'one-epoch.zsim'), 'utf8');
    writeFileSync(
      join(folder, 'other.zsim'),
      text.replace(/"digest": "\w{16}"/, `"digest": "${'0'.repeat(16)}"`),
    );
    const { code, out } = await zablab(['replay', 'other.zsim'], here);
    expect(code).toBe(1);
    expect(out).toContain('the run has changed, and only the test that states');
  });

  it('can be about an event, and an assertion that throws', async () => {
    const claim = never('applied');
    expect(await failureOf('own', { story, claim })).toMatch(
      /^✗ violated at 2\.\d+ s in run 1 of 100 \(seed 1\)/,
    );
    const throws = (): never => expect.fail('because');
    expect(await failureOf('throws', { story, claim: always(throws) })).toMatch(/in run 1 of .*: because\n/);
  });
});

describe('each of these tests fails', () => {
  const created: Scenario = {
    ...story,
    steps: [
      { at: '0s', start: 'all' },
      { at: '2s', create: { path: '/config', data: 'bad', by: 'alice' } },
    ],
  };
  const few = { story: created, runs: 2 };
  it.each([
    [
      'a znode is read',
      { ...few, claim: always(({ servers }) => servers[0]?.read('/config') !== 'bad') },
      'violated at 2.0',
    ],
    [
      'time passes without events',
      { ...few, claim: always(({ atMs }) => atMs < 5_000) },
      'violated at 5.000 s',
    ],
    [
      'the run ends',
      { ...few, story: { ...created, until: '9500ms' }, claim: always(({ atMs }) => atMs < 9_400) },
      'violated at 9.400 s',
    ],
    ['null', { ...few, claim: always(() => null as never) }, 'expected true or false'],
    ['0', { ...few, claim: always(() => 0 as never) }, 'expected true or false'],
    ['a claim beside a program', { ...few, claim: noObserver, program: () => {} }, 'cannot be combined'],
    ['a misspelt option', { ...few, violate: true, claim: noObserver }, 'did you mean "violated"'],
    [
      'an option of the wrong type',
      { ...few, faults: 'no', claim: noObserver },
      'faults: expected true | false',
    ],
    ['neither a claim nor a program', few, 'claim: expected'],
    [
      'a canary with a typo',
      { runs: 2, violated: true, program: (client: never) => (client as () => void)() },
      'the test itself is wrong',
    ],
    [
      'an expectation',
      { ...few, story: { ...created, expect: [{ epoch: { 1: 7 } }] }, claim: noObserver },
      'not met',
    ],
    [
      'a loop in which no time passes',
      {
        runs: 1,
        program: async (client: ProgramClient) => {
          const zk = await client.connect();
          await zk.close();
          for (;;) await zk.exists('/').catch(() => {});
        },
      },
      'endless loop',
    ],
  ])('%s', async (name, options, text) => {
    expect(await failureOf(name, options as InvariantOptions)).toContain(text);
  });

  it('and keeps the steps of its story', async () => {
    const claim = always(({ atMs, servers }) => atMs < 5_000 || servers[0]?.mode !== 'down');
    expect(await failureOf('premise', { story: created, claim })).toContain('create: { path: /config');
  });
});

describe('a canary', () => {
  const setUp = async (client: ProgramClient) => (await client.connect()).create('/no/parent');
  const buggy = { ...story, ensemble: { servers: 3, variants: ['ack-before-sync'] }, until: '3s' };
  const refused = {
    ...story,
    steps: [
      { at: '0s', start: 1 },
      { at: '1s', create: { path: '/no/parent' } },
    ],
  };
  it.each<[string, InvariantOptions]>([
    ["write `violated: 'NONODE'`", { violated: true, program: setUp }],
    ['only other failures', { violated: true, program: () => expect.fail('before any request') }],
    ['held', { violated: 'NONODE', program: setUp }],
    ['expected the failure "/NODEEXISTS/"', { violated: /NODEEXISTS/, program: setUp }],
    ['Add the faults that the bug needs', { violated: true, story: buggy, claim: noObserver }],
    ['held', { violated: 'proposals are synced before their ACK', story: buggy, claim: noObserver }],
    ['refused with NONODE', { violated: true, story: refused, claim: always(({ atMs }) => atMs < 2_000) }],
  ])('%s: %#', async (text, options) => {
    const printed = await failureOf('canary', { ...options, runs: 1 });
    expect(text === 'held' ? printed : printed.match(text)?.[0]).toBe(text);
  });

  const fill = async (client: ProgramClient) => {
    const zk = await client.connect();
    for (let index = 0; index < 20; index++) await zk.create(`/n${index}`);
  };
  const withStep = (step: object) =>
    ({ zablab: 3, ensemble: { servers: 3 }, steps: [{ at: '0s', start: 'all' }, step] }) as Scenario;
  const lostReply = withStep({ at: '0s', on: '2nd create', loseReply: 'any' });

  it('is found by an error of ZooKeeper that a fault causes', async () => {
    expect(await failureOf('drawn', { violated: true, program: fill })).toBe('held');
    expect(await failureOf('own', { violated: true, program: fill, story: lostReply, runs: 1 })).toBe('held');
  });

  it.each([
    { at: '1s', pauseClient: { by: 1 }, for: '15s' },
    { at: '1s', expire: 'all' },
  ])('is found by the session that expires after %j', async (step) => {
    const program = async (client: ProgramClient) => {
      const zk = await client.connect({ timeout: 4_000 });
      await client.sleep(4_000);
      await zk.getData('/zookeeper');
    };
    expect(await failureOf('own', { violated: true, program, story: withStep(step), runs: 1 })).toBe('held');
  });

  it('is not found by an error of ZooKeeper that also comes without the fault', async () => {
    const options = { violated: true, program: setUp, story: withStep({ at: '1ms', kill: 1 }), runs: 3 };
    expect(await failureOf('canary', options)).toContain("write `violated: 'NONODE'`");
  });

  it('is not found by a mistake that only a fault brings out', async () => {
    const program = (client: ProgramClient) => fill(client).catch(() => 'a'.repeat(-1));
    const options = { violated: true, program, story: lostReply, runs: 1 };
    expect(await failureOf('canary', options)).toContain('the test itself is wrong');
  });

  it('prints an option that is code, whatever the message has', async () => {
    const program = () => Promise.reject(new Error("can't read a\\b"));
    expect(await failureOf('canary', { violated: true, program, runs: 1 })).toContain(
      "`violated: 'Error: can\\'t read a\\\\b'`",
    );
    expect(await failureOf('canary', { violated: "Error: can't read a\\b", program, runs: 1 })).toBe('held');
  });
});

describe('an invariant over code with clients', () => {
  it('is reported with the faults that it needs', async () => {
    const text = await failureOf('a lock', {
      program: async (client) => {
        const zk = await client.connect();
        await zk.create('/lock');
        await acquireLock(zk, '/lock', 'a');
        await zk.sleep(6_000);
        if ((await zk.getChildren('/lock')).length !== 1) throw new Error('the lock is gone');
      },
    });
    expect(text).toMatch(/^✗ violated at .* in run \d+ of 100 \(seed 1\/\d+\): /);
    expect(text).toMatch(/\nview +zablab view \S+\/a-lock\.zsim\n/);
  });

  it('has virtual timers, and a clock of its own beside another test', async () => {
    const sleeping =
      (ms: number) =>
      async (client: ProgramClient): Promise<void> => {
        await (await client.connect()).exists('/');
        const before = Date.now();
        await new Promise((resolve) => setTimeout(resolve, ms));
        expect(Date.now() - before).toBe(ms);
      };
    const both = [1_000, 60_000].map((ms) =>
      failureOf('timer', { runs: 2, faults: false, program: sleeping(ms) }),
    );
    expect(await Promise.all(both)).toEqual(['held', 'held']);
  });

  const later = async (zk: ProgramZooKeeper): Promise<void> => {
    await zk.sleep(1_000);
    await zk.setData('/a', 'x');
  };
  const polling = async (zk: ProgramZooKeeper): Promise<void> => {
    for (;;) await zk.getData('/a').then(() => zk.sleep(1_000));
  };
  const timeUp = (): never => expect.fail('time is up');
  it.each<[string, (zk: ProgramZooKeeper) => unknown]>([
    ['make a request (set /a)', (zk) => void later(zk)],
    ['make a request (set /a)', (zk) => later(zk).then(() => void later(zk))],
    ['make a request (set /a)', (zk) => Promise.race([later(zk), zk.close()])],
    [
      'make a request (get /a)',
      (zk) => void setTimeout(() => void zk.sleep(5).then(() => zk.getData('/a')), 5),
    ],
    ['fail (AssertionError: time is up)', (zk) => void zk.sleep(10).then(timeUp)],
    ['the program returned false', () => false],
    ['held', (zk) => Promise.race([later(zk), zk.sleep(5_000).then(timeUp)])],
    ['held', (zk) => Promise.race([polling(zk), zk.sleep(500)])],
    ['held', (zk) => Promise.race([polling(zk), zk.sleep(500).then(() => zk.close())])],
    ['held', (zk) => [setInterval(() => void later(zk), 100), setTimeout(timeUp, 100).unref()]],
    ['fail (AssertionError: time is up)', () => void setTimeout(timeUp, 100)],
    ['held', (zk) => Promise.any(['/b', '/c', '/d'].map((path) => zk.create(path)))],
    [
      'is an await missing?',
      (zk) => Promise.any([zk.create('/b'), zk.sleep(1_000)]).then(() => void zk.create('/c')),
    ],
    ['Error: bad', () => new Error('bad')],
    ['is commit() missing?', (zk) => zk.transaction().delete('/a')],
    [
      'held',
      (zk) =>
        zk
          .transaction()
          .check('/a')
          .commit()
          .then(() => zk.transaction().delete('/a')),
    ],
    ['held', (zk) => zk.exists('/b')],
  ])('at its return: %s (%#)', async (text, work) => {
    const program = async (client: ProgramClient): Promise<unknown> => {
      const zk = await client.connect();
      await zk.create('/a');
      return await work(zk);
    };
    const printed = await failureOf('return', { runs: 1, faults: false, program });
    expect(printed.includes(text) ? text : printed).toBe(text);
  });

  it('may consist of a request that must be refused', async () => {
    const refused = async (client: ProgramClient) => (await client.connect()).delete('/none');
    const once = { runs: 1, faults: false };
    expect(
      await failureOf('refusal', { ...once, program: (client) => assert.rejects(refused(client)) }),
    ).toBe('held');
    expect(
      await failureOf('swallowed', { ...once, program: (client) => refused(client).catch(() => {}) }),
    ).toContain('use assert.rejects');
  });

  it('a file is an error in the line that reads it', async () => {
    expect(await failureOf('file', { program: () => stat('.') })).toMatch(
      /invariant\.test\.ts:\d+:\d+: the program uses a file/,
    );
  });

  it('uses `faults: false`, `story` and `until`', async () => {
    const program = async (client: ProgramClient) => (await client.connect()).sleep(130_000);
    expect(await failureOf('long', { runs: 1, program })).toContain('is still waiting');
    expect(await failureOf('long', { runs: 1, faults: false, program, until: '3m' })).toBe('held');
    const naive = async (client: ProgramClient): Promise<void> => {
      const zk = await client.connect();
      for (let count = 0; count < 20; count++) await zk.create(`/a${count}`);
    };
    expect(await failureOf('naive', { runs: 10, program: naive, faults: false })).toBe('held');
    expect(await failureOf('naive', { runs: 10, program: naive })).toContain('CONNECTIONLOSS');
    const unmet: Scenario = { ...story, expect: [{ epoch: { 1: 7 } }] };
    expect(await failureOf('unmet', { runs: 1, program: naive, story: unmet })).toContain('not met');
  });
});

it('knows the file of the test', () => {
  expect(fileOfCaller()).toBe(import.meta.filename);
});
