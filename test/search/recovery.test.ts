/** How runs end that do not recover, or still owe something when their servers agree. */
import { describe, expect, it } from 'vitest';
import { resolveScenario, type Scenario } from '../../api/index.ts';
import { remarkText } from '../../api/message.ts';
import { drawCase, playDrawn } from '../../search/fuzz/fuzzCase.ts';
import { badIn, missedIn, together, verdictOf } from '../../scenarios/run/account/account.ts';
import { LEADERLESS } from '../../scenarios/run/failure.ts';
import { judgeStory } from '../../scenarios/run/judge.ts';
import { withLiveCore } from '../../search/fuzz/liveCore.ts';
import { storySubject } from '../../search/subjects/stories.ts';
import { given } from '../support/given.ts';
import { storedCase } from './storedCases.ts';

const ensemble = { servers: 3, spare: [4], tickTime: 200, maxNotificationInterval: 400 } as const;
const storyOf = (steps: Scenario['steps'], rest: Partial<Scenario> = {}): Scenario => ({
  zablab: 3,
  ensemble,
  steps: [{ at: '0s', start: [1, 2, 3, 4] }, ...steps],
  until: '4s',
  ...rest,
});

describe('a joiner that is restarted while the change that needs it is pending', () => {
  const change = { at: '1s', reconfig: { members: [3, 4], through: 3 } } as const;
  const steps: Scenario['steps'] = [
    change,
    { after: 'configurationSeen by 3 with version 1.2', kill: 4 },
    { at: '2s', start: 4 },
  ];

  it('fails the story, which says why no leader comes', () => {
    const texts = badIn(judgeStory(resolveScenario(storyOf(steps))).account).map((one) =>
      remarkText(one, 'en'),
    );
    expect(texts).toEqual([
      expect.stringMatching(/no fault is left; 4 does not start: .* the voters 3 and 4 for pending/),
    ]);
    expect(judgeStory(resolveScenario(storyOf([change, { at: '2s', restart: 4 }]))).failure).toBeNull();
  });

  it('fails a search, unless the story expects no leader', async () => {
    const failureOf = async (expectation: NonNullable<Scenario['expect']>[number]) => {
      const story = storyOf(steps, { expect: [expectation] });
      const subject = storySubject(story);
      // A run whose added faults come after the change.
      const drawn = subject.draw('1/0');
      const own = [...drawn.story.steps.slice(0, drawn.kept), ...drawn.story.steps.slice(-1)];
      return (await subject.play({ ...drawn, story: { ...drawn.story, steps: own } })).failure?.property;
    };
    expect(await failureOf({ state: { 3: 'LOOKING' } })).toBe(LEADERLESS);
    expect(await failureOf({ leader: 'none' })).toBeUndefined();
  });

  it.each(['one member refuses', 'all members refuse'])(
    'is counted by name in a search of the model, if %s',
    (name) => {
      const { played, verdict } = storedCase(name);
      expect([played.failure, verdict]).toMatchObject([null, { because: { id: 'fuzz.lostMember' } }]);
    },
  );
});

describe('a settle that leaves out a voter of the quorum', () => {
  it('is drawn with that voter, and then the servers recover', () => {
    const stored = storedCase('a voter is not settled');
    const wider = given(withLiveCore(stored));
    expect(wider.swarm.core.length).toBeGreaterThan(stored.swarm.core.length);
    expect(playDrawn({ ...stored, ...wider }, {}, {}).verdict?.kind).toBe('recoverable');
  });

  it('is in no run of the profile reconfig', () => {
    const drawn = Array.from({ length: 30 }, (_, run) => drawCase({ profile: 'reconfig' }, `1/${run}`));
    expect(drawn.map(withLiveCore).filter((wider) => wider !== null)).toEqual([]);
  });
});

it('a loop is named, and no other run of a story makes up for it', () => {
  const steps: Scenario['steps'] = [
    { at: '1s', pause: 3, for: '2s' },
    { at: '2.9s', kill: [1, 2] },
  ];
  const looping = resolveScenario(storyOf(steps, { until: '1m' }));
  const passed = judgeStory(resolveScenario(storyOf([]))).account;
  const account = together(passed, judgeStory(looping, { eventsMax: 3_000 }).account);
  expect(missedIn(account).map((one) => remarkText(one, 'en'))).toEqual([
    expect.stringMatching(/in a loop .*: 3 and 4 send one notification after another/),
  ]);
  const ofModel = judgeStory(looping, { eventsMax: 3_000, isOfModel: true }).account;
  expect([ofModel, together(passed, ofModel)].map(verdictOf)).toEqual(['noVerdict', 'passed']);
});

it('a run does not end while the end of a session is owed', () => {
  const failureOf = (variants: readonly string[], awaitsOwed?: 'itself' | 'aside') => {
    const steps: Scenario['steps'] = [
      { at: '500ms', create: { path: '/a', ephemeral: true, timeout: '2s' } },
      { at: '600ms', killClient: {} },
      { at: '600ms', restart: [1, 2, 3] },
    ];
    const story = storyOf(steps, { ensemble: { ...ensemble, variants }, until: '1m' });
    const { failure, run } = judgeStory(resolveScenario(story), {
      expected: ['a new leader restarts each session timeout', 'a new leader restarts every timeout'],
      isOver: ({ world }) => world.nowUs >= 2_000_000,
      ...(awaitsOwed && { awaitsOwed }),
    });
    return failure?.property ?? run.world.nowUs;
  };
  const bug = ['sessions-not-taken-over'];
  expect([failureOf(bug), failureOf([], 'aside')]).toEqual([2_000_000, 2_000_000]);
  expect([failureOf(bug, 'aside'), failureOf(bug, 'itself')]).toEqual(
    Array(2).fill('a silent session expires'),
  );
  expect(failureOf([], 'itself')).toBeLessThan(4_000_000);
});
