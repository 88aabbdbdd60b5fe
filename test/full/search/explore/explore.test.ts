/** Searches through every order, small enough to count. */
import { hash } from 'node:crypto';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { deserialize, serialize } from 'node:v8';
import { describe, expect, it, vi } from 'vitest';
import { Exploration, playStory, resolveScenario, type Scenario } from '../../../../api/index.ts';
import type { Bound } from '../../../../api/index.ts';
import type { ZabBranch } from '../../../../search/explore/hashes.ts';
import { Monitors } from '../../../../sim/replay/monitors.ts';
import { searchAcknowledged } from '../../../search/explore/acknowledged.ts';
import { zablab } from '../../../cli/terminal.ts';

const NOTHING: Bound = { crashes: 0, powerFailures: 0, partitions: 0, writes: 0 };

interface SearchOrder {
  readonly isUnreduced?: boolean;
  readonly waitingMax?: number;
  readonly withinUs?: number;
}

const idle: Scenario = {
  zablab: 3,
  ensemble: { servers: 2, clientExpiry: false },
  network: { partitions: 'stall' },
  steps: [
    { at: '0s', start: 'all' },
    { at: '1s', write: { through: 2, path: '/x', value: 0, session: 'kept' } },
  ],
  until: '2s',
};

/** 1 comes back, and its leader has to synchronise it. */
const rejoin = (release: '3.8.0' | '3.9.5'): Scenario => ({
  ...idle,
  ensemble: { servers: 2, release },
  steps: [...idle.steps, { at: '1.5s', kill: 1 }, { at: '2s', start: 1 }],
});

function explored(story: Scenario, bound: Partial<Bound>, options: SearchOrder = {}): Exploration {
  const exploration = new Exploration(story, { ...NOTHING, ...bound }, options);
  const { search } = exploration;
  while (search.states.size < STATES_MAX && search.step());
  return exploration;
}

/** More than any of these has: a clock in the state would make it infinite. */
const STATES_MAX = 10_000;

const casesOf = ({ verdicts }: Exploration, property: string): number | undefined =>
  verdicts.find(({ name }) => name === property)?.exercised;

describe('a search through every order', () => {
  it('counts the cases of its own steps, and keeps them when it is saved', () => {
    const whole = explored(idle, { writes: 1 });
    expect(casesOf(whole, 'agreement')).toBeGreaterThan(0);
    expect(casesOf(whole, 'leadership uniqueness')).toBe(0);
    const resumed = new Exploration(idle, { ...NOTHING, writes: 1 });
    resumed.search.resume(whole.search.save());
    expect(resumed.verdicts).toEqual(whole.verdicts);
  });

  it('fires a watch on the znode that it writes', () => {
    const firesWatch = (path: string): boolean => {
      const story: Scenario = {
        ...idle,
        steps: [...idle.steps, { at: '1.5s', exists: { path, watch: true, by: 'bob' } }],
      };
      const note = vi.spyOn(Monitors.prototype, 'note');
      explored(story, { writes: 1 }, { withinUs: 1_000 });
      const kinds = note.mock.calls.map(([{ kind }]) => kind);
      note.mockRestore();
      return kinds.includes('watchFired');
    };
    expect(firesWatch('/explored')).toBe(true);
    expect(firesWatch('/other')).toBe(false);
  });

  it('finds the same states with and without sleep sets, by levels and into the depth', () => {
    const reduced = explored(idle, { writes: 1 }).search;
    const whole = explored(idle, { writes: 1 }, { isUnreduced: true }).search;
    const deep = explored(idle, { writes: 1 }, { waitingMax: 0 }).search;
    expect(deep.states.size).toBe(whole.states.size);
    expect(reduced.states.size).toBe(whole.states.size);
    expect(reduced.transitions).toBeLessThan(whole.transitions);
    expect(whole.found).toBeNull();
  });

  it('finds the same states when it is resumed after each step, and hashes each world again', () => {
    const { search } = new Exploration(idle, { ...NOTHING, writes: 1 });
    while (search.states.size < STATES_MAX && search.step()) search.resume(search.save());
    expect(search.states.size).toBe(explored(idle, { writes: 1 }).search.states.size);
  });

  it('finds ZOOKEEPER-4394 in 3.8.0, as a story that violates the same property', () => {
    const exploration = explored(rejoin('3.8.0'), { writes: 1 });
    const [property] = exploration.search.found?.properties ?? [];
    expect(property).toBe('no protocol violation');
    const story = exploration.counterexample();
    expect(story).not.toBeNull();
    expect(playStory(resolveScenario(story as Scenario)).failure?.property).toBe(property);
  });

  it('finds ZOOKEEPER-3023 in 3.9.5 when it is switched on', () => {
    const story = { ...rejoin('3.9.5'), ensemble: { servers: 2, variants: ['ZOOKEEPER-3023'] } } as const;
    const exploration = explored(story, { writes: 1 });
    const property = 'history is applied before serving';
    expect(exploration.search.found?.properties).toEqual([property]);
    expect(playStory(resolveScenario(exploration.counterexample() as Scenario)).failure?.property).toBe(
      property,
    );
  });

  it('forces the order of what was under way with a constant latency when the story ended', () => {
    const story: Scenario = {
      zablab: 3,
      ensemble: { servers: 3, release: '3.8.5', clientExpiry: false },
      network: { latency: '1ms', partitions: 'stall' },
      disk: { sync: '1ms' },
      steps: [
        { at: '0s', start: 'all' },
        { at: '1s', kill: 1 },
        { at: '1.5s', write: { through: 3, path: '/x', value: '1', session: 'kept' } },
        { at: '2s', start: 1 },
      ],
      until: '2.001s',
    };
    const found = explored(story, { writes: 1 }).counterexample() as Scenario;
    expect(playStory(resolveScenario(found)).failure?.property).toBe('no protocol violation');
  });

  it('forces the order of what has waited for the end of a partition', () => {
    const story: Scenario = {
      zablab: 3,
      ensemble: { servers: 2, variants: ['ZOOKEEPER-2845'], clientExpiry: false },
      network: { partitions: 'stall' },
      steps: [{ at: '0s', start: 'all' }],
      until: '0.9s',
    };
    const exploration = explored(story, { partitions: 1, writes: 1 }, { waitingMax: 0 });
    const { failure } = playStory(resolveScenario(exploration.counterexample() as Scenario));
    expect(exploration.search.found?.properties).toContain(failure?.property);
  });

  it('is complete in 3.9.5', () => {
    const { found, waiting } = explored(rejoin('3.9.5'), { writes: 1 }).search;
    expect([found, waiting]).toEqual([null, 0]);
  });
});

describe('symmetry of servers', () => {
  const three = (ensemble = {}, through = 3): Scenario => ({
    ...idle,
    ensemble: { servers: 3, ...ensemble },
    steps: [
      { at: '0s', start: 'all' },
      { at: '1s', write: { through, path: '/x', value: 0, session: 'kept' } },
    ],
  });
  const interchangeable = (story: Scenario, bound: Partial<Bound> = {}) =>
    new Exploration(story, { ...NOTHING, writes: 1, ...bound }).search.symmetry?.learners;

  it('reaches one state for each that the whole search reaches, and no other', () => {
    const { symmetry, states } = explored(three(), { writes: 1 }).search;
    const whole = new Exploration(three(), { ...NOTHING, writes: 1 }, { isUnreduced: true }).search;
    const visit = vi.spyOn(
      whole as unknown as { visit(parent: unknown, branch: ZabBranch, budget: number): void },
      'visit',
    );
    while (whole.step());
    const reached = new Set([0]);
    for (const [, branch, budget] of visit.mock.calls) {
      const { a = 0, b = 0 } = symmetry?.hashOf(branch, budget) ?? {};
      reached.add(states.find(a, b));
    }
    expect(reached).not.toContain(-1);
    expect(reached.size).toBe(states.size);
    expect(states.size).toBeLessThan(whole.states.size / 2);
  });

  it('holds for learners without a client, while no fault lasts or can come', () => {
    const paused: Scenario = { ...three(), steps: [...three().steps, { at: '1.5s', pause: 1 }] };
    expect(interchangeable(three())).toEqual([1, 2]);
    expect(interchangeable(three({}, 1))).toBeUndefined();
    expect(interchangeable(three(), { crashes: 1 })).toBeUndefined();
    expect(interchangeable(paused)).toBeUndefined();
  });

  it('is given up when a server may take a snapshot', () => {
    const { search } = new Exploration(three({ snapCount: 6 }), { ...NOTHING, writes: 1 });
    expect(search.symmetry).not.toBeNull();
    while (search.symmetry !== null && search.step());
    expect([search.symmetry, search.states.size, search.waiting]).toEqual([null, 1, 1]);
  });

  it('finds a bug by as short a way, and as a story', () => {
    const story: Scenario = {
      ...three({ variants: ['ack-before-sync'] }),
      steps: [{ at: '0s', start: 'all' }],
    };
    const exploration = explored(story, { writes: 1 });
    const { found, symmetry } = exploration.search;
    expect(symmetry).not.toBeNull();
    expect(found?.depth).toBe(explored(story, { writes: 1 }, { isUnreduced: true }).search.found?.depth);
    const { failure } = playStory(resolveScenario(exploration.counterexample() as Scenario));
    expect([failure?.property]).toEqual(found?.properties);
  });
});

describe('the number of states', () => {
  it('is that of Spin, which counts 517 and begins one step later', () => {
    expect(searchAcknowledged(3, false).states.size).toBe(518);
  });

  // A field that says how a state was reached, such as a time or the number of an event, multiplies these. Leave it out in `stateHash.ts`.
  it.each([
    [1, 10],
    [2, 4_337],
  ])('after a crash among %i servers is %i', (servers, states) => {
    const story: Scenario = {
      zablab: 3,
      ensemble: { servers, clientExpiry: false },
      network: { latency: '1ms', partitions: 'stall' },
      disk: { sync: '1ms' },
      steps: [{ at: '0s', start: 'all' }],
      until: '0.9s',
    };
    const { search } = explored(story, { crashes: 1 });
    expect([search.states.size, search.waiting, search.found]).toEqual([states, 0, null]);
  });
});

describe('zablab explore', () => {
  /** The write of the story has been sent, and is not yet answered. */
  const UNDER_WAY = ['--bound', 'writes=0', '--until', '2.012s'];

  it('prints that a search is complete only when it is', async () => {
    const complete = await zablab(['explore', 'one-write', ...UNDER_WAY, '--states', '1000']);
    expect([complete.code, complete.out]).toEqual([0, expect.stringContaining('complete for this bound')]);
    const cut = await zablab(['explore', 'one-write', '--bound', 'writes=1', '--states', '50']);
    expect([cut.code, cut.out]).toEqual([3, expect.stringContaining('not complete')]);
  });

  it('continues with a saved search', async () => {
    const folder = mkdtempSync(join(tmpdir(), 'zablab-explore-'));
    const again = (states: string) =>
      zablab(['explore', 'one-write', ...UNDER_WAY, '--save', 'search', '--states', states], {
        directory: folder,
      });
    const codes = [await again('5'), await again('10'), await again('1000')].map(({ code }) => code);
    rmSync(folder, { recursive: true });
    expect(codes).toEqual([3, 3, 0]);
  });

  it('does not take the word of another build for a pass', async () => {
    const folder = mkdtempSync(join(tmpdir(), 'zablab-explore-'));
    const path = join(folder, 'search');
    const again = (states: string) =>
      zablab(['explore', 'one-write', ...UNDER_WAY, '--save', 'search', '--states', states], {
        directory: folder,
      });
    expect((await again('1000')).code).toBe(0);
    const bytes = serialize({ ...(deserialize(readFileSync(path)) as object), builds: ['other'] });
    writeFileSync(path, Buffer.concat([bytes, Buffer.from('sha256:'), hash('sha256', bytes, 'buffer')]));
    const results = [await again('5'), await again('1000')];
    rmSync(folder, { recursive: true });
    expect(results).toMatchObject([
      { code: 3, err: expect.stringContaining('another build') as string },
      { code: 0, err: '' },
    ]);
  });

  it.each([
    ['one-write --bound writes=1', 3],
    ['one-write --bound writes=2', 2],
    ['one-write --bound crashes=1', 2],
    ['fresh-five --bound writes=1', 2],
  ])('knows the search of 0.6.0 by its moves: explore %s exits with %i', async (line, code) => {
    const folder = mkdtempSync(join(tmpdir(), 'zablab-explore-'));
    const stored = readFileSync('test/compat/golden/b269c750/files/search.bin');
    writeFileSync(join(folder, 'search'), stored);
    const answer = await zablab(`explore ${line} --save search --states 200`.split(' '), {
      directory: folder,
    });
    const isKept = readFileSync(join(folder, 'search')).equals(stored);
    rmSync(folder, { recursive: true });
    expect([answer.code, isKept]).toEqual([code, code === 2]);
  });

  it('gives servers with long ticks the time to notice a fault', async () => {
    const line = 'explore one-write --bound partitions=1 --set syncLimit=30 --states 1 --json';
    expect(JSON.parse((await zablab(line.split(' '))).out)).toMatchObject({ withinUs: 120_000_000 });
  });

  it('limits the time where sessions would never repeat a state, and says so', async () => {
    const search = (...more: string[]) =>
      zablab([
        'explore',
        'watch-once',
        '--bound',
        'writes=0',
        '--until',
        '3.504s',
        '--states',
        '1000',
        ...more,
      ]);
    expect((await search()).out).toMatch(/within=10s · ZooKeeper .*\n.*\ncomplete for this bound/);
    expect((await search('--within', '1h')).code).toBe(3);
    expect((await search('--within', 'soon')).code).toBe(2);
  });

  it.each([
    ['partitions=1', '', 20_000_000],
    ['powerFailures=1', '', 20_000_000],
    ['writes=1', ', { at: 900ms, pause: 1 }', 20_000_000],
    ['writes=1', ', { at: 900ms, hang: 1 }', 20_000_000],
    ['writes=0', ', { at: 900ms, cut: [1, 2] }', 20_000_000],
    ['writes=0', ', { at: 900ms, powerOff: 1 }', 20_000_000],
    ['writes=0', ', { at: 900ms, cut: [1, 2], for: 10ms }', null],
    ['crashes=1', '', null],
  ])('ends with %s%s', { timeout: 120_000 }, async (bound, step, withinUs) => {
    const directory = mkdtempSync(join(tmpdir(), 'zablab-explore-'));
    const story = `zablab: 3\nensemble: { servers: 2 }\nsteps: [{ at: 0s, start: all }${step}]\nuntil: 1s`;
    writeFileSync(join(directory, 'two.yaml'), story);
    const { out } = await zablab(['explore', 'two.yaml', '--bound', bound, '--states', '100000', '--json'], {
      directory,
    });
    rmSync(directory, { recursive: true });
    expect(JSON.parse(out)).toMatchObject({ complete: true, withinUs });
  });

  it('names what is wrong with a bound', async () => {
    const { code, err } = await zablab(['explore', 'one-write', '--bound', 'crash=1']);
    expect([code, err]).toEqual([2, expect.stringContaining('found "crash=1"')]);
  });
});
