// Commands for `fuzz --exec`, by name.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { appendFileSync, readFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { promisify } from 'node:util';
import zookeeper from 'node-zookeeper-client';

const client = zookeeper.createClient(process.env.ZOOKEEPER, { spinDelay: 50 });
client.connect();
await once(client, 'connected');
const create = promisify(client.create.bind(client));
const getChildren = promisify(client.getChildren.bind(client));

/** @returns How many tries it took. */
async function persist(ask) {
  for (let tries = 1; ; tries++) {
    const error = await ask().then(
      () => null,
      (thrown) => thrown,
    );
    if (error?.name !== 'CONNECTION_LOSS') return tries;
  }
}

function runNumber() {
  appendFileSync('runs.txt', '.');
  return readFileSync('runs.txt').length;
}

function leaveChild() {
  const child = spawn(
    process.execPath,
    ['-e', "process.on('SIGTERM', () => {}); setInterval(() => {}, 1000)"],
    { stdio: 'inherit' },
  );
  child.unref();
  appendFileSync('children.txt', `${child.pid}\n`);
}

function fail(message) {
  throw new Error(message);
}

/** A holder works until its client reports `event`. Another client waits for the lock, and takes a moment before it acts. */
async function holdsUntil(event) {
  const other = zookeeper.createClient(process.env.ZOOKEEPER, { spinDelay: 50 });
  other.connect();
  await once(other, 'connected');
  let isHolding = true;
  client.once(event, () => (isHolding = false));
  await create('/lock', zookeeper.CreateMode.EPHEMERAL);
  const isFree = new Promise((resolve) =>
    other.exists('/lock', resolve, (_error, stat) => stat || resolve()),
  );
  if ((await Promise.race([isFree, sleep(1_500, 'held')])) !== 'held') {
    await promisify(other.create.bind(other))('/lock', zookeeper.CreateMode.EPHEMERAL);
    await sleep(700);
    if (isHolding) fail('two holders');
  }
  other.close();
  process.exit();
}

const commands = {
  holdsUntilExpired: () => holdsUntil('expired'),
  holdsUntilDisconnected: () => holdsUntil('disconnected'),
  idle() {},
  async plain() {
    await create('/fixture');
    await create('/a');
  },
  async logsIn() {
    client.addAuthInfo('digest', Buffer.from('ann:hunter2'));
    await create('/a');
  },
  async persists() {
    await persist(() => create('/a'));
  },
  async halfCareful() {
    await persist(() => create('/a'));
    await create('/b');
  },
  async twoBugs() {
    for (const path of ['/a', '/b']) await create(path).catch(() => fail(`${path} is lost`));
    await create('/c').catch(() => fail('/c is late'));
  },
  async refused() {
    await persist(() => create('/no/parent'));
  },
  async tidies() {
    await persist(() => create('/job-', zookeeper.CreateMode.PERSISTENT_SEQUENTIAL));
    const jobs = (await getChildren('/')).filter((name) => name.startsWith('job-')).sort();
    for (const job of jobs.slice(0, -1)) await promisify(client.remove.bind(client))(`/${job}`);
  },
  async findsItsOwn() {
    await persist(async () => {
      const isThere = (await getChildren('/')).some((name) => name.startsWith('job-'));
      const path = await create('/job-', zookeeper.CreateMode.PERSISTENT_SEQUENTIAL);
      if (isThere) await promisify(client.remove.bind(client))(path);
    });
  },
  async hangs() {
    leaveChild();
    await create('/a').catch(() => sleep(600_000));
  },
  async flaky() {
    await persist(() => create('/a'));
    if (runNumber() % 3 === 0) fail('bad luck');
  },
  /** After the two runs without faults, its first set is refused, as if another client had been faster. */
  async losesRace() {
    const set = promisify(client.setData.bind(client));
    await persist(() => create('/count'));
    if (runNumber() > 2) await persist(() => set('/count', Buffer.from('a'), 7));
    await persist(() => set('/count', Buffer.from('a'), -1));
    const { version } = await promisify(client.exists.bind(client))('/count');
    if (version > 1) fail('counted twice');
  },
  /** Its set succeeds only in the first two runs with faults. */
  async winsRace() {
    const wins = [3, 4].includes(runNumber());
    const set = () => promisify(client.setData.bind(client))('/', Buffer.from('a'), wins ? -1 : 7);
    if ((await persist(set)) > 1 && !wins) fail('the loser takes itself for the winner');
  },
  async needsTwo() {
    if ((await persist(() => create('/a'))) > 2) fail('gave up');
    await persist(() => create('/b'));
  },
  async logs() {
    const error = await create('/a').then(
      () => null,
      (thrown) => thrown,
    );
    if (error === null) return;
    console.error(error);
    console.log('the work is not done');
    process.exitCode = 1;
  },
  async swallows() {
    const tries = await persist(() => create('/job-', zookeeper.CreateMode.PERSISTENT_SEQUENTIAL));
    if (tries > 1) console.error('AssertionError: 2 jobs\n    at a.js:1:2');
  },
  async orphan() {
    await persist(() => create('/lock-', zookeeper.CreateMode.EPHEMERAL_SEQUENTIAL));
  },
  /** It owns five other znodes, and closes its session when it gives up. */
  async waitsForItself() {
    for (const name of 'abcde') await create(`/member-${name}`, zookeeper.CreateMode.EPHEMERAL);
    const own = [];
    await persist(async () => own.push(await create('/lock-', zookeeper.CreateMode.EPHEMERAL_SEQUENTIAL)));
    const [first] = (await getChildren('/', () => {})).sort();
    if (own.includes(`/${first}`)) return;
    await promisify(client.exists.bind(client))(`/${first}`, () => {});
    console.error('no lock');
    process.exitCode = 1;
  },
  async careful() {
    const mine = async () => (await getChildren('/')).some((name) => name.startsWith('lock-'));
    await persist(async () => (await mine()) || create('/lock-', zookeeper.CreateMode.EPHEMERAL_SEQUENTIAL));
  },
  async registers() {
    client.once('expired', () => fail('the registration is gone'));
    await persist(() => create('/a', zookeeper.CreateMode.EPHEMERAL));
    await sleep(200);
    if (client.getState().name !== 'SYNC_CONNECTED') await once(client, 'connected');
  },
};

await commands[process.argv[2]]();
client.close();
