/** Where a story without `until` ends. */
import { expect, it } from 'vitest';
import { type AuthoredStep, resolveScenario, runScenario, type Scenario } from '../../api/index.ts';
import { withSteadyEnd } from '../../scenarios/run/steadyEnd.ts';

const story = (steps: readonly AuthoredStep[], more: Partial<Scenario> = {}): Scenario => ({
  zablab: 3,
  ensemble: { servers: 3 },
  steps: [{ at: '0s', start: 'all' }, ...steps],
  ...more,
});
const played = (one: Scenario) => runScenario(resolveScenario(one));
const cutOff: AuthoredStep = { at: '5s', partition: [[3], [1, 2]] };

it('a story that is steady 5 s after its last step ends there, with the digest of that `until`', () => {
  const steps: readonly AuthoredStep[] = [{ at: '5s', kill: 'leader' }];
  const result = played(story(steps));
  expect([result.endedAtUs, result.digest]).toEqual([10e6, played(story(steps, { until: '10s' })).digest]);
});

it.each([
  ['a partition', story([cutOff]), 16, 2],
  ['a long timeout', story([cutOff], { ensemble: { servers: 3, tickTime: 20_000 } }), 102, 2],
  ['a frozen leader', story([{ at: '5s', pause: 'leader' }]), 16, 2],
  ['a lost quorum', story([{ at: '5s', powerOff: [1, 2] }]), 16, null],
  [
    'a client that dies',
    story([
      { at: '1s', create: { path: '/a', ephemeral: true, timeout: '30s' } },
      { at: '2s', killClient: {} },
    ]),
    34,
    3,
  ],
])('waits for the effect of %s', (_name, one, seconds, leader) => {
  const result = played(one);
  expect([result.endedAtUs / 1e6, result.leader]).toEqual([seconds, leader]);
});

it('a step that waits for the next leader happens, and so does its effect', () => {
  const result = played(story([cutOff, { after: '2nd leaderEstablished', wait: '20s', pause: 'leader' }]));
  expect([result.verdict, result.leader === 2, result.outages.at(-1)?.cause.kind]).toEqual([
    'passed',
    false,
    'leaderPaused',
  ]);
});

it('final expectations are judged 5 s after the last step, and do not pass if the end differs', () => {
  const early = played(story([cutOff], { expect: [{ leader: 3 }] }));
  expect([early.verdict, early.expectations[0]?.atUs]).toEqual(['noVerdict', 10e6]);
  const chosen = played(story([cutOff], { expect: [{ leader: 3 }], expectAt: '9s' }));
  expect([chosen.verdict, chosen.warnings.map(({ problem }) => problem.id)]).toEqual([
    'passed',
    ['warning.judgedEarly'],
  ]);
  expect(played(story([cutOff], { expect: [{ state: { 1: 'FOLLOWING' } }] })).warnings).toEqual([]);
  const late = played(story([cutOff], { expect: [{ leader: 2 }], expectAt: '16s' }));
  expect([late.verdict, late.warnings]).toEqual(['passed', []]);
});

it('the story with its end written out is the same run', () => {
  const open = story([cutOff], { expect: [{ leader: 3 }] });
  const ended = withSteadyEnd(open);
  expect(ended).toMatchObject({ expectAt: '10s', until: '16s' });
  expect(played(ended)).toEqual(played(open));
});

it('servers that never stop changing get the time of one recovery', () => {
  const slow: AuthoredStep = { at: '1s', slowDisk: 'all', latency: '30s' };
  const result = played(story([slow, { at: '2s', kill: 'leader' }]));
  expect([result.endedAtUs, result.outages.at(-1)?.untilUs]).toEqual([377e6, null]);
});
