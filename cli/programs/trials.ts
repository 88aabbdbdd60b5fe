/** A program for each recipe, with what must hold. No fault may break it. */
import type { ProgramClient } from './programClient.ts';
import type { ProgramZooKeeper } from './programZooKeeper.ts';
import { closeBarrier, enterTogether, leaveTogether, openBarrier, passBarrier } from '../../scenarios/recipes/barrier.ts';
import { again, ensure, isError, sessionExpired, watchUntil } from '../../scenarios/recipes/client.ts';
import { Agreed, OnlyOnce, Together } from '../../scenarios/recipes/conditions.ts';
import { changeConfiguration, configurationOf } from '../../scenarios/recipes/configuration.ts';
import { becomeLeader } from '../../scenarios/recipes/election.ts';
import { joinGroup, membersOf } from '../../scenarios/recipes/group.ts';
import { newId } from '../../scenarios/recipes/ids.ts';
import { doAsMaster } from '../../scenarios/recipes/jobMaster.ts';
import { acquireLock, type Lock } from '../../scenarios/recipes/lock.ts';
import { put, take } from '../../scenarios/recipes/queue.ts';
import { acquireReadLock, acquireWriteLock } from '../../scenarios/recipes/readWriteLock.ts';
import { acquireSimpleLock } from '../../scenarios/recipes/simpleLock.ts';
import { joinQueue } from '../../scenarios/recipes/synchronousQueue.ts';
import { askSites, decide, vote } from '../../scenarios/recipes/twoPhaseCommit.ts';

type Work = (zk: ProgramZooKeeper, name: string) => Promise<void>;

const NAMES = ['a', 'b', 'c'];

/** A client that loses its session begins again with another one, as a real one does. */
async function persist(client: ProgramClient, name: string, work: Work): Promise<void> {
  for (;;) {
    try {
      return await work(await client.connect(), name);
    } catch (error) {
      if (!isError(error, 'SESSIONEXPIRED')) throw error;
    }
  }
}

const all = (client: ProgramClient, work: Work): Promise<unknown> =>
  Promise.all(NAMES.map((name) => persist(client, name, work)));

const prepare = (client: ProgramClient, path: string, data = ''): Promise<void> =>
  persist(client, 'prepare', (zk) => ensure(zk, path, data));

/** When clients certainly had a lock. A client that stood still too long believes that it has it, and does not count. */
class Turns {
  private readonly client: ProgramClient;
  private readonly past: { who: string; from: number; until: number; isShared: boolean }[] = [];

  constructor(client: ProgramClient) {
    this.client = client;
  }

  async take(who: string, lock: Lock, isShared = false): Promise<void> {
    const from = this.client.now();
    await this.client.sleep(300);
    const until = this.client.now();
    if (!(await lock.release())) return;
    const other = this.past.find(
      (turn) => turn.from < until && from < turn.until && !(turn.isShared && isShared),
    );
    if (other !== undefined) throw new Error(`${other.who} and ${who} have the lock at the same time`);
    this.past.push({ who, from, until, isShared });
  }
}

async function queues(client: ProgramClient, priorityOf: (item: number) => number): Promise<void> {
  await prepare(client, '/queue');
  const taken = new OnlyOnce('is taken');
  let isOver = false;
  const consumers = all(client, async (zk, name) => {
    while (!isOver) {
      const item = await take(zk, '/queue', name);
      if (item !== 'over') taken.happens(item);
    }
  });
  let item = 0;
  await persist(client, 'producer', async (zk, name) => {
    // Whether an item was put by a session that has expired is not known, so it is not put again.
    while (item < 6) await put(zk, '/queue', name, String(++item), priorityOf(item));
  });
  isOver = true;
  let waiting = true;
  void consumers.then(() => {
    waiting = false;
  });
  await persist(client, 'end', async (zk, name) => {
    while (waiting) {
      await put(zk, '/queue', name, 'over', 999);
      await zk.sleep(500);
    }
  });
  await consumers;
}

export const trials: Readonly<Record<string, (client: ProgramClient) => Promise<void>>> = {
  lock: async (client) => {
    await prepare(client, '/lock');
    const turns = new Turns(client);
    await all(client, async (zk, name) => turns.take(name, await acquireLock(zk, '/lock', name)));
  },
  'simple lock': async (client) => {
    const turns = new Turns(client);
    await all(client, async (zk, name) => turns.take(name, await acquireSimpleLock(zk, '/lock')));
  },
  'read/write lock': async (client) => {
    await prepare(client, '/lock');
    const turns = new Turns(client);
    await all(client, async (zk, name) => {
      await turns.take(name, await acquireReadLock(zk, '/lock', name), true);
      await turns.take(name, await acquireWriteLock(zk, '/lock', name));
    });
  },
  election: async (client) => {
    await prepare(client, '/election');
    const turns = new Turns(client);
    await all(client, async (zk, name) => {
      const { term, resign } = await becomeLeader(zk, '/election', name);
      await turns.take(name, { token: term, release: resign });
    });
  },
  'job master': async (client) => {
    await prepare(client, '/master');
    const STEPS = 5;
    let done = 0;
    await all(client, (zk, name) =>
      doAsMaster(zk, '/master', name, async () => {
        await zk.sleep(200);
        return ++done >= STEPS;
      }),
    );
  },
  group: async (client) => {
    await prepare(client, '/group');
    let isSeen = false;
    const members = all(client, async (zk, name) => {
      await joinGroup(zk, '/group', name, `${name}:80`);
      for (; !isSeen; await zk.sleep(500)) if (zk.state === 'CLOSED') throw sessionExpired(name);
    });
    await persist(client, 'observer', async (zk) => {
      for await (const found of membersOf(zk, '/group')) if (found.size === NAMES.length) break;
    });
    isSeen = true;
    await members;
  },
  ids: async (client) => {
    await prepare(client, '/ids');
    const given = new OnlyOnce('is given out');
    await all(client, async (zk) => {
      for (let count = 0; count < 4; count++) given.happens(await newId(zk, '/ids'));
    });
  },
  configuration: async (client) => {
    await prepare(client, '/conf', '0');
    let changes = 0;
    let uncertain = 0;
    await all(client, async (zk, name) => {
      uncertain++;
      await changeConfiguration(zk, '/conf', name, (data) => String(Number(data) + 1));
      uncertain--;
      changes++;
    });
    await persist(client, 'reader', async (zk) => {
      await again(zk, () => zk.sync('/conf'));
      for await (const data of configurationOf(zk, '/conf')) {
        if (Number(data) > changes + uncertain) throw new Error(`${changes} changes give ${data}`);
        if (Number(data) >= changes) break;
      }
    });
  },
  queue: (client) => queues(client, () => 0),
  'priority queue': (client) => queues(client, (item) => 10 - item),
  barrier: async (client) => {
    await persist(client, 'closes', (zk) => closeBarrier(zk, '/barrier'));
    let isOpen = false;
    const passing = all(client, async (zk, name) => {
      await passBarrier(zk, '/barrier');
      if (!isOpen) throw new Error(`${name} passes a closed barrier`);
    });
    await client.sleep(500);
    isOpen = true;
    await persist(client, 'opens', async (zk) => void (await openBarrier(zk, '/barrier')));
    await passing;
  },
  'double barrier': async (client) => {
    await prepare(client, '/barrier');
    const [entering, leaving] = [new Together(NAMES.length), new Together(NAMES.length)];
    await all(client, async (zk, name) => {
      entering.enters(name);
      await enterTogether(zk, '/barrier', name, NAMES.length);
      entering.passes(name);
      await zk.sleep(200);
      leaving.enters(name);
      await leaveTogether(zk, '/barrier', name);
    });
  },
  'synchronous queue': async (client) => {
    await prepare(client, '/queue');
    const members = new Together(NAMES.length);
    await all(client, async (zk, name) => {
      members.enters(name);
      const queue = await joinQueue(zk, '/queue', name, NAMES.length);
      members.passes(name);
      await queue.put(name);
    });
  },
  'two-phase commit': async (client) => {
    const agreed = new Agreed();
    const sites = all(client, async (zk, name) => {
      await watchUntil(zk, () => zk.exists('/sale', true));
      agreed.says(name, await vote(zk, '/sale', name, name === 'b' ? 'abort' : 'commit'));
    });
    await persist(client, 'coordinator', async (zk, name) => {
      await askSites(zk, '/sale', NAMES).catch((error: unknown) => {
        if (!isError(error, 'NODEEXISTS')) throw error;
      });
      agreed.says(name, await decide(zk, '/sale', NAMES));
    });
    await sites;
  },
};
