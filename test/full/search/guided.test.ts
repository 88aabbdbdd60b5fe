/** The search with feedback: its branches are plain stories, and its runs do not depend on the thread that plays them. */
import { expect, it } from 'vitest';
import { playStory, resolveScenario, type Scenario } from '../../../api/index.ts';
import { frameOf } from '../../../search/added/frame.ts';
import { GuidedSearch, type Space } from '../../../search/guided/guidedSearch.ts';
import { modelSpace } from '../../../search/guided/modelSpace.ts';
import { spanFrom } from '../../../search/guided/spans.ts';
import { storySpace } from '../../../search/guided/storySpace.ts';
import { profileSubject } from '../../../search/defaultSubject.ts';
import { storySubject } from '../../../search/subjects/stories.ts';
import { micros } from '../../../scenarios/story/syntax/latencyText.ts';
import type { Outcome, Subject } from '../../../search/subject.ts';
import { harmsIn } from '../../../scenarios/run/harm/monitors.ts';
import { RandomChoices } from '../../../scenarios/run/randomChoices.ts';
import { anyFaults } from '../../../search/guided/anyFaults.ts';
import { decisionIn } from '../../../search/guided/decisions.ts';
import { verbOf } from '../../../scenarios/story/parts.ts';
import { faultRecords, faultVerbs } from '../../../scenarios/story/verbs/faults.ts';
import { Branch, startOf } from '../../../search/guided/branch.ts';

const noPrograms = () => Promise.reject(new Error('no run here is a program'));

const procedure: Scenario = {
  zablab: 3,
  ensemble: { servers: 3, tickTime: 100 },
  steps: [
    { at: '0s', start: 'all' },
    { at: '500ms', create: { path: '/x', by: 'alice' } },
    { at: '1s', kill: 'leader', for: '1s' },
    { after: '2nd leaderEstablished', write: { path: '/y', value: 1 } },
  ],
};

it.each<[string, () => Space]>([
  ['the model', () => modelSpace({ bugs: 'as-released' })],
  [
    'a story with a named client, a lasting fault and a step after an event',
    () => storySpace(frameOf(procedure), false),
  ],
])('a branch of %s has the events of its story', (_name, spaceOf) => {
  const search = new GuidedSearch(spaceOf(), 'replays', []);
  const branches = Array.from({ length: 60 }, () => search.next().branch).slice(-8);
  expect(Math.max(...branches.map(({ depth }) => depth))).toBeGreaterThan(4);
  for (const branch of branches.filter(({ isOver }) => !isOver)) {
    const story = branch.story();
    branch.playUntil(micros(story.until ?? '0s'), Number.POSITIVE_INFINITY);
    const { world } = playStory(resolveScenario(story)).run;
    expect([world.eventCount, world.rowCount]).toEqual([
      branch.run.world.eventCount,
      branch.run.world.rowCount,
    ]);
  }
});

it('a guided run is the same alone, after the runs before it, and after later ones', async () => {
  const { from } = spanFrom(0, undefined);
  const digestsOf = async (...runs: number[]) => {
    const subject = profileSubject({ profile: 'all' }, noPrograms);
    const digests = [];
    for (const run of runs) digests.push((await subject.play(subject.draw(`order/${from + run}`))).digest);
    return digests;
  };
  const [first, second, third] = await digestsOf(0, 1, 2);
  expect(new Set([first, second, third]).size).toBe(3);
  expect(await digestsOf(2, 1, 2)).toEqual([third, second, third]);
});

it("an interrupted request adds no change of members to a user's story, and no fault without an end", () => {
  const space = storySpace(
    frameOf({ ...procedure, ensemble: { servers: 3, tickTime: 100, reconfigEnabled: true } }),
    false,
  );
  const choices = new RandomChoices('1', 'interrupt');
  const opened = new Branch(space.begin('1', choices), { noteworthy: () => null, isEnd: () => false });
  space.open(opened, choices);
  const added = Array.from({ length: 16 }, () => {
    const branch = new Branch(opened.point(), {
      noteworthy: ([seen]) => seen?.process ?? null,
      isEnd: () => false,
    });
    space.interrupt(branch, choices);
    return branch.story().steps.slice(procedure.steps.length);
  }).flat();
  const verbsOf = (steps: typeof added) => new Set(steps.map(verbOf));
  expect(verbsOf(added).size).toBeGreaterThan(3);
  const momentary = ['write', 'restart', ...faultVerbs.filter((verb) => faultRecords[verb].end === null)];
  const endless = [...verbsOf(added.filter((step) => !('for' in step)))];
  expect(endless).toContain('write');
  expect(endless.filter((verb) => !momentary.includes(verb))).toEqual([]);
});

it('decisions are the same side of a rule if they differ only in ids, numbers and paths', () => {
  const { run, root } = startOf(procedure, { clients: 0, watchesHarms: false });
  run.advance(400_000);
  const of = (process: number, data: object) =>
    decisionIn(
      { kind: 'notificationIgnored', process, row: 1, atUs: 1, data },
      root.cast.servers,
      run.world.states(),
    );
  const one = of(1, { from: 2, reason: 'lowerRound', round: 1, path: '/a' });
  expect(one?.servers).toEqual([1, 2]);
  expect(of(3, { from: 1, reason: 'lowerRound', round: 7, path: '/b' })?.side).toBe(one?.side);
  expect(of(1, { from: 2, reason: 'notAVoter', round: 1, path: '/a' })?.side).not.toBe(one?.side);
});

it('only the default profile and the stories of users have guided runs', () => {
  const { from, to } = spanFrom(0, undefined);
  const guidedIn = (subject: Subject) =>
    [from - 1, from, to - 1, to].map((run) => subject.draw(`1/${run}`).guided !== undefined);
  expect(guidedIn(profileSubject({ profile: 'all' }, noPrograms))).toEqual([false, true, true, false]);
  expect(guidedIn(storySubject(procedure))).toEqual([false, true, true, false]);
  expect(guidedIn(profileSubject({ profile: 'reconfig' }, noPrograms))).not.toContain(true);
});

it('a guided run that fails has a story that fails in the same event, and passes without the bug', async () => {
  const subject = profileSubject(
    { profile: 'all', bugs: 'fixed', variants: ['two-changes-at-once'] },
    noPrograms,
  );
  let outcome: Outcome | undefined;
  for (
    let run = spanFrom(0).from;
    !outcome?.failure && run < 2_000;
    run = Math.max(run + 1, spanFrom(run + 1).from)
  )
    outcome = await subject.play(subject.draw(`1/${run}`));
  const story = outcome?.failed?.story as Scenario;
  expect(playStory(resolveScenario(story)).failure).toEqual(outcome?.failure);
  const fixed = { ...story, ensemble: { ...story.ensemble, variants: [] } };
  expect(playStory(resolveScenario(fixed)).failure).toBeNull();
});

it('two sides that each have a quorum are cut apart, and both get a leader and a write', () => {
  const story: Scenario = {
    zablab: 3,
    ensemble: { servers: [...[1, 2, 3].map((id) => ({ id, members: [1, 2, 3] })), 4, 5], tickTime: 200 },
    steps: [
      { at: '0s', start: [1, 2, 3] },
      { at: '1s', restart: 3, members: [1, 2, 3, 4, 5] },
    ],
  };
  const exposed = (steps: number) => {
    const start = startOf(
      { ...story, steps: story.steps.slice(0, steps) },
      { clients: 2, watchesHarms: true },
    );
    const branch = new Branch(start, { noteworthy: () => null, isEnd: () => false });
    branch.playUntil(2_000_000, Number.POSITIVE_INFINITY);
    anyFaults.expose('split-brain', branch, new RandomChoices('2', 'sides'));
    return harmsIn(branch.run).map(({ name }) => name);
  };
  expect(exposed(2)).toContain('split-brain');
  expect(exposed(1)).toEqual([]);
});
