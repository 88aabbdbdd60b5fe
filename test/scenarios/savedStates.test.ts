/** Replays of a long run begin at a saved state, and answer as those from time 0 do. */
import { readFileSync } from 'node:fs';
import { expect, it, onTestFinished } from 'vitest';
import { playStory, readStory, resolveScenario, runScenario, type Scenario } from '../../api/index.ts';
import { forJudging, judgeAlone, judgeChangesOf } from '../../scenarios/run/judge.ts';
import { budgetOfBlame, forBlame } from '../../scenarios/run/knownBug.ts';
import { withOpenBugs } from '../../scenarios/run/openBugs.ts';
import { savedUs } from '../../scenarios/run/savedStates.ts';
import type { RunDescription } from '../../scenarios/story/resolve/resolved.ts';
import { harmsOf } from '../../scenarios/run/harm/harmsOf.ts';
import { argumentIn } from '../../search/damage/harmArgument.ts';
import { traceToBreach } from '../../search/explain/traceToBreach.ts';
import { LEFT_OUT } from '../../sim/trace.ts';
import { withEnsemble } from '../../scenarios/story/parts.ts';
import { mistakeOf, suspectsFor } from '../../search/damage/mistake.ts';
import { LOOKOUT_MASK, setLookout } from '../../sim/lookout.ts';
import { failingBugs, pathOfFailure } from '../../tools/generate/pins/storedFailures.ts';
import { oneIn } from '../support/amount.ts';
import { given } from '../support/given.ts';

const storyOf = (steps: string, rest = ''): Scenario =>
  readStory(`zablab: 3
ensemble: { servers: 3, release: 3.9.5 }
steps:
  - { at: 0s, start: all }
  - { at: 1s, write: { through: 3, path: /bulk, value: a, count: 500, window: 1 } }
${steps}
${rest}`).scenario;

const LOSS = storyOf(
  `  - { at: 22s, write: { through: 3, path: /a, value: '1' } }
  - { at: 23s, restart: 1 }
  - { at: 25s, fillDisk: 1, for: 100ms }
  - { at: 25s, write: { through: 3, path: /b, value: '1' } }
  - { at: 28s, kill: 2 }
  - { at: 29s, write: { through: 3, path: /x, value: '1' } }
  - { at: 30s, powerOff: [1, 3] }
  - { at: 31s, start: [1, 2] }`,
  'until: 33s',
);

/** @returns How many events all runs of a piece of work have had, to the nearest 256 of each run. */
function eventsOf(work: () => unknown): number {
  let looks = 0;
  setLookout(() => ++looks < 0);
  onTestFinished(() => setLookout(() => false));
  work();
  return looks * (LOOKOUT_MASK + 1);
}

it('goes on from a saved state as the run itself does', () => {
  const { run } = resolveScenario(LOSS);
  const whole = playStory({ run });
  const resumed = playStory({ run: forBlame(run, given(whole.failure)) });
  expect(resumed.run.resumedAt).toBeGreaterThan(10_000);
  expect(resumed.failure).toEqual(whole.failure);
  expect(resumed.run.verdicts()).toEqual(whole.run.verdicts());
});

it('blames all violations of a long run with the events of a few runs', () => {
  const scenario = resolveScenario(LOSS);
  const result = runScenario(scenario);
  let names: readonly string[] = [];
  const events = eventsOf(() => {
    names = Object.values(withOpenBugs(scenario, result).knownBugs ?? {}).flatMap((bug) => bug.names);
  });
  expect(names).toContain('deleted-log-stays-open');
  expect(events).toBeLessThan(10 * result.events);
});

it('judges a story without one of its steps as a run from time 0 does', () => {
  const story = storyOf(
    '  - { at: 20s, kill: 1 }\n  - { at: 25s, kill: 2, for: 20s }',
    'until: 60s\nexpect: [{ outage: { atMost: 10s } }]',
  );
  const { events } = judgeAlone(story, Infinity);
  const judge = judgeChangesOf(forJudging(story, events));
  for (const gone of [-1, 1, 2, 3]) {
    const changed = { ...story, steps: story.steps.filter((_, index) => index !== gone) };
    const [resumed, whole] = [judge(changed, Infinity), judgeAlone(changed, Infinity)];
    expect(resumed.fails).toBe(whole.fails);
    expect(resumed.events < whole.events).toBe(gone !== 1);
  }
});

it('stops a replay without a step once it has outlasted the violation', () => {
  const story = storyOf(
    `  - { at: 12s, kill: 2 }
  - { at: 13s, write: { through: 3, path: /x, value: '1' } }
  - { at: 14s, kill: [1, 3] }
  - { at: 15s, loseDisk: 1 }
  - { at: 16s, start: [1, 2] }
  - { at: 19s, write: { through: 2, path: /q, value: a, count: 1000, window: 1 } }`,
    'until: 32s',
  );
  const { run } = resolveScenario(story);
  const violation = given(playStory({ run }).failure);
  const judge = judgeChangesOf(forBlame(run, violation), violation);
  expect(judge(story, Infinity).fails).toBe(true);
  const without = judge({ ...story, steps: story.steps.filter((step) => !('loseDisk' in step)) }, Infinity);
  expect(without).toMatchObject({ fails: false, isCutShort: false });
  expect(without.events).toBeLessThan(12_000);
});

it('plays a changed setting from time 0 once, and its other seeds from a state before the violation', () => {
  const eventsOfOtherSeed = (story: Scenario, passing: Scenario): number => {
    const { events } = judgeAlone(story, Infinity);
    const judge = judgeChangesOf(forJudging(story, events));
    expect(judge(passing, Infinity)).toEqual(judgeAlone(passing, Infinity));
    return judge({ ...passing, seed: 'a' }, Infinity).events / events;
  };
  const outage = storyOf(
    '  - { at: 25s, powerOff: all }\n  - { at: 27s, start: all }',
    'until: 30s\nexpect: [{ outage: { atMost: 1s } }]',
  );
  expect(eventsOfOtherSeed(withEnsemble(outage, { forceSync: false }), outage)).toBeLessThan(0.25);
  // What an expectation has found may lie before the last state.
  expect(eventsOfOtherSeed(outage, withEnsemble(outage, { snapCount: 100 }))).toBeGreaterThan(0.75);
});

it.each([
  ['after its routine', '1s', 600],
  ['within its routine', '27s', 1_200],
])('argues about a write %s as with the whole trace', (_, at, count) => {
  const { run } = resolveScenario(
    readStory(`zablab: 3
ensemble: { servers: 3, forceSync: false }
steps:
  - { at: 0s, start: all }
  - { at: ${at}, write: { through: 3, path: /p, value: a, count: ${count}, window: 1 } }
  - { at: 45s, write: { through: 3, path: /x, value: '1' } }
  - { at: 45.1s, powerOff: all }
  - { at: 47s, start: all }
until: 50s`).scenario,
  );
  const failure = given(playStory({ run }).failure);
  const saved = forBlame(run, failure);
  const harms = harmsOf({ run: saved });
  const argument = argumentIn(run, harms);
  expect(argument.at(-1)?.fails).toBeDefined();
  expect(argumentIn(saved, harms)).toEqual(argument);
  const [whole, short] = [traceToBreach({ run }, failure), traceToBreach({ run: saved }, failure)];
  expect(short.rows.filter((row) => row === LEFT_OUT).length).toBeGreaterThan(whole.rows.length / 5);
  expect(short.rows.length).toBe(whole.rows.length);
  expect(short.breach.map((row) => short.rows[row])).toEqual(whole.breach.map((row) => whole.rows[row]));
});

/** All but the first starts come so many ticks later, in which the servers only ping. */
function postponed(run: RunDescription): RunDescription {
  const laterUs = 800 * run.ensemble.tickTime * 1_000;
  const steps = run.steps.map((step) =>
    step.moment.kind === 'at' && step.moment.us > 0
      ? { ...step, moment: { ...step.moment, us: step.moment.us + laterUs } }
      : step,
  );
  return { ...run, steps, untilUs: run.untilUs + laterUs };
}

it('blames the same bugs for stored failures that come late', () => {
  let compared = 0;
  for (const name of oneIn(16, failingBugs)) {
    const run = postponed(resolveScenario(readStory(readFileSync(pathOfFailure(name), 'utf8')).scenario).run);
    const { failure } = playStory({ run }, { eventsMax: 40_000 });
    const saved = failure && forBlame(run, failure);
    if (failure === null || saved === null || savedUs(saved) === 0) continue;
    const blamed = (story: RunDescription) => {
      const found = suspectsFor(story, { names: [failure.property], atUs: failure.atUs }, budgetOfBlame());
      return found && mistakeOf(found, story);
    };
    expect.soft(blamed(saved), name).toEqual(blamed(run));
    compared++;
  }
  expect(compared).toBeGreaterThan(0);
});
