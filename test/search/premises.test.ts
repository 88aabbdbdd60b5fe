/** A split brain is ruled out only where the setup, the release and the added faults meet the premises of the argument. */
import { expect, it } from 'vitest';
import { readStory, resolveScenario, type Scenario, storyNamed } from '../../api/index.ts';
import { harmMonitors, harmsIn } from '../../scenarios/run/harm/monitors.ts';
import { beginRun } from '../../scenarios/run/run.ts';
import { gapsIn, rulesOutSplitBrain } from '../../search/overlap/premises.ts';
import { given } from '../support/given.ts';

const storyOf = (ensemble: string, steps = '', more = ''): Scenario =>
  readStory(`{ zablab: 3, ${more} ensemble: { ${ensemble} }, steps: [{ at: 0s, start: all }, ${steps}] }`)
    .scenario;

const FIXED = 'bugs: fixed,';
const NO_GAPS = { setup: [], epochBugs: [], lossBugs: [], uncheckedReleases: [] };

/** 1 acknowledges a write and truncates it. Leader 3 counts that ACK when its own disk is done, after 2 has begun the next epoch. */
const LATE_COMMIT = `
  { at: 1s, write: { path: /before, value: "0", through: 3, session: kept } },
  { at: 2s, slowDisk: 3, latency: 1s, operations: [sync] },
  { at: 2s, cut: [2, 3] },
  { at: 2.1s, write: { path: /x, value: "1", through: 3, session: kept } },
  { after: ackSent by 1 with zxid 1.3, wait: 1ms, restart: 1 },
  { after: truncated by 1, partition: [[3], [1, 2]] },
  { after: truncated by 1, wait: 1ms, restart: [1, 2] }`;

it.each([
  ['as it was shipped', '', true],
  ['with the fixes', FIXED, false],
])('three servers %s have a split brain only if it is not ruled out', (_name, bugs, isSplit) => {
  const story = storyOf('servers: 3, tickTime: 500', LATE_COMMIT, bugs);
  const run = beginRun(resolveScenario(story), { properties: harmMonitors });
  run.advance(4_000_000);
  expect(harmsIn(run).some(({ name }) => name === 'split-brain')).toBe(isSplit);
  expect(rulesOutSplitBrain(gapsIn(story))).toBe(!isSplit);
  expect(gapsIn(story).lossBugs[0]).toBe(isSplit ? 'ack-outlives-log' : undefined);
});

it.each([
  'zookeeper-1192',
  'zookeeper-2959',
  'promise-twice',
  'half-is-a-quorum',
  'epoch-by-old-quorum',
  'proposal-replaces-config',
  'leads-without-epoch',
])('names the bug of the story %s, also if no fault is added', (name) => {
  expect(gapsIn(given(storyNamed(name)), []).epochBugs.map((bug) => bug.toLowerCase())).toContain(name);
});

it.each([
  ['servers: 5, observers: [4, 5], release: 3.4.12', '', true],
  ['servers: 5, observers: [4, 5], release: 3.5.3', '', true],
  ['servers: 5, observers: [4, 5], release: 3.4.13', '', false],
  ['servers: 5, observers: [4, 5], release: 3.4.12, fixes: [ZOOKEEPER-2959]', '', false],
  ['servers: 3, release: 3.4.12', '', false],
  ['servers: 4, observers: [4], release: 3.4.14', '{ at: 5s, restart: 3, release: 3.4.12 }', true],
])('observers count for an epoch with %s %s: %s', (ensemble, step, areCounted) => {
  expect(gapsIn(storyOf(ensemble, step)).epochBugs.includes('ZOOKEEPER-2959')).toBe(areCounted);
});

it('names a bug of disks or of a reconfig only if a run can meet it', () => {
  const plain = storyOf('servers: 3');
  expect(gapsIn(plain).epochBugs).toEqual(['leads-without-epoch']);
  expect(gapsIn(plain, ['pause']).epochBugs).toEqual([]);
  expect(gapsIn(storyOf('servers: 3', '{ at: 1s, fillDisk: 1 }'), ['pause']).epochBugs).toEqual([
    'leads-without-epoch',
  ]);
  const changed = gapsIn(storyOf('servers: 4', '{ at: 5s, reconfig: { remove: [1] } }'), ['pause']);
  expect(changed.setup).toEqual(['reconfig']);
  expect(changed.epochBugs).toContain('restart-forgets-pending');
});

it.each([
  ['servers: 3', {}],
  ['servers: 3, forceSync: false', { setup: ['disk'] }],
  ['servers: [{ id: 1, members: [1, 2] }, 2, 3]', { setup: ['lists'] }],
  ['servers: 3, variants: [vote-ignores-zxid]', { lossBugs: ['vote-ignores-zxid'] }],
  ['servers: 3, release: 3.9.3', { lossBugs: ['ZOOKEEPER-4925'] }],
  ['servers: 3, release: 3.6.2, fixes: [all]', { lossBugs: ['ZOOKEEPER-2307'] }],
  ['servers: 3, release: ~3.11.0', { uncheckedReleases: ['3.11.0'] }],
])('with the fixes and %s, these premises fail: %j', (ensemble, gaps) => {
  expect(gapsIn(storyOf(ensemble, '', FIXED))).toEqual({ ...NO_GAPS, ...gaps });
});
