/** What differs from a story, however many edits have led there. An exercise counts that, and the page lists it. */
import { equalValues } from '../../sim/data/equalValues.ts';
import { unlessThrown } from '../../sim/data/thrown.ts';
import type { Scenario } from '../story/authored/scenario.ts';
import { storyNamed } from '../story/builtIn/stories.ts';
import { exerciseNamed } from '../story/exercises.ts';
import { actionsIn } from '../story/link/actionsIn.ts';
import type { LinkAge, RunChanges } from '../story/link/changesIn.ts';
import { resolveScenario } from '../story/resolve/resolve.ts';
import { ScenarioError } from '../text/mistakes/scenarioError.ts';
import { changed } from './migration/changes.ts';

/** @returns The keys of the settings, and `seed`, without which the story would be the same, such as a value that was typed back. */
export function idleSettings(story: Scenario, changes: RunChanges, age?: LinkAge): readonly string[] {
  const setUpWith = (entries: readonly (readonly [string, string])[]) =>
    unlessThrown(ScenarioError, () => {
      const settings = Object.fromEntries(entries);
      const { run } = resolveScenario(changed(story, { seed: null, settings, interventions: [] }, age));
      // A changed story loses its expectations. Only `until` says that its end was meant to be another.
      const steps = run.steps.filter(({ action }) => action.do !== 'expect');
      return { ...run, steps, untilUs: 'until' in changes.settings ? run.untilUs : 0 };
    });
  const given = entriesOf(changes);
  if (given.length === 0) return [];
  const whole = setUpWith(given);
  let needed = given;
  for (const entry of whole ? given : []) {
    const others = needed.filter((other) => other !== entry);
    if (equalValues(setUpWith(others), whole)) needed = others;
  }
  return given.filter((entry) => !needed.includes(entry)).map(([key]) => key);
}

const entriesOf = ({ settings, seed }: RunChanges): readonly (readonly [string, string])[] =>
  Object.entries({ ...settings, ...(seed !== null && { seed }) });

/** @returns The number of actions, and of the settings, the seed among them, without which the story would be another. */
export function differenceCount(exercise: string, changes: RunChanges, age?: LinkAge): number {
  const story = storyNamed(exerciseNamed(exercise, 'en')?.story ?? '');
  if (story === undefined) throw new RangeError(`there is no exercise "${exercise}"`);
  // A later end only shows more of the same run.
  const uncounted = ['until', ...idleSettings(story, changes, age)];
  const counted = entriesOf(changes).filter(([key]) => !uncounted.includes(key));
  return counted.length + actionsIn(changes.interventions).length;
}
