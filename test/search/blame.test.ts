/** The bug that a report names, the step that it marks, and the steps among its causes. */
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import {
  applySettings,
  playStory,
  readStory,
  resolveScenario,
  runScenario,
  type Scenario,
  shrinkStory,
  storyNamed,
  tell,
} from '../../api/index.ts';
import { causeRecords } from '../../model/bugs/causes.ts';
import { type SafetyStep, safetySteps } from '../../model/safetySteps.ts';
import { ASSERTION } from '../../scenarios/run/failure.ts';
import { budgetOfBlame, bugsBehind, confirmed } from '../../scenarios/run/knownBug.ts';
import { breaksOf } from '../../scenarios/run/symptoms.ts';
import { propertyNames } from '../../scenarios/story/words/propertyNames.ts';
import { failingBugs } from '../../tools/generate/pins/storedFailures.ts';
import { inquire } from '../../search/damage/inquiry.ts';
import { knownBugsOfHarm } from '../../search/damage/mistake.ts';
import { given } from '../support/given.ts';
import { oneIn } from '../support/amount.ts';

function inquiryOf(story: Scenario, harm?: 'split-brain' | 'lost-write') {
  const resolved = resolveScenario(story);
  return inquire(resolved, given(playStory(resolved).failure), { harm });
}

/** Without `stale-vote-for-joiner` its two leaders have different epochs, but the write is lost all the same. */
const TWO_SUSPECTS = readStory(`zablab: 3
ensemble: { servers: [2, 3, 4], observers: [4], spare: [5, 6], tickTime: 200 }
network: { latency: 1ms }
disk: { sync: 1ms }
bugs: as-released
steps:
  - { at: 0s, start: [2, 3, 4, 6] }
  - { at: 300ms, reconfig: { add: [4], through: 3, by: 2 } }
  - { at: 400ms, reconfig: { add: [6], remove: [4], through: 3, by: 3 } }
  - { at: 414ms, restart: [2, 4] }
  - { after: 2nd start by 4, cut: [2, 3] }
  - { at: 500ms, partition: [[3, 5, 6], [2, 4]] }
  - { at: 2s, write: { through: 3, path: /x, value: '1' } }
  - { at: 2s, restart: [2, 4] }
until: 2.5s`).scenario;

it.each(oneIn(2, ['split-brain', 'lost-write'] as const))(
  'names the same bug, whichever harm comes first: %s',
  (harm) => {
    const { mistake, knownBug } = inquiryOf(TWO_SUSPECTS, harm);
    expect(mistake).toMatchObject({ known: { names: ['restart-forgets-pending'] }, alone: ['lost-write'] });
    expect(knownBug?.names).toEqual(['restart-forgets-pending']);
  },
);

it('has each step among the causes', () => {
  const lines = inquiryOf(TWO_SUSPECTS).explanation.lines.map(
    (line) => `${Math.floor(line.atUs / 1_000)} ${tell(line, 'en')}`,
  );
  expect(lines).toEqual(
    expect.arrayContaining([
      '300 Client 2 asks: reconfig -add 4',
      '400 Client 3 asks: reconfig -add 6 -remove 4',
      '414 2 restarts',
      '414 4 restarts',
      '414 The link between 2 and 3 is cut',
      '500 The network is partitioned: 3, 5 and 6 | 2 and 4',
      '2000 2 restarts',
      '2000 4 restarts',
      expect.stringMatching(/Client 1 asks server 3 to set \/x = 1/),
    ]),
  );
});

it('marks the count that a wrong quorum accepts, and not what the server does next', () => {
  const commit = readStory(readFileSync('test/failures/commit-with-new-quorum.yaml', 'utf8')).scenario;
  const marked = [commit, given(storyNamed('epoch-by-old-quorum'))].map((story) =>
    tell(given(inquiryOf(story).explanation.bug).acts, 'en'),
  );
  expect(marked).toEqual([
    expect.stringMatching(/^5 counts 3's ACK/),
    expect.stringMatching(/^4 counts 2's promise/),
  ]);
});

it('violates "nothing answered is lost" if the old leader answers after the new one is established', () => {
  const { scenario } = readStory(`zablab: 3
ensemble: { servers: 3, spare: [4], reconfigEnabled: true, release: 3.9.5 }
steps:
  - { at: 0s, start: [1, 2, 3] }
  - { at: 5s, start: 4 }
  - { at: 9s, kill: 2, for: 3s }
  - { at: 10s, reconfig: { add: [4], remove: [2] } }
  - { after: configurationActivated by 3 with source commit, partition: [[1, 2], [3, 4]] }
  - { at: 11s, restart: 1 }
  - { at: 11.5s, restart: 1 }
  - { at: 15s, write: { through: 3, path: /x, value: '1' } }
until: 16s`);
  const { found } = given(
    runScenario(resolveScenario(scenario)).properties.find(({ name }) => name === 'nothing answered is lost'),
  );
  expect(found?.finding.values).toMatchObject({ server: 3, leader: 1, epoch: 2 });
});

const LATE_SYNC = readStory(`zablab: 3
ensemble: { servers: 3, tickTime: 200, release: 3.8.0 }
network: { latency: 1ms, partitions: stall }
disk: { sync: 10ms }
handOver: 5ms
steps:
  - { at: 0s, start: all }
  - { at: 300ms, write: { path: /x, value: 1, through: 3, client: 2, session: kept } }
  - { at: 500ms, cut: [ 3, 1 ], for: 1s }
  - { at: 1s, slowDisk: 3, latency: 500ms }
  - { at: 2s, write: { through: 3, path: /x, value: "1" } }
  - { at: 2s, slowDisk: 2, latency: 100ms, operations: [ sync ] }
  - { at: 2.003s, write: { path: /added2, value: 1, through: 3, client: 2, session: kept } }
  - { at: 2.06s, restart: 1 }
  - { at: 2.1s, slowDisk: 1, latency: 100ms, operations: [ sync ] }
  - { at: 2.13s, powerOff: [ 1, 3 ] }
  - { at: 3s, settle: [ 1, 3 ] }
until: 3.5s`).scenario;

it('blames no bug of the release for what a setting does without any bug', () => {
  const { mistake, procedure } = inquiryOf(applySettings(LATE_SYNC, ['forceSync=no']));
  expect([mistake, procedure?.en]).toEqual([null, expect.stringContaining('forceSync')]);
});

it('says of a commit that is not on the disks of its quorum just that', () => {
  const commits = inquiryOf(LATE_SYNC).explanation.lines.filter(({ id }) => id === 'line.committed');
  expect(commits.map((line) => tell(line, 'en').replace(/.*quorum\), /, ''))).toEqual([
    'but fewer disks have it',
    'but fewer disks have it',
  ]);
});

it('marks the first line that shows a bug which acts without a line', () => {
  const { explanation } = inquire(
    ...leaderless(`zablab: 3
ensemble: { servers: 3, release: 3.5.9 }
bugs: fixed
steps:
  - { at: 0s, start: all }
  - { at: 1s, write: { through: 1, path: /x, value: 1 } }
  - { at: 1s, fillDisk: [1, 2], for: 10ms }
until: 6s`),
  );
  expect(explanation.bug?.acts.id).toBe('line.logUnreadable');
});

it('gives a story without a leader no later end for each step that shrinking removes', () => {
  const { scenario } = readStory(`zablab: 3
ensemble: { servers: 3, release: 3.5.9 }
bugs: fixed
steps:
  - { at: 0s, start: all }
  - { at: 1s, write: { through: 1, path: /x, value: 1 } }
  - { at: 1s, fillDisk: [1, 2], for: 10ms }
  - { at: 2s, write: { through: 3, path: /y, value: 1 } }
until: 60s`);
  const { story } = given(shrinkStory(scenario, 'the ensemble has a leader'));
  expect(story.until).toBe('6.5s');
});

function leaderless(text: string) {
  const resolved = resolveScenario(readStory(text).scenario);
  return [resolved, given(playStory(resolved, { property: 'the ensemble has a leader' }).failure)] as const;
}

/** Server 1 logs 2.10 after it has voted with 2.9. Without the injected bug, that race goes the other way. */
const BYSTANDER = readStory(`zablab: 3
ensemble: { servers: 4, observers: [4], tickTime: 200, release: 3.8.0, variants: [ZOOKEEPER-4643] }
network: { partitions: stall, latency: 10ms }
disk: { sync: { bimodal: { fast: 200us..1ms, slow: 20ms..90ms, slowPercent: 5 } } }
handOver: 1us..5ms
seed: "8"
bugs: fixed
steps:
  - { at: 0s, start: all }
  - { at: 500ms, partition: [[1, 2], [3, 4]] }
  - { at: 500ms, restart: [1, 2] }
  - { at: 1s, partition: [[3, 1, 2], [4]] }
  - { at: 1s, write: { path: /a, value: "1", through: 2, count: 4 } }
  - { at: 1s, write: { path: /a, value: "1", through: 2, count: 2 } }
  - { at: 1.5s, kill: 2 }
  - { at: 2s, write: { through: 3, path: /x, value: "1" } }
until: 2.5s`).scenario;

it('blames the bug that breaks what went wrong, and not one whose fix only changes the timing', () => {
  const resolved = resolveScenario(BYSTANDER);
  const failure = given(playStory(resolved, { property: 'restart preserves acknowledged state' }).failure);
  expect(inquire(resolved, failure)).toMatchObject({
    mistake: { known: { names: ['ZOOKEEPER-4712'], fixedIn: '3.9.3' }, switchedOn: [] },
    goesAwayWithout: [],
  });
});

it('blames no bug for a step that it does not break', () => {
  const { run } = resolveScenario(given(storyNamed('ack-outlives-log')));
  const found = { variants: ['ack-outlives-log'], fixed: null };
  const played = playStory({ run: { ...run, untilUs: 0 } });
  const blamedFor = (step: SafetyStep) =>
    confirmed(found, run, { names: ['harm: lost-write'], atUs: run.untilUs, step }, budgetOfBlame(), {
      played,
    });
  expect(blamedFor('kept')).toEqual(found);
  expect(blamedFor('newest')).toBeNull();
});

it('knows each step and property that a bug declares, and each bug with a stored failure declares some', () => {
  const known: readonly string[] = [...safetySteps, ...propertyNames, ASSERTION];
  const declared = Object.values(causeRecords).flatMap(({ breaks = [] }) => breaks);
  expect(declared.filter((name) => !known.includes(name))).toEqual([]);
  expect(failingBugs.filter((bug) => breaksOf(bug).length === 0)).toEqual([]);
});

// Two servers cannot read their logs. The story ends before the outage counts as one, so it is seen only beyond the end.
const SEEN_AFTER_THE_END = resolveScenario(
  readStory(`zablab: 3
ensemble: { servers: 3, release: 3.8.0 }
steps:
  - { at: 0s, start: all }
  - { at: 1s, fillDisk: [1, 2], for: 100ms }
  - { at: 1001ms, write: { path: /x, value: 1, through: 3 } }
until: 20s
`).scenario,
).run;

it('an outage that is seen only beyond the end has its own bug', () => {
  expect(knownBugsOfHarm(SEEN_AFTER_THE_END, 'outage')).toEqual(['ZOOKEEPER-2332']);
});

it('no bug is behind an effect that the story does not have', () => {
  const effects = { names: ['harm: lost-write'], atUs: 2_000_000 };
  expect(bugsBehind(SEEN_AFTER_THE_END, effects, budgetOfBlame())).toBeNull();
});

it.each([
  [
    'commit-queue-survives',
    `ensemble: { servers: 1, tickTime: 200, maxNotificationInterval: 400, counterMax: 2, variants: [commit-queue-survives] }
network: { latency: 10ms }
handOver: 5ms
steps:
  - { at: 0s, start: 1 }
  - { at: 500ms, write: { through: 1, path: /x, value: '1' } }
  - { at: 540ms, write: { through: 1, path: /a, value: '1', client: 2 } }
until: 60s`,
  ],
  [
    'activated-before-commit',
    `ensemble: { servers: 3, spare: [4] }
network: { latency: 1ms }
steps:
  - { at: 0s, start: all }
  - { at: 0s, slowDisk: 4, latency: 100ms }
  - { at: 1s, start: 4 }
  - { after: syncDecided by 3 with learner 4, reconfig: { add: [4], through: 3 } }
until: 4s`,
  ],
])('blames %s for a rarer effect, too', (bug, text) => {
  const { mistake } = inquiryOf(
    readStory(`zablab: 3\nbugs: as-released\ndisk: { sync: 1ms }\n${text}`).scenario,
  );
  expect(mistake?.known?.names ?? mistake?.switchedOn).toEqual([bug]);
});

it('ZOOKEEPER-2959 does not let one of two groups commit', () => {
  const { scenario } = readStory(`zablab: 3
ensemble: { servers: 3, groups: [[2], [1, 3]], variants: [ZOOKEEPER-2959] }
steps:
  - { at: 0s, start: all }
  - { at: 2s, pause: 2, for: 1s }
  - { at: 2.1s, write: { through: 3, path: /x, value: '1' } }
until: 5s`);
  expect(playStory(resolveScenario(scenario)).failure).toBeNull();
});

it('blames both bugs if one loses a transaction, and the other brings it back on one server', () => {
  const { scenario } = readStory(`zablab: 3
ensemble:
  servers: [{ id: 1, zxid: '1.2' }, { id: 2, zxid: '1.1' }, { id: 3, zxid: '1.1' }]
  variants: [ZOOKEEPER-3911]
bugs: as-released
steps:
  - { at: 0s, start: all }
  - { after: leaderEstablished with epoch 2, powerOff: [2, 3] }
  - { at: 400ms, settle: [2, 3] }
  - { at: 400ms, heal: all }
  - { at: 1s, create: { path: /a, by: 1, data: '0' } }
until: 3.5s`);
  expect(inquiryOf(scenario).mistake?.switchedOn).toEqual(['ZOOKEEPER-3911', 'ZOOKEEPER-1549']);
});
