/** Replays of a long run begin at a saved state, and answer as those from time 0 do. */
import { readFileSync } from 'node:fs';
import { expect, it, onTestFinished } from 'vitest';
import { playStory, readStory, resolveScenario, runScenario, type Scenario } from '../../api/index.ts';
import { judgeAlone, judgeChangesOf } from '../../scenarios/run/judge.ts';
import { budgetOfBlame, forBlame } from '../../scenarios/run/knownBug.ts';
import { withOpenBugs } from '../../scenarios/run/openBugs.ts';
import { savedUs } from '../../scenarios/run/savedStates.ts';
import type { RunDescription } from '../../scenarios/story/resolve/resolved.ts';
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
  const judge = judgeChangesOf(story, events);
  for (const gone of [-1, 1, 2, 3]) {
    const changed = { ...story, steps: story.steps.filter((_, index) => index !== gone) };
    const [resumed, whole] = [judge(changed, Infinity), judgeAlone(changed, Infinity)];
    expect(resumed.fails).toBe(whole.fails);
    expect(resumed.events < whole.events).toBe(gone !== 1);
  }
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
