/** Outages, held against real writes: none is answered during an outage, and one is at any other time. */
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { type Outage, resolveScenario, type Scenario } from '../../../api/index.ts';
import { bugStories, stories } from '../../../scenarios/story/builtIn/stories.ts';
import { outagesOf } from '../../../scenarios/run/outages/outages.ts';
import { beginRun } from '../../../scenarios/run/run.ts';
import { drawCase } from '../../../search/fuzz/fuzzCase.ts';
import { property } from '../../../sim/index.ts';
import { isFull, oneIn } from '../../support/amount.ts';

type Step = Scenario['steps'][number];

const SECOND = 1_000_000;

/** A learner whose disk fails can retry without a pause. */
const EVENTS_MAX = 30_000;

const covers = ({ fromUs, untilUs }: Outage, firstUs: number, lastUs: number): boolean =>
  fromUs < firstUs && lastUs < (untilUs ?? Number.POSITIVE_INFINITY);

/** A commit divides an outage, so its parts are added up. */
const timeIn = (outages: readonly Outage[], fromUs: number, untilUs: number): number =>
  outages.reduce(
    (sum, one) => sum + Math.max(0, Math.min(one.untilUs ?? untilUs, untilUs) - Math.max(one.fromUs, fromUs)),
    0,
  );

/** Plays a story, and requires that no write is both proposed and committed inside an outage. */
function play(story: Scenario) {
  const proposedUs = new Map<string, number>();
  const commits: (readonly [number, number])[] = [];
  const answersUs: number[] = [];
  const writes = property({
    name: 'writes',
    mood: 'sometimes',
    watches: ['proposed', 'committed', 'clientAnswered'],
    init: () => null,
    copy: () => null,
    observe(_, { kind, process, atUs, data }, states) {
      const key = `${process} ${(data as { record?: { zxid: number } }).record?.zxid}`;
      if (kind === 'proposed') proposedUs.set(key, atUs);
      else if (kind === 'committed') {
        // The leader has committed a write once its own thread can apply it.
        if (!states.hangs(process, 'commit')) commits.push([proposedUs.get(key) ?? 0, atUs]);
      } else if (JSON.stringify(data).includes('/probe')) answersUs.push(atUs);
      return null;
    },
  });
  const scenario = resolveScenario(story);
  const run = beginRun(scenario, { isUnchecked: true, isIncomparable: true, properties: [writes] });
  while (run.world.eventCount < EVENTS_MAX && run.step(scenario.run.untilUs));
  const { outages } = outagesOf(run);
  const inside = commits.filter((times) => outages.some((outage) => covers(outage, ...times)));
  expect(inside, story.name ?? String(story.seed)).toEqual([]);
  return { outages, answersUs, isWhole: run.world.eventCount < EVENTS_MAX };
}

const ensembles: readonly (readonly [count: number, Scenario['ensemble']])[] = [
  [3, { servers: 3 }],
  [5, { servers: 5 }],
  [4, { servers: 3, spare: [4] }],
  [4, { servers: 4, observers: [4] }],
  [4, { servers: 4, groups: [[1, 2, 3, 4]], weights: { 1: 3, 4: 0 } }],
  [5, { servers: 5, groups: [[1, 2, 3], [4], [5]] }],
];

/** All are in force, or over, when the probes begin. Slow disks and held messages are absent: they count only while a write waits. */
function faultsOf(ids: number[], at: string): fc.Arbitrary<readonly Step[]> {
  return fc
    .record({
      order: fc.shuffledSubarray(ids, { minLength: ids.length }),
      count: fc.constantFrom(1, 2, 2, 3),
      time: fc.constantFrom('1s', '100s', '100s'),
      port: fc.constantFrom('quorum', 'election'),
      thread: fc.constantFrom('prep', 'sync', 'commit', 'main'),
      operation: fc.constantFrom('append', 'sync', 'write'),
      after: fc.constantFrom('configurationSeen', 'ackSent', 'configurationActivated'),
    })
    .chain(({ order, count, time, port, thread, operation, after }) => {
      const [one = 1, other = 2] = order;
      const some = order.slice(0, count);
      const lasting = [
        { kill: some },
        { powerOff: some },
        { pause: some },
        { partition: [[one, other]] },
        { cut: [one, other] as const, ways: 'one' as const },
        { blockPort: some, port },
        { hang: some, thread },
        { fillDisk: some },
        { failDisk: some, operations: [operation] },
      ];
      const change: Step = { at, reconfig: { members: order.slice(-Math.max(2, count)), through: one } };
      return fc.constantFrom<readonly Step[]>(
        ...lasting.map((fault) => [{ at, ...fault, for: time }]),
        [{ at, forget: [one, other] }],
        [{ at, restart: some }],
        [change],
        [change, { after, kill: other }],
        [change, { after, hang: other, thread: 'sync' }],
      );
    });
}

const trials = fc.constantFrom(...ensembles).chain(([count, ensemble]) => {
  const ids = Array.from({ length: count }, (_, index) => index + 1);
  return fc
    .tuple(
      faultsOf(ids, '2s'),
      faultsOf(ids, '4s'),
      faultsOf(ids, '6s'),
      fc.integer({ min: 1, max: 3 }),
      fc.constantFrom(8, 20, 40),
    )
    .map(([a, b, c, kept, second]) => ({ ids, ensemble, faults: [a, b, c].slice(-kept).flat(), second }));
});

it('a write is answered exactly if there is no outage', { timeout: 600_000 }, async () => {
  const judged = { during: 0, outside: 0 };
  const numRuns = isFull ? 3_000 : 80;
  await fc.assert(
    fc.property(trials, ({ ids, ensemble, faults, second }) => {
      const steps: readonly Step[] = [{ at: '0s', start: 'all' }, ...faults];
      const story: Scenario = { zablab: 3, ensemble, steps, until: `${second + 2}s` };
      const probes = ids.map(
        (id): Step => ({
          at: `${second}s`,
          write: { path: `/probe${id}`, value: 'x', through: id, client: 1 + id },
        }),
      );
      const [plain, probed] = [play(story), play({ ...story, steps: [...steps, ...probes] })];
      if (!plain.isWhole) return;
      const [fromUs, untilUs] = [second * SECOND, (second + 2) * SECOND];
      // A probe can change what it watches: a server that meets its full disk leaves, and others elect.
      const isOut = timeIn(probed.outages, fromUs, untilUs) === untilUs - fromUs;
      if (!isOut && timeIn(plain.outages, fromUs - SECOND / 10, untilUs) > 0) return;
      // A probe can also be the event that a fault waits for, so that the outage begins before its reply.
      const isCutOff =
        timeIn(probed.outages, fromUs + SECOND / 10, untilUs) === untilUs - fromUs - SECOND / 10;
      if (!isOut && isCutOff) return;
      judged[isOut ? 'during' : 'outside']++;
      expect(probed.answersUs.length === 0).toBe(isOut);
    }),
    { numRuns },
  );
  expect(Math.min(judged.during, judged.outside)).toBeGreaterThan(numRuns / 20);
});

it('no write is proposed and committed inside an outage of a built-in story', () => {
  const reconfigures = (story: Scenario): boolean => story.steps.some((step) => 'reconfig' in step);
  const all = [...stories, ...bugStories];
  for (const story of new Set([...all.filter(reconfigures), ...oneIn(10, all)])) play(story);
});

it.each(['all', 'reconfig', 'network'] as const)(
  'nor in a fuzzed run of the profile %s',
  { timeout: 600_000 },
  (profile) => {
    for (let index = 0; index < (isFull ? 100 : 2); index++)
      play(drawCase({ profile }, `outages/${index}`).story);
  },
);

it.each([
  [{ servers: 3 }, 'all'],
  [{ servers: 3, leaderServes: false }, [1, 2]],
] as const)(
  '%j has one outage while the commit threads of %j hang, although a write waits',
  (ensemble, hang) => {
    const steps: readonly Step[] = [
      { at: '0s', start: 'all' },
      { at: '5s', hang, thread: 'commit', for: '20s' },
      { at: '15s', write: { path: '/a', value: '1' } },
    ];
    const run = beginRun(resolveScenario({ zablab: 3, ensemble, steps }));
    run.advance(30 * SECOND);
    expect(outagesOf(run).outages.slice(1)).toMatchObject([{ fromUs: 5 * SECOND, untilUs: 25 * SECOND }]);
  },
);
