/** What a search adds to a story of the user leaves that story as it was meant. */
import { expect, it } from 'vitest';
import type { Scenario } from '../../../api/index.ts';
import { say } from '../../../api/message.ts';
import { answerFor } from '../../../search/added/answer.ts';
import { modelSubject, storySubject } from '../../../search/subjects/stories.ts';
import { beginRun } from '../../../scenarios/run/run.ts';
import { faultsInForce } from '../../../sim/faults/lastingFaults.ts';
import { knownUs } from '../../../search/shrink/moments.ts';
import { resolveScenario } from '../../../scenarios/story/resolve/resolve.ts';

const storyOf = (...steps: Scenario['steps']): Scenario => ({
  zablab: 3,
  ensemble: { servers: 3, tickTime: 200, clientExpiry: false },
  network: { partitions: 'stall' },
  steps: [{ at: '0s', start: 'all' }, ...steps],
  until: '3m',
});
const write = { at: '1s', write: { path: '/x', value: '1' } };

async function outcomesOf(story: Scenario, count: number) {
  const subject = storySubject(story);
  return await Promise.all(
    Array.from({ length: count }, async (_, run) => await subject.play(subject.draw(`1/${run}`))),
  );
}

it('steps that wait long after an event are played', async () => {
  const late = { after: 'clientAnswered', wait: '30s' };
  const story = storyOf(
    write,
    { ...late, kill: 'all' },
    { ...late, loseDisk: 'all' },
    { ...late, start: 'all' },
  );
  expect((await outcomesOf(story, 4)).map(({ failure }) => failure !== null)).toEqual([
    true,
    true,
    true,
    true,
  ]);
});

it('added faults overlap those of the story, and end none of them', () => {
  const own = storyOf({ at: '1s', cut: [1, 2], for: '20s' }, { at: '1s', kill: 'leader', for: '20s' });
  const subject = storySubject(own);
  const during = new Set();
  for (let number = 0; number < 40; number++) {
    const { story, kept } = subject.draw(`1/${number}`);
    const run = beginRun(resolveScenario(story), { isUnchecked: true });
    run.advance(1_000_000);
    const killed = faultsInForce(run.world).filter(({ by }) => by.untilUs === 21e6);
    run.advance(20_999_000);
    expect(run.world.isLinked(1, 2)).toBe(false);
    expect(killed.filter(({ on }) => on.kind === 'down' && run.world.isUp(on.process))).toEqual([]);
    for (const step of story.steps.slice(kept))
      if ((knownUs(step) ?? 21e6) < 21e6) for (const key of Object.keys(step)) during.add(key);
  }
  expect([...during]).toEqual(expect.arrayContaining(['partition', 'powerOff']));
});

it('a story and the default search get faults of single clients, and a profile without sessions gets none', async () => {
  const verbs = ['disconnect', 'isolate', 'loseRequest', 'loseReply'];
  const withFaults = (subject: Pick<ReturnType<typeof storySubject>, 'draw'>) =>
    Array.from({ length: 200 }, (_, run) => subject.draw(`1/${run}`)).filter(({ story }) =>
      story.steps.some((step) => verbs.some((verb) => verb in step)),
    );
  for (const subject of [storySubject(storyOf(write)), modelSubject({ profile: 'all' })]) {
    const drawn = withFaults(subject);
    const keys = drawn.flatMap(({ story }) => story.steps.flatMap((step) => Object.keys(step)));
    expect(keys).toEqual(expect.arrayContaining(verbs));
    for (const one of drawn.slice(0, 3)) expect((await subject.play(one)).failure).toBeNull();
  }
  for (const profile of ['writes', 'network'] as const)
    expect(withFaults(modelSubject({ profile }))).toEqual([]);
});

it('the servers that are left recover, whichever was the leader that the story has killed', async () => {
  const outcomes = await outcomesOf(storyOf({ at: '4s', kill: 'leader' }), 15);
  expect(new Set(outcomes.map(({ convergence }) => convergence?.kind))).toEqual(new Set(['recoverable']));
});

it('the answer names the steps around the whole fault, and counts equal faults', () => {
  const own = storyOf(write, { at: '5s', restart: 1 }, { at: '9s', restart: 2 });
  const added = [
    { at: '2s', pause: 3, for: '5s' },
    { at: '10s', restart: 3 },
    { at: '11s', restart: 3 },
  ];
  const answer = answerFor(
    { story: own },
    { ...own, steps: [...own.steps, ...added] },
    'leadership uniqueness',
  );
  expect(say(answer, 'en')).toBe(
    'Two servers get the same epoch or take writes side by side if 3 is paused between your steps 2 and 4; and 3 restarts twice after your step 4',
  );
});

it('the answer keeps the order of the faults, and names no step of a zoo.cfg', () => {
  const own = storyOf();
  const added = [
    { after: 'kill by 1', restart: 2 },
    { at: '2s', restart: 1 },
    { at: '3s', restart: 1 },
  ];
  const answer = answerFor(
    { story: own },
    { ...own, steps: [...own.steps, ...added] },
    'leadership uniqueness',
  );
  expect(say(answer, 'en')).toBe(
    'Two servers get the same epoch or take writes side by side if 1 restarts, and 2 restarts, and 1 restarts',
  );
});

it('a new ensemble with db.autocreate=false gets no crash before its servers have data', () => {
  const early = (dbAutocreate: boolean) => {
    const subject = storySubject({ ...storyOf(write), ensemble: { servers: 3, dbAutocreate } });
    return Array.from({ length: 100 }, (_, run) => subject.draw(`1/${run}`).story.steps)
      .flat()
      .some((step) => 'powerOff' in step && (!('at' in step) || /^\d{1,3}ms/.test(step.at)));
  };
  expect([early(true), early(false)]).toEqual([true, false]);
});
