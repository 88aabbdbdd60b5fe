/** Reconfiguration as stories and programs see it. `test/tools/captures/operations.test.ts` compares its rules with real servers. */
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { applySettings, readStory, resolveScenario, runScenario } from '../../../api/index.ts';
import { Host } from '../../../clients/host/host.ts';
import { doReconfig, withSpare } from '../../../apps/serve/members.ts';
import { servingStory } from '../../../clients/host/servingStory.ts';
import { Trace } from '../../../sim/index.ts';

it('a second restart loses an answered write and gives the old members a leader, as released only', () => {
  const { scenario } = readStory(
    readFileSync('scenarios/stories/openBugs/restart-forgets-pending.yaml', 'utf8'),
  );
  const brokenWith = (bugs: 'fixed' | 'as-released'): readonly string[] =>
    runScenario(resolveScenario({ ...applySettings(scenario, ['variants=']), bugs })).properties.flatMap(
      ({ name, mood, held }) => (mood === 'always' && !held ? [name] : []),
    );
  expect(brokenWith('fixed')).toEqual([]);
  expect(brokenWith('as-released')).toEqual(
    expect.arrayContaining(['nothing answered is lost', 'no leader under an older configuration']),
  );
});

const brokenIn = (text: string): readonly string[] =>
  runScenario(resolveScenario(readStory(text).scenario)).properties.flatMap(({ name, mood, held }) =>
    mood === 'always' && !held ? [name] : [],
  );

const FIXED = 'zablab: 3\nbugs: fixed\nnetwork: { latency: 1ms }\ndisk: { sync: 1ms }';

it('with the fix, a server without a dynamic file remembers a pending change after a restart', () => {
  const story = `${FIXED}
ensemble: { servers: 3, reconfigEnabled: true }
steps:
  - { at: 0s, start: all }
  - { at: 240ms, reconfig: { remove: [2], through: 3, by: 3 } }
  - { at: 270ms, kill: 1 }
  - { at: 330ms, kill: 2 }
  - { at: 400ms, settle: [1, 2] }
decisions: ['2→1 dial election #1: 900us', 'disk 1 sync #6: 2ms', '1→3 ACK #3: 2ms', 'disk 3 sync #7: 5ms',
  'disk 1 sync #7: 5ms', 'disk 1 sync #8: 3ms', 'disk 2 sync #2: 3ms', 'disk 2 sync #5: 5ms']
until: 2s`;
  expect(brokenIn(story)).toEqual([]);
});

it('with the fix, a server with a pending change does not complete the quorum of a leader that has missed that change', () => {
  const story = `${FIXED}
ensemble: { servers: 3, spare: [4, 5], tickTime: 500, standaloneEnabled: false }
steps:
  - { at: 0s, start: [1, 3, 4, 5] }
  - { at: 1s, hold: [2, 3], message: { type: followerInfo }, as: a, for: 200ms }
  - { at: 1s, hold: [3, 1], message: { type: commit, zxid: '1.2' }, as: b, for: 10s }
  - { at: 1s, hold: [2, 3], message: { type: ack }, as: c, for: 1s }
  - { at: 1s, start: 2 }
  - { at: 1.1s, reconfig: { members: [3, 4, 5], through: 3 } }
  - { at: 1.3s, partition: [[1, 2, 3], [4, 5]] }
  - { at: 1.3s, reconfig: { members: [2], through: 3 } }
  - { at: 1.4s, kill: 3 }
until: 20s`;
  expect(brokenIn(story)).toEqual([]);
});

it('a leader that is removed hands over, and the remaining voters serve', () => {
  const host = new Host(withSpare(servingStory({})));
  const leader = host.ensemble.leader?.id ?? 0;
  expect(doReconfig(`reconfig remove ${leader}`, host)).not.toContain(`server.${leader}=`);
  expect(
    host.servers
      .filter((id) => id !== leader)
      .map((id) => host.modeOf(id))
      .sort(),
  ).toEqual(['follower', 'leader']);
});

it('a change whose new voters are no quorum is refused', () => {
  const host = new Host(withSpare(servingStory({})));
  expect(() => doReconfig('reconfig members 3,4,5', host)).toThrow(/NEWCONFIGNOQUORUM/);
});

it('a promoted observer loses a committed change with all rules of the release, too', () => {
  const { scenario } = readStory(
    readFileSync('scenarios/stories/openBugs/observer-acks-without-log.yaml', 'utf8'),
  );
  const { properties } = runScenario(resolveScenario({ ...scenario, bugs: 'as-released' }));
  expect(properties.find(({ name }) => name === 'leader completeness')?.held).toBe(false);
});

it('a leader that cannot rewrite zoo.cfg while it commits keeps the pending configuration', () => {
  const loadedWith = (variants: string) => {
    const { scenario } = readStory(`
zablab: 3
bugs: fixed
ensemble: { servers: 3, tickTime: 200, variants: [${variants}] }
network: { latency: 1ms }
disk: { sync: 10ms }
steps:
  - { at: 0s, start: all }
  - { at: 1s, write: { through: 3, path: /x, value: 1, client: 2, session: kept } }
  - { at: 2s, reconfig: { observers: [1], through: 3 } }
  - { after: configurationSeen by 3 with version 1.4, write: { through: 3, path: /x, value: 2, client: 2, session: kept } }
  - { after: 2nd configurationWritten by 3 with version 1.4, failDisk: 3, operations: [write], failures: 1 }
  - { at: 2.2s, restart: 3 }
until: 2.21s`);
    const trace = new Trace();
    runScenario(resolveScenario(scenario), { trace });
    return Array.from({ length: trace.length }, (_, index) => trace.row(index)).findLast(
      (row) => row?.kind === 'configurationLoaded',
    )?.data;
  };
  expect(loadedWith('')).toMatchObject({ active: { version: 2 ** 32 }, pending: { version: 2 ** 32 + 4 } });
  expect(loadedWith('config-write-may-fail')).toMatchObject({ active: { version: 2 ** 32 }, pending: null });
});

it('proposal-replaces-config: a learner keeps the committed configuration that came with a SNAP', () => {
  const story = `zablab: 3
ensemble: { servers: 2, spare: [3, 4], standaloneEnabled: false }
network: { latency: 1ms }
disk: { sync: 10ms }
seed: "3"
steps:
  - { at: 0s, start: all }
  - { at: 300ms, restart: 3 }
  - { at: 300ms, reconfig: { add: [3], through: 2, by: 1 } }
  - { at: 1s, kill: 2 }
  - { at: 1.5s, reconfig: { add: [4], observers: [2], through: 3, by: 1 } }
  - { at: 1.52s, restart: 3 }
  - { at: 1.89s, restart: [2, 4] }
  - { at: 1.89s, partition: [[1, 2], [3, 4]] }
  - { at: 2s, partition: [[1], [2, 3, 4]] }
  - { at: 2.11s, reconfig: { add: [2], remove: [1, 3, 4], through: 3, by: 1 } }
  - { at: 2.13s, partition: [[1, 2, 4], [3]] }
until: 13s`;
  expect(brokenIn(`${story}\nbugs: fixed`)).toEqual([]);
  expect(brokenIn(story)).toContain('configurations form a chain');
});

it('proposal-replaces-config: also if the next change is pending when the learner joins', () => {
  // 1 still counts as synchronised, so the leader accepts the second change without 2.
  const story = readFileSync('scenarios/stories/openBugs/proposal-replaces-config.yaml', 'utf8').replace(
    '3.6s, letGo: two',
    '4.3s, letGo: two',
  );
  expect(brokenIn(story)).toContain('nothing answered is lost');
  expect(brokenIn(story.replace('[proposal-replaces-config]', '[]'))).toEqual([]);
});
