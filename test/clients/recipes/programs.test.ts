/** Small programs, each with a fault at the one moment that matters. */
import { describe, expect, it, onTestFinished } from 'vitest';
import { playProgram } from '../../../cli/live/programs/playProgram.ts';
import type { ProgramClient } from '../../../clients/program/programClient.ts';
import {
  acquireLock,
  acquireReadLock,
  acquireSimpleLock,
  closeBarrier,
  doAsMaster,
  ensure,
  enterTogether,
  passBarrier,
  put,
} from '../../../clients/recipes/index.ts';
import type { AuthoredStep } from '../../../api/index.ts';
import { folderWith, zablab } from '../../cli/terminal.ts';
import { slowCase } from '../../support/amount.ts';

const storyWith = (...faults: readonly AuthoredStep[]) =>
  ({
    zablab: 3,
    ensemble: { servers: 3, clientExpiry: false },
    network: { partitions: 'stall' },
    steps: [{ at: '0s', start: 'all' }, ...faults],
    until: '1h',
  }) as const;

async function resultOf(
  main: (client: ProgramClient) => Promise<unknown>,
  ...faults: readonly AuthoredStep[]
) {
  let result: unknown;
  const { end } = await playProgram(
    async (client) => {
      result = await main(client);
    },
    storyWith(...faults),
  );
  if (end.type === 'failed') return String(end.error);
  return end.type === 'finished' ? result : end.type;
}

/** @returns How many of the tasks are done after three seconds. */
async function doneOf(client: ProgramClient, tasks: readonly Promise<unknown>[]) {
  let done = 0;
  for (const task of tasks) void task.then(() => done++);
  await client.sleep(3_000);
  return done;
}

describe('recipes', () => {
  it.each([1_002_500, 1_003_000, 1_003_500, 1_004_000])(
    'a release without a reply leaves the next holder alone (%i us)',
    async (us) => {
      const holders = await resultOf(
        async (client) => {
          const [first, ...others] = [
            await client.connect(),
            await client.connect(),
            await client.connect(),
          ] as const;
          const lock = await acquireSimpleLock(first, '/lock');
          const waiting = others.map((zk) => acquireSimpleLock(zk, '/lock'));
          await client.sleep(1_000 - client.now());
          await lock.release();
          return await doneOf(client, waiting);
        },
        { at: `${us}us`, kill: 1, for: '5s' },
      );
      expect(holders).toBe(1);
    },
  );

  it.each(['web', 'web-2'])(
    'after a lost create, "web" does not take the place of another "%s"',
    async (id) => {
      const holders = await resultOf(
        async (client) => {
          const [first, second] = [await client.connect(), await client.connect()];
          await ensure(first, '/l');
          await acquireLock(first, '/l', id);
          await client.sleep(1_000 - client.now());
          return await doneOf(client, [acquireLock(second, '/l', 'web')]);
        },
        { at: '1000100us', restart: 'leader' },
      );
      expect(holders).toBe(0);
    },
  );

  it('an id may be a word that the recipe uses', async () => {
    const done = await resultOf(async (client) => {
      const [a, b] = [await client.connect(), await client.connect()];
      for (const path of ['/l', '/b']) await ensure(a, path);
      await acquireReadLock(a, '/l', 'log-write');
      return [
        await doneOf(client, [acquireReadLock(b, '/l', 'other')]),
        await doneOf(client, [enterTogether(a, '/b', 'ready', 2)]),
      ];
    });
    expect(done).toEqual([1, 0]);
  });

  it('a master that loses its connection as it is elected waits with its first step', async () => {
    const states: string[] = [];
    await resultOf(
      async (client) => {
        const zk = await client.connect();
        const exists = zk.exists.bind(zk);
        // The last reply of the election and the end of the connection arrive together.
        zk.exists = async (path) => {
          const stat = await exists(path);
          await zk.nextEvent();
          return stat;
        };
        await doAsMaster(zk, await zk.create('/m'), 'a', async () => states.push(zk.state) > 0);
      },
      { at: '1s', restart: 'leader' },
    );
    expect(states).toEqual(['CONNECTED']);
  });

  it('one session can put several items at once', async () => {
    const items = await resultOf(async (client) => {
      const zk = await client.connect();
      await ensure(zk, '/q');
      await Promise.all(['a', 'b', 'c'].map((item) => put(zk, '/q', 'producer', item)));
      return await zk.getChildren('/q');
    });
    expect(items).toHaveLength(3);
  });

  it.each([-1, 1_000, 0.5])(
    'put refuses the priority %d, which would be taken out of order',
    async (priority) => {
      const message = await resultOf(async (client) =>
        put(await client.connect(), '/q', 'producer', 'a', priority).catch((error: Error) => error.message),
      );
      expect(message).toContain('from 0 to 999');
    },
  );

  it('a client of a server that is cut off does not pass a closed barrier', async () => {
    const passed = await resultOf(
      async (client) => {
        const master = await client.connect();
        const workers = await Promise.all(
          Array.from({ length: 5 }, () => client.connect({ timeout: 20_000 })),
        );
        await client.sleep(1_000);
        await closeBarrier(master, '/b');
        return await doneOf(
          client,
          workers.map((zk) => passBarrier(zk, '/b')),
        );
      },
      { at: '1s', partition: [[2], [1, 3]], for: '5s' },
    );
    expect(passed).toBe(0);
  });
});

describe('the client of a program', () => {
  type Zk = Awaited<ReturnType<ProgramClient['connect']>>;
  const withZk = (use: (zk: Zk, client: ProgramClient) => Promise<unknown>) =>
    resultOf(async (client) => await use(await client.connect(), client));

  it('stores text as UTF-8', async () => {
    const read = await withZk(async (zk) => await zk.getData(await zk.create('/a', '配置 €')));
    expect(read).toMatchObject({ data: '配置 €', stat: { dataLength: 10 } });
  });

  it('protects a znode with an ACL', async () => {
    const read = await withZk(async (zk, client) => {
      await zk.addAuth('digest', 'alice:secret');
      await zk.create('/a', '', { acl: [{ perms: 31, scheme: 'auth', id: '' }] });
      return await (await client.connect()).getData('/a').catch((error: unknown) => error);
    });
    expect(read).toMatchObject({ code: 'NOAUTH' });
  });

  it('keeps a recursive watch over a change of leader', async () => {
    const event = await resultOf(
      async (client) => {
        const zk = await client.connect();
        await zk.addWatch(await zk.create('/a'), { recursive: true });
        await zk.sleep(5_000);
        await zk.create('/a/b');
        for (;;) {
          const next = await zk.nextEvent();
          if (next.type !== 'None') return next;
        }
      },
      { at: '1s', restart: 'leader' },
    );
    expect(event).toMatchObject({ type: 'NodeCreated', path: '/a/b' });
  });

  it('wakes a task that waits for an event when it is closed', async () => {
    const ended = await withZk(async (zk) => {
      return await Promise.all([zk.nextEvent(), zk.close()]).catch((error: unknown) => error);
    });
    expect(ended).toMatchObject({ code: 'SESSIONEXPIRED' });
  });

  it('fails the run if a task fails that is not awaited', async () => {
    const ended = await withZk(async (zk) => {
      void zk.sleep(100).then(() => Promise.reject(new Error('two holders')));
      await zk.sleep(1_000);
    });
    expect(ended).toBe('Error: two holders');
  });

  it('refuses the arguments of other clients, and a relative path in a multi', async () => {
    expect(await withZk((zk) => zk.create('/a', '', 'EPHEMERAL' as never))).toContain(
      'expected { ephemeral, sequential, acl }',
    );
    expect(await withZk((zk) => zk.exists('/a', (() => {}) as never))).toContain('nextEvent()');
    expect(await withZk((zk) => zk.transaction().create('x').commit())).toContain('must start with /');
  });

  it('keeps a connection whose handshake was answered during a pause', async () => {
    const created = await resultOf(
      async (client) => {
        await client.sleep(1_000 - client.now());
        return await (await client.connect({ timeout: 12_000 })).create('/a');
      },
      { at: '1000100us', pauseClient: { by: 1 }, for: '5s' },
    );
    expect(created).toBe('/a');
  });

  slowCase('is recorded exactly although it pauses beyond its session', async () => {
    const folder = folderWith({
      'idle.mjs': 'export default async (client) => (await client.connect()).sleep(12000);',
      'pause.json': JSON.stringify(storyWith({ at: '895ms', pauseClient: { by: 1 }, for: '8145ms' })),
    });
    onTestFinished(() => folder.remove());
    const here = { directory: folder.path };
    await zablab(['run', 'idle.mjs', '--story', 'pause.json', '--record', 'run.ndjson'], here);
    expect(await zablab(['run', 'run.ndjson'], here)).toMatchObject({ code: 0, err: '' });
  });
});

it('a client notices a timed fault when it happens', async () => {
  const timeOfLoss = async (client: ProgramClient) => {
    const zk = await client.connect();
    while (zk.state === 'CONNECTED') await zk.nextEvent();
    return client.now();
  };
  expect(await resultOf(timeOfLoss, { at: '2300ms', kill: 'all' })).toBeCloseTo(2_300, -1);
});

describe('a program that checks nothing', () => {
  it.each([
    [true, { type: 'finished' }],
    [false, { type: 'failed', error: { name: 'PropertyError' } }],
  ])('fails only if the servers lose its write: forceSync %s', async (forceSync, expected) => {
    const story = storyWith({ at: '3s', powerOff: 'all', unsynced: 'lost' }, { at: '4s', start: 'all' });
    const { end } = await playProgram(
      async (client) => {
        await (await client.connect()).create('/x');
        await client.sleep(10_000);
      },
      { ...story, ensemble: { servers: 3, forceSync } },
    );
    expect(end).toMatchObject(expected);
  });

  it.each([{ remov: [1] }, { remove: [1], version: '100000000' }])(
    'fails at a reconfig of %j',
    async (change) => {
      expect(await resultOf(async (client) => (await client.connect()).reconfig(change as never))).toBe(
        'TypeError: reconfig: expected add, remove or members, and a number as version',
      );
    },
  );

  it('is told which argument its client would not use as it is meant', async () => {
    type Loose = Record<string, (...given: unknown[]) => unknown>;
    const calls: [string, string, ...unknown[]][] = [
      ['connect: unknown option "timout": did you mean "timeout"?', 'connect', { timout: 100 }],
      ['connect: timeout: expected 0 … 2147483647, found "4s"', 'connect', { timeout: '4s' }],
      ['connect: options: expected { timeout, root, readOnly }', 'connect', 'localhost:2181'],
      ['did you mean "ephemeral"?', 'create', '/a', 'x', { ephemral: true }],
      ["create: data: expected 'text' | Uint8Array, found { … }", 'create', '/a', { a: 1 }],
      ['create: acl: expected [{ perms', 'create', '/a', '', { acl: ['world:anyone'] }],
      ['these bytes are not UTF-8', 'create', '/a', Uint8Array.of(0xff)],
      ['setData: version: expected -1, 0, 1 …, found "0"', 'setData', '/', '', '0'],
      ["getData: path: expected '/a', found undefined", 'getData'],
      ['exists(path, watch) takes no callback', 'exists', '/', false, () => {}],
      ['nextEvent() takes no further argument, found 100', 'nextEvent', 100],
      ['addWatch: unknown option "persistent"', 'addWatch', '/', { persistent: true }],
      ['check: version: expected', 'check', '/', null],
    ];
    const errorsOf = async (client: ProgramClient) => {
      const zk = await client.connect();
      const errors: unknown[] = [];
      for (const [, method, ...given] of calls) {
        const owner = [zk, client, zk.transaction()].find((one) => method in one) as unknown as Loose;
        errors.push(await (async () => await owner[method]?.(...given))().catch(String));
      }
      return errors;
    };
    expect(await resultOf(errorsOf)).toEqual(calls.map(([text]) => expect.stringContaining(text) as string));
  });

  it('can write text as bytes, or no data', async () => {
    const written = async (client: ProgramClient) => {
      const zk = await client.connect();
      await zk.create('/a', Buffer.from('锁'));
      await zk.transaction().create('/b', null).commit();
      return [(await zk.getData('/a')).data, (await zk.getData('/b')).data];
    };
    expect(await resultOf(written)).toEqual(['锁', null]);
  });

  it('fails if it sleeps for something other than a number', async () => {
    expect(await resultOf((client) => client.sleep(Number('1s')))).toBe(
      'TypeError: sleep: expected a number of milliseconds',
    );
  });
});
