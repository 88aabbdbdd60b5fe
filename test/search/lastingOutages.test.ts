/** A fault that is over does not excuse an ensemble without a leader, and the reason that is given is the real one. */
import { describe, expect, it } from 'vitest';
import { resolveScenario, runScenario, type Scenario } from '../../api/index.ts';
import { remarkText, say } from '../../api/message.ts';
import { badIn, missedIn } from '../../scenarios/run/account/account.ts';
import { LEADERLESS } from '../../scenarios/run/failure.ts';
import { harmsOf } from '../../scenarios/run/harm/harmsOf.ts';
import { judgeStory } from '../../scenarios/run/judge.ts';
import { answerFor } from '../../search/added/answer.ts';
import { storySubject } from '../../search/subjects/stories.ts';

const storyOf = (ensemble: object, steps: Scenario['steps'], rest: Partial<Scenario> = {}): Scenario => ({
  zablab: 3,
  ensemble: { servers: 3, tickTime: 200, ...ensemble },
  steps: [{ at: '0s', start: 'all' }, ...steps],
  until: '5s',
  ...rest,
});

const badOf = (story: Scenario): readonly string[] =>
  badIn(judgeStory(resolveScenario(story)).account).map((one) => remarkText(one, 'en'));

/** The run of a search in which nothing but the last write is added. */
async function plainRun(story: Scenario, find?: 'outage') {
  const subject = storySubject(story, find && { find });
  const drawn = subject.draw('1/0');
  const steps = [...drawn.story.steps.slice(0, drawn.kept), ...drawn.story.steps.slice(-1)];
  return await subject.play({ ...drawn, story: { ...drawn.story, steps } });
}

describe('a disk', () => {
  it('that was full and is free again is no excuse for a member that refuses to start', () => {
    const story = storyOf({ spare: [4] }, [
      { at: '0s', start: 4 },
      { at: '500ms', fillDisk: 3, for: '10ms' },
      { at: '1s', reconfig: { members: [3, 4], through: 3 } },
      { after: 'configurationSeen by 3 with version 1.2', kill: 4 },
      { at: '2s', start: 4 },
    ]);
    expect(badOf(story)).toEqual([expect.stringContaining('4 does not start')]);
  });

  it('that has stopped its server is a fault that is left', () => {
    const full = { at: '1s', fillDisk: [1, 2], for: '2s' } as const;
    expect(badOf(storyOf({}, [full, { at: '2s', write: { path: '/x', value: '1' } }]))).toEqual([]);
  });

  const lost = (servers: readonly number[], started: readonly number[], rest: Partial<Scenario> = {}) =>
    storyOf(
      { dbAutocreate: false },
      [
        { at: '1s', kill: 'all' },
        { at: '2s', loseDisk: servers },
        { at: '3s', start: started },
      ],
      rest,
    );

  it('that is empty and not trusted is named, if the others are not a quorum', () => {
    expect(badOf(lost([1, 3], [1, 2, 3]))).toEqual([
      expect.stringContaining('the empty databases of 1 and 3 are not trusted'),
    ]);
    expect(badOf(lost([1], [1, 2, 3]))).toEqual([]);
    // The dead server would make up for it.
    expect(badOf(lost([1], [1, 2]))).toEqual([]);
  });

  it('is the reason of a run that did not recover, and leaves a search for an outage without a verdict', async () => {
    const story = lost([1, 3], [1, 2, 3], { expect: [{ leader: 'none' }] });
    const { convergence, account } = await plainRun(story, 'outage');
    expect(convergence).toMatchObject({ because: { id: 'fuzz.untrusted', params: { servers: [1, 3] } } });
    expect(missedIn(account).map(({ name }) => name)).toEqual(['recovery']);
  });
});

it('a new address fails a release that never looks it up, and no other', () => {
  const movedIn = (release: string) =>
    storyOf({ release }, [
      { at: '1s', kill: [1, 3] },
      { at: '2s', newAddress: 3 },
      { at: '3s', start: 3 },
    ]);
  expect(badOf(movedIn('3.4.5'))).toEqual([expect.stringMatching(/beyond the end.*; 3 has a new address$/)]);
  expect(badOf(movedIn('3.9.5'))).toEqual([]);
});

it('an outage names the servers that the last fault of an instant leaves, and is one failure', () => {
  const story = storyOf(
    { variants: ['no-step-down', 'never-change-vote'], maxNotificationInterval: 400 },
    [
      { at: '1s', restart: [1, 3] },
      { at: '1s', partition: [[1, 3], [2]] },
    ],
    { until: '40s' },
  );
  const resolved = resolveScenario(story);
  expect(harmsOf(resolved)).toMatchObject([{ name: 'outage', servers: [1, 3], sinceUs: 1_000_000 }]);
  const names = badIn(runScenario(resolved).account).map(({ name }) => name);
  expect(names).toContain('a leader is established');
  expect(names).not.toContain(LEADERLESS);
});

describe('a story that fails as it is written', () => {
  const write = { at: '1s', write: { path: '/x', value: '1' } } as const;
  const story = storyOf({ variants: ['ack-before-sync'] }, [write]);

  it('has not missed the steps that happen in it', async () => {
    const { account } = await plainRun(story);
    expect(account).toContainEqual(expect.objectContaining({ kind: 'step', name: '2', outcome: 'seen' }));
  });

  it('does not blame what was added', () => {
    const [violated] = badIn(judgeStory(resolveScenario(story)).account);
    const longer = { ...story, steps: [...story.steps, { ...write, at: '2s' }] } as const;
    expect(say(answerFor({ story }, longer, violated?.name ?? ''), 'en')).toContain('in the story as it is');
  });
});
