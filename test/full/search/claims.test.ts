/** Claims in the search of a story, and accepted bugs. */
import { afterAll, expect, it } from 'vitest';
import { assertInvariant, always, atEnd, never } from '../../../cli/entries/test.ts';
import { type Claims, stated } from '../../../scenarios/run/claims/stated.ts';
import type { Scenario } from '../../../scenarios/story/authored/scenario.ts';
import { fixesIn } from '../../../scenarios/story/resolve/fixes.ts';
import { resolveScenario } from '../../../scenarios/story/resolve/resolve.ts';
import type { Subject } from '../../../search/subject.ts';
import { accepting, bugsToAccept, withFixed } from '../../../search/subjects/accepting.ts';
import { InvariantSubject } from '../../../search/subjects/invariants.ts';
import { storySubject } from '../../../search/subjects/stories.ts';
import { folderWith, zablab } from '../../cli/terminal.ts';
import { bundled } from '../cli/withCode.ts';
import { drawnStory } from './drawn/drawnStory.ts';

const claim = always(({ servers, changed }) =>
  changed.every((write) => servers.every((server) => server.zxid < write.zxid || server.has(write))),
);

const start = { at: '0s', start: 'all' } as const;
const storyOf = (ensemble: object = {}): Scenario => ({
  zablab: 3,
  ensemble: { servers: 3, ...ensemble },
  steps: [start, { at: '2s', write: { path: '/a', value: 'own', through: 1, session: 'kept' } }],
  until: '4s',
});

const rolling: Scenario = {
  zablab: 3,
  ensemble: { servers: 3, release: '3.8.4' },
  steps: [
    start,
    { at: '5s', write: { path: '/config', value: 'v1' } },
    ...[1, 2, 3].map((kill) => ({ at: `${60 * kill - 50}s`, kill, for: '30s' })),
    { at: '190s', write: { path: '/config', value: 'v2' } },
  ],
};

const old = storyOf({ release: '3.8.4' });
const folder = folderWith({
  'old.json': JSON.stringify(old),
  'keeps.mjs': `import { always } from 'zablab/test'; export default { story: 'one-write', claim: always(({ servers, memory }) => (memory.log = servers[0].log).length < 2) };`,
});
afterAll(() => folder.remove());

const play = async (subject: Subject, run: number) => await subject.play(subject.draw(`1/${run}`));

/** @returns The first run that is like this. */
async function firstRun(isWanted: (run: number) => Promise<boolean>): Promise<number> {
  for (let run = 0; run < 500; run++) if (await isWanted(run)) return run;
  throw new Error('no run is as wanted');
}

let found: Promise<number> | undefined;

/** @returns A run of `old` that fails only through ZOOKEEPER-4394. */
function runWithBug(): Promise<number> {
  const subject = storySubject(old);
  return (found ??= firstRun(async (run) => {
    if ((await play(subject, run)).failure?.property !== 'no protocol violation') return false;
    return (await bugsToAccept(subject, subject.draw(`1/${run}`), [])).join() === 'ZOOKEEPER-4394';
  }));
}

const claiming = (story: Scenario, claims: Claims, accept: string[] = []) =>
  new InvariantSubject(story, stated('claim', claims, story).properties, {
    faults: true,
    awaitsRecovery: false,
    accept,
  });

it('a claim changes no run of its story, and is not blamed for an added write', async () => {
  const story = storyOf({ forceSync: false });
  const plain = storySubject(story);
  const own = claiming(story, { claim: always(({ answered }) => answered.length <= 1) });
  const failing = await firstRun(async (run) => (await play(plain, run)).failure !== null);
  for (const run of new Set([0, 1, 2, failing, 100, 101])) {
    const { digest, failure } = await play(plain, run);
    expect(await play(own, run)).toMatchObject({ digest, failure });
  }
});

it('claims about the data of the story see no added request', async () => {
  const claims = {
    count: always(({ answered }) => answered.length <= 1),
    paths: always(({ changed }) => changed.every(({ path }) => path === '/a')),
    list: always(({ servers }) =>
      servers.every((one) => (one.children('/') ?? []).every((name) => ['a', 'zookeeper'].includes(name))),
    ),
    data: atEnd(({ servers }) => servers.every((one) => [null, 'own'].includes(one.read('/a')))),
    clients: never('clientAsks', ({ by }) => by !== 1),
  };
  await expect(assertInvariant('sound', { story: storyOf(), claims, runs: 15 })).resolves.toBeUndefined();
});

it.each([
  ...[
    'ack-before-sync',
    'own-ack-at-proposal',
    'skip-initial-history',
    'vote-ignores-zxid',
    'deliver-at-proposal',
  ].map((bug) => ({ variants: [bug] })),
  { forceSync: false },
])('a claim about answered writes notices the loss of a write with %j', async (bug) => {
  await expect(
    assertInvariant('canary', { story: storyOf(bug), claim, violated: true, runs: 1_000 }),
  ).resolves.toBeUndefined();
});

it('a story without requests has the added writes to lose', async () => {
  const options = (forceSync: boolean) => ({ story: { ...storyOf({ forceSync }), steps: [start] }, claim });
  await expect(assertInvariant('safe', { ...options(true), runs: 5 })).resolves.toBeUndefined();
  await expect(
    assertInvariant('unsafe', { ...options(false), violated: true, runs: 1_000 }),
  ).resolves.toBeUndefined();
});

it('only the bug behind a failure accepts it', async () => {
  const run = await runWithBug();
  const bugsWith = async (bug: string) => {
    const { account } = await play(claiming(old, { claim }, [bug]), run);
    return {
      accepted: account.flatMap(({ bugs }) => bugs ?? []),
      known: account.flatMap(({ known }) => known?.bug ?? []),
    };
  };
  expect(await bugsWith('ZOOKEEPER-4394')).toEqual({ accepted: ['ZOOKEEPER-4394'], known: [] });
  expect(await bugsWith('ZOOKEEPER-2332')).toEqual({ accepted: [], known: ['ZOOKEEPER-4394'] });
  const subject = storySubject(rolling);
  expect(
    await bugsToAccept(subject, { story: drawnStory('twoOldBugs'), kept: rolling.steps.length }, [
      'ZOOKEEPER-4394',
    ]),
  ).toEqual(['ZOOKEEPER-4394', 'ZOOKEEPER-2332']);
});

it('an accepted failure hides no later one of its run', async () => {
  const story = drawnStory('unsyncedWrite');
  const { failure } = await storySubject(storyOf({ forceSync: false })).play({ story, kept: 2 });
  expect(failure).not.toBeNull();
  const own = storyOf({ variants: ['half-is-a-quorum'], forceSync: false });
  const [subject, drawn] = [storySubject(own), { story: { ...story, ensemble: own.ensemble }, kept: 2 }];
  expect((await subject.play(drawn)).failure?.property).toBe('quorum behind a decision');
  expect((await accepting(subject, ['half-is-a-quorum']).play(drawn)).failure).toEqual(failure);
});

it('a bug whose fix is part of an accepted one is not blamed', () => {
  const left = (bug: string) => fixesIn(resolveScenario(withFixed(rolling, [bug])).run);
  expect(left('ZOOKEEPER-4394')).not.toContain('ZOOKEEPER-4785');
  expect(left('ZOOKEEPER-4785')).toContain('ZOOKEEPER-4394');
});

it('a red search prints the option with which it passes, and the pass counts', async () => {
  const only = await runWithBug();
  const fuzz = (...more: string[]) =>
    zablab(['fuzz', 'old.json', '--only', String(only), '--workers', '1', ...more], {
      directory: folder.path,
    });
  const red = await fuzz();
  expect(red.code).toBe(1);
  expect(red.out).toMatch(/^remedy +Upgrade: .* fixed in ZooKeeper 3\.9\.3[^]*--accept ZOOKEEPER-4394\n/m);
  expect(JSON.parse((await fuzz('--accept', '4394', '--json')).out)).toMatchObject({
    ok: true,
    checked: [{ acceptedBugs: [{ bugs: ['ZOOKEEPER-4394'], runs: 1 }] }],
  });
  expect((await fuzz('--accept', '4395')).code).toBe(2);
});

it('a story that violates its claim by itself is reported without added faults', async () => {
  const story = storyOf({ variants: ['ack-before-sync'] });
  const synced = always('ackSent', ({ by, data }, { servers }) =>
    servers.some((server) => server.id === by && server.hasOnDisk(data)),
  );
  const { properties } = stated('synced', { claim: synced }, story);
  const subject = new InvariantSubject(story, properties, { faults: true, awaitsRecovery: true, accept: [] });
  const added = [
    { at: '1s', pause: 3, for: '1s' },
    { at: '1.5s', write: { path: '/b', value: '1', through: 1 } },
  ] as const;
  const run = { story: { ...story, steps: [...story.steps, ...added] }, kept: story.steps.length };
  const shrunk = await subject.shrink(run, 'synced', { find: 'any' });
  expect(shrunk?.story.steps).toEqual(story.steps);
});

it('a claim that keeps a log in its memory gets a report, with the log before', async () => {
  const { code, out } = await bundled(['check', 'keeps.mjs', '--no-built-in'], {
    directory: folder.path,
    columns: 300,
  });
  expect(code).toBe(1);
  expect(out).toContain('memory["log"] before [1.1]');
});
