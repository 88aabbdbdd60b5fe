/** The answers about a harm, held against plain runs. */
import { expect, it, onTestFinished } from 'vitest';
import { resolveScenario, type Scenario } from '../../../api/index.ts';
import { harmsOf } from '../../../scenarios/run/harm/harmsOf.ts';
import { aftermathOf, lastsAlone } from '../../../search/fewest/aftermath.ts';
import { timingsOf } from '../../../search/fewest/timing.ts';
import { answerMessage } from '../../../cli/search/answers/texts.ts';
import { tell } from '../../../cli/terminal/language/message.ts';
import { harmAfter, windowsOf } from '../../../search/fewest/windows.ts';
import { folderWith, zablab } from '../../cli/terminal.ts';
import { guaranteeSearch } from '../../../search/guarantees/guaranteeSearch.ts';

const split = (moment: { at: string } | { after: string }, last = [1, 2]): Scenario => ({
  zablab: 3,
  ensemble: { servers: 3, spare: [4, 5] },
  bugs: 'as-released',
  steps: [
    { at: '0s', start: 'all' },
    { at: '10s', start: [4, 5] },
    { at: '20s', reconfig: { add: [4, 5] } },
    {
      ...moment,
      partition: [
        [1, 2],
        [3, 4, 5],
      ],
      for: '60s',
    },
    { at: '40s', restart: [1, 2] },
    { at: '50s', restart: last },
    { at: '60s', write: { through: 3, path: '/x', value: '1' } },
  ],
  until: '70s',
});
const COMMIT = { after: 'committed with zxid 1.2' };

it('a window names an exception of seconds', () => {
  const story: Scenario = {
    zablab: 3,
    ensemble: { servers: 3 },
    steps: [
      { at: '0s', start: 'all' },
      { at: '5s', kill: 1 },
      { at: '20s', kill: 2, for: '3s' },
      { at: '60s', kill: 'leader' },
    ],
    until: '120s',
  };
  const [window] = windowsOf({ story, kept: 3 }, 'outage');
  // No leader can be killed until 2 is back, and the election has waited 200 ms.
  expect(window?.gaps).toEqual([{ fromUs: 20_000_000, toUs: 23_200_000 }]);
});

it('a race has a window of milliseconds, and a restart can wait', () => {
  const [race, restart] = windowsOf({ story: split(COMMIT), kept: 3 }, 'split-brain');
  const { fromUs = 0, toUs = 0 } = race ?? {};
  const harmAt = (us: number) => harmsOf(resolveScenario(split({ at: `${us}us` })))[0]?.name;
  expect([fromUs - 200, fromUs, toUs, toUs + 200].map(harmAt)).toEqual([
    undefined,
    'split-brain',
    'split-brain',
    undefined,
  ]);
  expect([toUs - fromUs, race?.mayWait]).toEqual([4_100, false]);
  expect(restart).toMatchObject({
    fromUs: 20_100_000,
    gaps: [{ fromUs: 50_000_000, toUs: 50_000_000 }],
    isEndless: false,
    toUs: 59_800_000,
    mayWait: true,
  });
});

it('the timing of a race names its event, and holds on both sides of it', () => {
  const timings = [...timingsOf({ story: split(COMMIT), kept: 3 }, 'split-brain')];
  expect(timings.map(({ withinUs }) => withinUs)).toEqual([4_000, 'any', 'any']);
  const harmsAt = (byUs: number) =>
    harmsOf(resolveScenario(split({ at: `${(timings[0]?.atUs ?? 0) + byUs}us` })));
  expect([-4_000, -2_000, 4_000].map((us) => harmsAt(us).length > 0)).toEqual([false, true, false]);
  const [race] = timings.map((one) => answerMessage({ about: 'timing', ...one }, false));
  expect(race && [tell(race, 'en'), tell(race, 'zh-CN')]).toEqual([
    '1 and 2 are cut off within 4ms of the commit of the reconfig',
    '1 和 2 被隔离：在重配置提交前后 4ms 内',
  ]);
});

it('a timing is unknown if the replays have too many events', () => {
  const steps = [
    { at: '0s', start: 'all' },
    { at: '9h', kill: 1 },
  ] as const;
  const story: Scenario = { zablab: 3, ensemble: { servers: 3 }, steps, until: '10h' };
  expect([...timingsOf({ story, kept: 1 }, 'lost-write')]).toMatchObject([{ withinUs: 'unknown' }]);
});

it('a window that only the story ends says so', () => {
  const story: Scenario = {
    zablab: 3,
    ensemble: { servers: 3 },
    steps: [
      { at: '0s', start: 'all' },
      { at: '5s', kill: 1 },
      { at: '20s', start: 2, optional: true },
      { at: '30s', kill: 2 },
    ],
    until: '120s',
  };
  expect([...windowsOf({ story, kept: 3 }, 'outage')]).toMatchObject([
    { fromUs: 20_000_000, isEndless: true },
  ]);
});

it('a run with too many events does not count as one without harm', () => {
  const story: Scenario = {
    zablab: 3,
    ensemble: { servers: 3 },
    steps: [{ at: '0s', start: 'all' }],
    until: '10h',
  };
  expect(['10h', '5s'].map((until) => harmAfter(story, (one) => ({ ...one, until }), 'lost-write'))).toEqual([
    'unknown',
    'gone',
  ]);
});

it('an outage counts even if the story has stopped the servers', () => {
  const stopping = (kill: number[]): Scenario => ({
    zablab: 3,
    ensemble: { servers: 3 },
    steps: [
      { at: '0s', start: 'all' },
      { at: '5s', kill },
    ],
    until: '60s',
  });
  expect([[1], [1, 2]].map((ids) => harmAfter(stopping([]), () => stopping(ids), 'outage'))).toEqual([
    'gone',
    'remains',
  ]);
});

it('a run of a level is the same alone, as with --only, and after the earlier runs', async () => {
  const lastOf = async (...runs: number[]) => {
    const story = { ...split(COMMIT), steps: split(COMMIT).steps.slice(0, 3) };
    const subject = guaranteeSearch({ story, seed: '1', find: 'split-brain' });
    const digests = [];
    for (const run of runs) digests.push((await subject.play(subject.draw(`1/${run}`))).digest);
    return digests.at(-1);
  };
  expect(await lastOf(3)).toBe(await lastOf(1, 2, 3));
});

it('two leaders outlast the partition; with one, the ensemble heals', () => {
  expect(aftermathOf({ story: split(COMMIT), kept: 3 })).toMatchObject({
    heals: false,
    leaders: [2, 3],
    lost: { path: '/x', servers: [1, 2] },
  });
  expect(aftermathOf({ story: split(COMMIT, [4]), kept: 3 })).toMatchObject({ heals: true, lost: null });
});

it('a later step of the user that stops one side is no healing by itself', () => {
  const steps = [{ at: '65s', kill: [1, 2] }, ...split(COMMIT).steps];
  const drawn = { story: { ...split(COMMIT), steps }, kept: 4 };
  expect([aftermathOf(drawn)?.heals, lastsAlone(drawn, 60e6), lastsAlone(drawn, 66e6)]).toEqual([
    true,
    true,
    false,
  ]);
});

it('a timeout that only moves a race is not the cause of an outage', async () => {
  const folder = folderWith({
    'own.yaml': `zablab: 3
ensemble: { servers: 4, spare: [5], tickTime: 1500 }
bugs: as-released
seed: "973495"
steps:
  - { at: 0s, start: all }
  - { at: 10s, start: 5 }
  - { at: 20s, reconfig: { add: [5], remove: [3, 4] } }
  - { at: 20023.126ms, restart: [1, 2, 3, 4, 5] }
  - { at: 35s, kill: [3, 4] }
until: 40s
`,
  });
  onTestFinished(() => folder.remove());
  const { out } = await zablab(['run', 'own.yaml'], { directory: folder.path, columns: 200 });
  expect(out).toContain('for which its steps are timed');
  expect(out).not.toContain('does not happen with');
});

it('one fault loses a write without forceSync, and the command of the precaution is green', async () => {
  const folder = folderWith({
    'own.yaml':
      'zablab: 3\nensemble: { servers: 3, forceSync: false }\nsteps: [{ at: 0s, start: all }, { at: 60s, restart: 1 }]\n',
  });
  onTestFinished(() => folder.remove());
  const typed = (line: string) => zablab(line.split(' '), { directory: folder.path });
  const { levels, checked } = JSON.parse(
    (await typed('fuzz own.yaml --find lost-write --faults powerOff --workers 1 --json')).out,
  ) as {
    levels: unknown;
    checked: [
      { failures: [{ report: { answers: { precaution: { tried: [{ search: { command: string } }] } } } }] },
    ];
  };
  const { answers } = checked[0].failures[0].report;
  expect(levels).toMatchObject([{ faults: 1 }]);
  expect(answers).toMatchObject({
    faults: { count: 1, windows: [{ step: { powerOff: expect.anything() as unknown } }] },
    healing: { heals: false },
    procedure: { foundWithout: true },
    precaution: { change: { kind: 'setting', value: 'forceSync=yes' } },
  });
  expect(
    (await typed(`${answers.precaution.tried[0].search.command.replace('zablab ', '')} --workers 1`)).code,
  ).toBe(0);
  const line = 'fuzz own.yaml --find lost-write --faults powerOff --workers 1';
  const method = /^shrunk|seeds\s+1\s+to\s+10|in\s+\d+\s+runs/gm;
  const { out } = await typed(line);
  expect(out).toMatch(/^faults +.*\nheals +no: .*^remedy +forceSync=yes: no such harm in this story/ms);
  expect(out).toMatch(/Other\s+faults\s+were\s+not\s+tried/);
  const [, further = ''] = /^try +zablab (fuzz \S+-precaution\S*\.yaml .*)/m.exec(out) ?? [];
  expect(further).toContain('--find lost-write');
  expect((await typed(`${further} --runs 2 --workers 1`.replace(/--runs \d+ /, ''))).code).toBe(0);
  expect(out.match(method)).toBeNull();
  expect((await typed(`${line} --detail`)).out.match(method)).toHaveLength(3);
});

it('an upgrade whose steps alone do the harm gets the release with which they do not', async () => {
  const folder = folderWith({
    'own.yaml': `zablab: 3
ensemble: { servers: 3, spare: [4], release: 3.5.7 }
steps: [{ at: 0s, start: all }, { at: 10s, roll: all, release: 3.5.8, members: [1, 2, 3, 4] }]
`,
  });
  onTestFinished(() => folder.remove());
  const line = 'fuzz own.yaml --find outage --workers 1 --json';
  const { checked } = JSON.parse((await zablab(line.split(' '), { directory: folder.path })).out) as {
    checked: [{ failures: [{ report: { answers: unknown } }] }];
  };
  // This outage violates no property.
  expect(JSON.stringify(checked[0].failures[0].report)).toContain('ZOOKEEPER-3829');
  expect(checked[0].failures[0].report.answers).toMatchObject({
    faults: { count: 0 },
    precaution: { tried: [{ kind: 'upgradeTo', value: '3.10.0', helpsWithoutFaults: true }] },
  });
});

it('a brief report blames a change of voters without one more search, which --detail does', async () => {
  const { zablab: version, ensemble, bugs, steps } = split(COMMIT);
  const own = { zablab: version, ensemble, bugs, steps: steps.slice(0, 3) };
  const folder = folderWith({ 'own.json': JSON.stringify(own) });
  onTestFinished(() => folder.remove());
  const blameWith = async (...flags: string[]) => {
    const words = ['fuzz', 'own.json', '--find', 'split-brain', '--workers', '1', ...flags];
    const { out } = await zablab(words, { directory: folder.path });
    return /^cause +([^]*?)\n\S/m.exec(out)?.[1]?.replaceAll(/\s+/g, ' ');
  };
  expect(await blameWith()).toContain('your steps: without them, the same faults do no such harm');
  expect(await blameWith('--detail')).toMatch(/ probably your steps; without them, no such harm found/);
}, 300_000);
