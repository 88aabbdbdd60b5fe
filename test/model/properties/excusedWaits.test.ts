/** A fault excuses a wait only while it lasts, and only if it can explain that wait. */
import { describe, expect, it } from 'vitest';
import {
  readStory,
  resolveScenario,
  runScenario,
  type Scenario,
  storyNamed,
  withInterventions,
} from '../../../api/index.ts';
import { byResult } from '../../../scenarios/run/propertyResults.ts';
import { LEADERLESS } from '../../../scenarios/run/failure.ts';
import { faultRecords, faultVerbs } from '../../../scenarios/story/verbs/faults.ts';
import { oneIn } from '../../support/amount.ts';

const ANSWERED = 'a request is answered';

/** From 2 s on, leader 3 has the follower 4, and commits nothing. Server 1 never runs, 2 is killed, and 5 is no member. */
const HUNG_LEADER = readStory(`
zablab: 3
bugs: fixed
ensemble: { servers: 3, spare: [4, 5], variants: [old-quorum-still-needed] }
network: { latency: 1ms }
disk: { sync: 1ms }
steps:
  - { at: 0s, start: [2, 3, 4] }
  - { at: 2.5s, start: 5 }
  - { at: 1s, write: { path: /a, value: 1, through: 3, client: 2, session: kept } }
  - { at: 2s, reconfig: { members: [3, 4], through: 3 } }
  - { after: appended by 2 with zxid 1.4, write: { path: /a, value: 2, through: 3, client: 2, session: kept } }
  - { after: ackSent by 2 with zxid 1.4, kill: 2 }
until: 800s
`).scenario;

const resultOf = (story: Scenario, lines: string) =>
  runScenario(resolveScenario(withInterventions(story, lines.split('; '), { isEndFixed: true })));

const violatedIn = (story: Scenario, lines: string): readonly string[] =>
  byResult(resultOf(story, lines).properties).violated.map(({ name }) => name);

/** Each fault that lasts, and the step that ends it. */
const LASTING: readonly (readonly [fault: string, end: string | null])[] = [
  ['kill 5', 'start 5'],
  ['powerOff 5', 'start 5'],
  ['pause 3', 'resume 3'],
  ['hang 3 prep', 'resume 3'],
  ['clock 3 rate 0.1', 'clock 3 rate 1'],
  ['lag 4 1000s', 'lag 4 0s'],
  ['cut 3-4', 'heal all'],
  ['partition 3|1,2,4,5', 'heal all'],
  ['flap 3-4 down 10ms up 10ms', 'heal all'],
  ['bridge 2', 'heal all'],
  ['ring all', 'heal all'],
  ['majoritiesRing all', 'heal all'],
  ['blockPort 3 election', 'heal all'],
  ['delay 3-4 2s', 'delay 3-4 normal'],
  ['slow 4 2s', 'slow 4 normal'],
  ['dropPackets 3-4 50', 'dropPackets 3-4 0'],
  ['loseName 3', 'restoreName 3'],
  ['ownAddress 3 foreign', 'ownAddress 3 good'],
  ['hold 3>4 as late', 'letGo late'],
  ['slowDisk all 5ms', 'slowDisk all normal'],
  ['slowDisk all 30s', 'slowDisk all normal'],
  ['failDisk all', 'repairDisk all'],
  ['fillDisk all', 'freeDisk all'],
  ['ignoreSyncs all', 'repairDisk all'],
  ['isolate 2', null],
];

describe('a leader that hangs is reported', () => {
  it('beside each verb of a fault that lasts', () => {
    const tried = new Set(LASTING.map(([fault]) => fault.split(' ')[0]));
    expect(faultVerbs.filter((verb) => faultRecords[verb].end !== null && !tried.has(verb))).toEqual([]);
  });

  it.each(LASTING)('after a short %s', (fault, end) => {
    const ways = [`3s ${fault} for 50ms`, ...(end ? [`3s ${fault}; 3050ms ${end}`] : [])];
    const cases = ([1, 2, 3] as const).flatMap((zablab) => ways.map((lines) => ({ zablab, lines })));
    for (const { zablab, lines } of oneIn(3, cases, fault.length % 3))
      expect(violatedIn({ ...HUNG_LEADER, zablab }, lines), `${lines} in format ${zablab}`).toContain(
        ANSWERED,
      );
  });

  it.each([
    '0s slowDisk all 5ms for 300ms',
    '3s slowDisk all 30s for 2s; 4s slowDisk 3 40s for 2s; 4s hang 4 commit for 3s',
    '3s commitLate 2',
    '3s clock all jump -1h',
    '3s forget 2-3',
    '3s newAddress 2',
    '3s hold 3>4 snap as never',
    // These never end, and explain no such wait.
    '0s slowDisk all 5ms',
    '3s slowDisk all 300ms',
    '3s delay 3-4 1ms',
    '3s dropPackets 3-4 5',
    '3s clock all rate 0.9',
    '3s lag 4 1000s',
    '3s loseName 3',
    '3s blockPort 3 election',
    '3s ignoreSyncs all',
    '3s fillDisk 1; 3s slowDisk 2 1000s; 3s dropPackets 2-3 90; 3s delay 1-3 1000s',
    '3s flap 2-3 down 20s up 20s',
    '5s hang 5 main',
    '5s flap 5-3 down 40s up 40s',
    '3s isolate 2',
    // These come late, and cost the quorum no time.
    '400s slowDisk all 5ms for 300ms; 600s delay 3-4 2ms for 1s',
    '500s pause 5 for 1s; 600s kill 5',
    '400s isolate 2 for 1s; 600s heal all',
  ])('with %s', (lines) => {
    expect(violatedIn(HUNG_LEADER, lines)).toContain(ANSWERED);
  });
});

describe('other hangs are reported', () => {
  const faults = [
    'slowDisk all 5ms',
    'slowDisk all 30s for 1ms',
    'fillDisk all for 1ms',
    'hang all commit for 1ms',
    'clock all rate 0.1 for 1ms',
    'slow all 1ms..2ms',
    'loseName all for 1ms',
    'lag all 1s for 1ms',
  ];
  const hangs = [
    ['observer-keeps-leader', 'a change ends', 3, 450],
    ['zookeeper-1699', 'a change ends', 3, 450],
    ['zookeeper-1366', 'a leader is established', 14, 120],
    ['zookeeper-1732', 'a write reaches every server', 9, 120],
  ] as const;
  it.each(hangs)('%s', (name, property, atS, untilS) => {
    const story = { ...(storyNamed(name) as Scenario), until: `${untilS}s` };
    for (const fault of oneIn(3, faults, name.length % 3))
      expect(violatedIn(story, `${atS}s ${fault}`), fault).toContain(property);
  });
});

describe('an ensemble that stays without a leader fails before any deadline', () => {
  const story = {
    ...(storyNamed('stale-vote-for-joiner') as Scenario),
    breaks: [],
    expect: [],
    until: '20s',
  };
  const faults = ['15s hold 1>2 snap as never', '15s clock all rate 0.9', '15s slowDisk 6 30s'];
  it.each(oneIn(3, faults))('with %s', (lines) => {
    expect(resultOf(story, lines).account).toContainEqual(
      expect.objectContaining({ name: LEADERLESS, outcome: 'bad' }),
    );
  });
});

describe('a sound ensemble', () => {
  const SOUND = readStory(`
zablab: 3
ensemble: { servers: 3, tickTime: 200, maxNotificationInterval: 400 }
steps:
  - { at: 0s, start: all }
  - { at: 1s, write: { path: /a, value: 1, through: 3 } }
  - { at: 3s, write: { path: /a, value: 2, through: 3 } }
until: 120s
`).scenario;
  const undecidedIn = (lines: string): readonly string[] =>
    resultOf(SOUND, lines).properties.flatMap(({ name, undecided }) => (undecided ? name : []));

  it.each([
    '2s slowDisk 3 100s; 3.5s slowDisk 3 normal',
    '2s slowDisk all 100s for 2s',
    '2s hang 3 prep',
    '2s hang 1 commit',
    '0s hold 3>2; 0s hold 2>3 as back; 0s kill 1',
    '2s forget 1-2; 2.5s kill 3',
    '2s lag 1 100s',
    '2s clock all rate 0.5; 4s kill 3',
    '2s isolate 1',
  ])('is not blamed for %s', (lines) => {
    expect(violatedIn(SOUND, lines)).toEqual([]);
  });

  it('has not kept a property that a fault still turns off at the end', () => {
    expect(undecidedIn('2s hang 3 prep')).toContain(ANSWERED);
    expect(byResult(resultOf(SOUND, '2s hang 3 prep').properties).held.map(({ name }) => name)).not.toContain(
      ANSWERED,
    );
    expect(undecidedIn('2s hang 3 prep for 5s')).toEqual([]);
  });

  it('nor one whose deadline comes after the end', () => {
    const { properties } = resultOf({ ...HUNG_LEADER, until: '700s' }, '0s slowDisk all 5ms');
    expect(properties.find(({ name }) => name === ANSWERED)?.undecided).toBe('waiting');
  });

  it('nor one that still waits for its first case', () => {
    const missed = readStory(`
zablab: 3
ensemble: { servers: 3, variants: [watch-gap] }
steps: [{ at: 0s, start: all }]
until: 30s
`).scenario;
    const { properties } = resultOf(
      missed,
      '2s create /a=1 by bob; 3s get /a watch timeout 30s through 1 by alice; 4s kill 1; 4.001s set /a=2 through 3 by carol',
    );
    expect(properties).toContainEqual(
      expect.objectContaining({ name: 'a watch fires', exercised: 0, undecided: 'waiting' }),
    );
  });
});

describe('a run has no verdict', () => {
  it.each(['400s pause 3 for 1s', '300s cut 3-4 for 2s; 600s pause 4 for 2s'])(
    'if %s moves the deadline of a hang past its end',
    (lines) => {
      const { verdict, account } = resultOf(HUNG_LEADER, lines);
      expect(verdict).toBe('noVerdict');
      expect(account).toContainEqual(expect.objectContaining({ name: 'overdue' }));
    },
  );

  it('if it ends early in a hang, and not if it ends in the middle of a write', () => {
    expect(resultOf({ ...HUNG_LEADER, until: '10s' }, '0s slowDisk all 5ms').verdict).toBe('noVerdict');
    const sound = { ...HUNG_LEADER, ensemble: { servers: 3, spare: [4, 5] }, until: '4100ms' };
    const { verdict, properties } = resultOf(
      sound,
      '3s slowDisk all 200ms; 4s write 3 /a=3 session kept client 2 optional',
    );
    expect(properties.find(({ name }) => name === ANSWERED)?.undecided).toBe('waiting');
    expect(verdict).toBe('passed');
  });

  it('if it expects a property to hold that a fault turns off', () => {
    const story = { ...HUNG_LEADER, expect: [{ holds: [ANSWERED] }] };
    expect(resultOf(story, '3s pause 3').verdict).toBe('noVerdict');
  });
});

it('a session that is opened and then left idle is no unanswered request', () => {
  const text =
    'zablab: 3\nensemble: { servers: 3 }\nsteps: [{ at: 0s, start: all }, { at: 2s, open: { through: 2 } }]\nuntil: 800s';
  expect(runScenario(resolveScenario(readStory(text).scenario)).verdict).toBe('passed');
});

it('a write that a hung follower lacks has not reached every server', () => {
  const steps =
    '[{ at: 0s, start: all }, { at: 2s, hang: 2, thread: commit }, { at: 3s, write: { through: 3, path: /a, value: x } }]';
  const { scenario } = readStory(`zablab: 3\nensemble: { servers: 3 }\nsteps: ${steps}`);
  expect(runScenario(resolveScenario(scenario)).properties).toContainEqual(
    expect.objectContaining({ name: 'a write reaches every server', undecided: 'excused' }),
  );
});
