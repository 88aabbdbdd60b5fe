/** Incidents that operators reported, and the change that would have helped: found by running the alternatives. */
import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { measure } from '../../../../apps/diagnose/remedies/measure.ts';
import {
  type AuthoredEnsemble,
  type AuthoredStep,
  readStory,
  resolveScenario,
  runScenario,
  type Scenario,
  tell,
} from '../../../../api/index.ts';
import { say } from '../../../../api/message.ts';
import { diagnose, type Diagnosis } from '../../../../apps/diagnose/remedies/diagnose.ts';
import { findCauses, mainCause } from '../../../../apps/diagnose/remedies/findCause.ts';
import { remedyText } from '../../../../apps/diagnose/remedies/remedyText.ts';
import { wrongAddresses } from '../../../../apps/diagnose/remedies/wrongAddresses.ts';
import { stories } from '../../../../scenarios/story/builtIn/stories.ts';

const incident = (ensemble: AuthoredEnsemble, steps: readonly AuthoredStep[], until: string): Scenario => ({
  zablab: 3,
  ensemble,
  network: { partitions: 'stall' },
  steps: [{ at: '0s', start: 'all' }, ...steps],
  until,
});

/** Several tests read the diagnosis of one incident. */
const diagnoses = new Map<string, Diagnosis>();
function diagnosed(story: Scenario): Diagnosis {
  const key = JSON.stringify(story);
  const diagnosis = diagnoses.get(key) ?? (diagnose(story) as Diagnosis);
  diagnoses.set(key, diagnosis);
  return diagnosis;
}
const seconds = (us: number): number => us / 1_000_000;

/** The leader has died, and 1 needs 24 s to store a snapshot; initLimit is 20 s. */
const slowSnapshot = incident(
  {
    servers: [
      { id: 1, log: '7.1-7.10' },
      { id: 2, log: '7.1-7.20' },
      { id: 3, log: '7.1-7.20' },
    ],
    release: '3.4.5',
  },
  [
    { at: '9s', slowDisk: 1, latency: '24s', operations: ['save'] },
    { at: '10s', kill: 3 },
  ],
  '120s',
);

/** All voters were away for five minutes; the observer asks only once a minute by then. */
const lateObserver = incident(
  { servers: 4, observers: [4], release: '3.8.0' },
  [
    { at: '10s', kill: [1, 2, 3] },
    { at: '310s', start: [1, 2, 3] },
  ],
  '400s',
);

const earlyRestarts = incident(
  { servers: 3, startup: '20s' },
  [
    { at: '60s', restart: 3 },
    { at: '70s', restart: 2 },
    { at: '80s', restart: 1 },
  ],
  '150s',
);

const siteLost = (ensemble: AuthoredEnsemble): Scenario =>
  incident(ensemble, [{ at: '10s', powerOff: [1, 2, 3] }], '60s');

describe('the remedy of an outage', () => {
  it('is a longer initLimit where a snapshot takes longer than it', () => {
    const { before, remedy } = diagnosed(slowSnapshot);
    expect(remedy).toMatchObject({ kind: 'setting', key: 'initLimit', value: 10, better: 13 });
    expect(seconds(before.outageUs)).toBeGreaterThan(100);
    expect(seconds(remedy?.after.outageUs ?? 0)).toBeLessThan(30);
  });

  it('is a shorter maxNotificationInterval for an observer that comes late', () => {
    const { before, remedy } = diagnosed(lateObserver);
    expect(before.lateServers).toMatchObject([{ server: 4 }]);
    expect(remedy).toMatchObject({ key: 'maxNotificationInterval', value: 60_000 });
    expect(remedy?.after.lateServers).toEqual([]);
  });

  it('is a longer interval where a rolling restart continues before the last server serves', () => {
    const { before, remedy } = diagnosed(earlyRestarts);
    expect(seconds(before.outageUs)).toBeGreaterThan(20);
    expect(remedy).toMatchObject({ kind: 'restarts', everyUs: 10_000_000, betterUs: 22_000_000 });
    expect(seconds(remedy?.after.outageUs ?? 9)).toBeLessThan(2);
  });

  it('is a third site where one of two is lost, with groups and without', () => {
    const groups = {
      servers: 6,
      groups: [
        [1, 2, 3],
        [4, 5, 6],
      ],
    } as const;
    expect(diagnosed(siteLost(groups)).remedy).toMatchObject({ kind: 'server', server: 7, group: 3 });
    expect(diagnosed(siteLost({ servers: 6 })).remedy).toMatchObject({
      kind: 'server',
      server: 7,
      group: null,
    });
  });

  it('does not exist where most servers are down', () => {
    const { hasProblem, remedy } = diagnosed(siteLost({ servers: 4 }));
    expect({ hasProblem, remedy }).toEqual({ hasProblem: true, remedy: null });
  });

  it('is not a higher limit that the story merely ends before', () => {
    const cut = incident({ servers: 5 }, [{ at: '6s', cut: [1, 5], ways: 'one' }], '21s');
    for (const isQuick of [true, false]) {
      const diagnosis = diagnose(cut, undefined, { isQuick });
      expect(diagnosis).toMatchObject({ hasProblem: true, remedy: null });
    }
  });

  it('is not searched for in a run that is fine', () => {
    const story = stories.find(({ name }) => name === 'fresh-five') as Scenario;
    expect(diagnosed(story)).toMatchObject({ hasProblem: false, remedy: null });
  });
});

it('a long run is not diagnosed at all, and one with little room only in part', () => {
  expect(diagnose(slowSnapshot, 100)).toBeNull();
  expect(diagnose(slowSnapshot, 1_000)).toMatchObject({ isComplete: false });
});

it('the cause is the fault, never a retry', () => {
  const causeOf = (story: Scenario): string => {
    const line = mainCause(findCauses(story, diagnosed(story).before));
    return line === null ? '' : tell(line, 'en');
  };
  expect(causeOf(slowSnapshot)).toMatch(/^1's disk is slow/);
  expect(causeOf(lateObserver)).toBe('3 is killed');
});

it('each remedy has a sentence in both languages', () => {
  for (const story of [
    slowSnapshot,
    lateObserver,
    earlyRestarts,
    siteLost({ servers: 6 }),
    siteLost({ servers: 4 }),
  ]) {
    const text = remedyText(diagnosed(story), resolveScenario(story).run.ensemble);
    expect(say(text, 'en')).toMatch(/^[A-Z][^\u4e00-\u9fff]+[^.]$/u);
    expect(say(text, 'zh-CN')).toMatch(/\p{Script=Han}/u);
    expect(say(text, 'zh-CN')).not.toMatch(/undefined|NaN|[\u4e00-\u9fff][,:;()]/u);
  }
});

it('ports in zoo.cfg at which no leader listens are the cause where no server serves', () => {
  const text = readFileSync(new URL('../../../releases/quorum-ports.yaml', import.meta.url), 'utf8');
  const scenario = resolveScenario(readStory(text).scenario);
  const result = runScenario(scenario);
  expect(wrongAddresses(scenario, result, 'en')[0]).toBe(
    'ensemble.zooCfg[0]:7:1: server 2 is not at port 2889: by its own file it listens at 2888',
  );
  expect(wrongAddresses(scenario, { outages: [], endedAtUs: 1, servers: [] }, 'en')).toEqual([]);
});

it('a release that looks up names only at its start is the reason where hosts get new addresses', () => {
  const move = (server: number, atS: number): readonly AuthoredStep[] => [
    { at: `${atS}s`, kill: server },
    { at: `${atS + 1}s`, newAddress: server },
    { at: `${atS + 2}s`, start: server },
  ];
  const moved = incident(
    { servers: 3, release: '3.4.5' },
    [...move(1, 40), ...move(2, 80), ...move(3, 120)],
    '200s',
  );
  expect(diagnosed(moved).remedy).toMatchObject({ kind: 'release', release: '3.4.5', better: '3.4.9' });
});

it('a fault that no server notices is the cause, and not the lines of the election that it prolongs', () => {
  const causeOf = (...steps: readonly AuthoredStep[]): string => {
    const story = incident({ servers: 3 }, steps, '60s');
    const before = measure(story, { events: 1_000_000 });
    const line = before === null ? null : mainCause(findCauses(story, before));
    return line === null ? '' : tell(line, 'en');
  };
  expect(causeOf({ at: '10s', forget: [1, 2] }, { at: '20s', kill: 3 })).toBe(
    'A firewall forgets the connections between 1 and 2: their packets vanish',
  );
  expect(causeOf({ at: '0s', cut: [1, 3], ways: 'one' })).toBe('Messages from 1 no longer reach 3');
});

describe('the causes of an outage', () => {
  const causesOf = (story: Scenario) =>
    findCauses(story, diagnosed(story).before).map((line) => tell(line, 'en'));

  it('are the fault that took the quorum', () => {
    const story = incident({ servers: 5, observers: [4, 5] }, [{ at: '10s', kill: [1, 2] }], '60s');
    expect(causesOf(story)).toEqual(['1 is killed', '2 is killed']);
  });

  it('begin with a disk that is slow', () => {
    expect(causesOf(slowSnapshot)).toEqual([
      expect.stringMatching(/disk/),
      '3 is killed',
      expect.stringMatching(/initLimit/),
    ]);
  });
});

it('the time between restarts that is proposed is longer than a start', () => {
  const restarts = [1, 2, 3].map((restart) => ({ at: `${28 + 2 * restart}s`, restart }));
  const { remedy } = diagnosed(incident({ servers: 3, startup: '20s' }, restarts, '90s'));
  expect(remedy).toMatchObject({ kind: 'restarts', betterUs: 24_000_000, after: { withoutQuorumUs: 0 } });
});

it('without a quorum, another server is proposed before a setting that would help a little', () => {
  const split = {
    at: '5s',
    partition: [
      [1, 2],
      [3, 4],
    ],
    for: '27s',
  };
  expect(diagnosed({ ...incident({ servers: 4 }, [split], '80s'), network: {} }).remedy?.kind).toBe('server');
});
