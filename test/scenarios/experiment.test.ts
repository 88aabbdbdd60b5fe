/** The answers of an experiment, and that no replay runs without a budget. */
import { afterEach, expect, it, onTestFinished, vi } from 'vitest';
import { resolveScenario, runScenario, type Scenario } from '../../api/index.ts';
import { withOpenBugs } from '../../scenarios/run/openBugs.ts';
import {
  type Budget,
  experiment,
  needed,
  type Replay,
  type Replayed,
} from '../../scenarios/run/experiment.ts';
import { bugsBehind } from '../../scenarios/run/knownBug.ts';
import { neededParts } from '../../search/needs/neededParts.ts';
import { World } from '../../sim/index.ts';
import { failureThrough, storedFailure } from '../../tools/generate/pins/storedFailures.ts';
import { folderWith, zablab } from '../cli/terminal.ts';
import { given } from '../support/given.ts';
import { conditionOf } from '../../cli/search/condition.ts';
import { contextOf } from '../../cli/terminal/context.ts';
import { oneIn } from '../support/amount.ts';
import { judgeAlone } from '../../scenarios/run/judge.ts';

afterEach(() => void vi.restoreAllMocks());

const runs: Record<string, Replayed> = {
  passes: { fails: false, events: 10, isCutShort: false },
  fails: { fails: true, events: 10, isCutShort: false },
  loops: { fails: false, events: 50, isCutShort: true },
  asserts: { fails: null, events: 10, isCutShort: false },
};

it.each([
  ['passes passes', 'gone', 2, undefined],
  ['passes fails passes', 'remains', 2, undefined],
  ['loops fails', 'remains', 2, true],
  ['loops passes', 'unknown', 2, true],
  ['asserts passes', 'unknown', 2, undefined],
  ['loops loops fails', 'unknown', 2, true],
])('%s: %s, after %i replays', async (line, answer, replays, hasRunOut) => {
  const [own, ...seeds] = line.split(' ');
  for (const wrap of [(one: Replayed) => one, (one: Replayed) => Promise.resolve(one)]) {
    const budget: Budget = { events: 100, ofOneReplay: 50 };
    const replay = vi.fn<Replay<{ seed?: string | undefined }, ReturnType<typeof wrap>>>(({ seed = '' }) =>
      wrap(given(runs[seed])),
    );
    expect(await experiment({}, () => ({ seed: own }), { replay, budget, seeds })).toBe(answer);
    expect([replay.mock.calls.map(([, max]) => max), budget.hasRunOut]).toEqual([
      Array(replays).fill(50),
      hasRunOut,
    ]);
  }
});

it('leaves out each part that is not needed, the earlier ones first', () => {
  expect(needed([1, 2, 3, 4], (some) => some.includes(4) && (some.includes(1) || some.includes(2)))).toEqual([
    2, 4,
  ]);
});

it('blames no bug if the budget does not last', () => {
  const story = given(storedFailure('ZOOKEEPER-4882'));
  const { property, atUs, event } = given(failureThrough('ZOOKEEPER-4882', story));
  const { run } = resolveScenario({ ...story, bugs: 'as-released' });
  const blamed = (budget: Budget) => [
    bugsBehind(run, { names: [property], atUs }, budget)?.variants,
    budget.hasRunOut,
  ];
  expect(blamed({ events: 1e7 })).toEqual([['ZOOKEEPER-4882'], undefined]);
  expect(blamed({ events: event })).toEqual([undefined, true]);
});

const STORM: Scenario = {
  zablab: 3,
  bugs: 'fixed',
  ensemble: { servers: 4, reconfigEnabled: true },
  steps: [
    { at: '0s', start: 'all' },
    { at: '15s', reconfig: { remove: [4] }, optional: true },
    { at: '15s', fillDisk: 'leader', for: '5m' },
  ],
  until: '6m',
};

it('a quiet story whose replay with the open bugs is in a loop ends, and says what is not known', async () => {
  const folder = folderWith({ 'quiet.yaml': JSON.stringify(STORM) });
  onTestFinished(() => folder.remove());
  const create = vi.spyOn(World, 'create');
  const { code, out } = await zablab(['run', 'quiet.yaml'], { directory: folder.path, columns: 200 });
  expect(code).toBe(0);
  expect(out.replaceAll(/\s+/g, ' ')).toContain(
    'replays need more events than their limit, so the outcome may depend on a known bug',
  );
  expect(
    create.mock.results.reduce((sum, { value }) => sum + (value as World<never, never>).eventCount, 0),
  ).toBeLessThan(100_000);
});

it.each(oneIn(2, ['check'], 1))('%s says that, too', async () => {
  const folder = folderWith({
    'quiet.yaml': JSON.stringify({ ...STORM, expect: [{ leader: 1 }], until: '60s' }),
  });
  onTestFinished(() => folder.remove());
  const { out } = await zablab(['check', 'quiet.yaml', '--no-built-in', '--json'], {
    directory: folder.path,
  });
  expect(JSON.parse(out)).toMatchObject({
    checked: [{ warnings: [{ sentence: expect.stringContaining('may depend on a known bug') as string }] }],
  });
});

it('a run that is too long to replay is not called independent of the open bugs', () => {
  const scenario = resolveScenario({
    ...STORM,
    steps: [given(STORM.steps[0]), { at: '1s', kill: 1 }],
    until: '2s',
  });
  const result = runScenario(scenario);
  expect([result, { ...result, events: 3e6 }].map((one) => withOpenBugs(scenario, one).budgetRanOut)).toEqual(
    [undefined, true],
  );
});

it('a step that waits for a write to a path is a fault, and can be the cause', async () => {
  const story: Scenario = {
    zablab: 3,
    ensemble: { servers: 3 },
    steps: [
      { at: '0s', start: 'all' },
      { at: '900ms', loseReply: 1 },
      { at: '1s', create: { path: '/a' } },
      { when: { event: 'clientDisturbed', path: '/a' }, kill: [1, 2] },
    ],
    expect: [{ state: { 1: 'FOLLOWING' } }],
    until: '3s',
  };
  expect((await neededParts(story, 500, { replay: judgeAlone }))?.steps).toEqual([
    expect.stringContaining('loseReply'),
    expect.stringContaining('kill'),
  ]);
});

it('says that a story was too long to try its parts', async () => {
  expect(await neededParts(STORM, 1e6, { replay: judgeAlone })).toMatchObject({
    steps: [],
    budgetRanOut: true,
  });
});

it('names the bug to accept if its fix lets a story meet its expectation', async () => {
  const story = given(storedFailure('ZOOKEEPER-1506'));
  const quiet = { isTTY: false, columns: 80, write: () => {} };
  const io = { stdout: quiet, stderr: quiet, env: {}, directory: '.', onInterrupt: () => () => {} };
  const { condition, toAccept } = await conditionOf(story, { event: 500 }, judgeAlone, contextOf(io, 'en'));
  expect([condition, toAccept]).toEqual([
    expect.stringContaining('ZOOKEEPER-1506'),
    { bugs: ['ZOOKEEPER-1506'], before: [] },
  ]);
});
