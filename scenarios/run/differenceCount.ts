/** How many changes the solution of an exercise has: what differs from its story, however many edits have led there. */
import { equalValues } from '../../sim/data/equalValues.ts';
import { unlessThrown } from '../../sim/data/thrown.ts';
import { storyNamed } from '../story/builtIn/stories.ts';
import { exerciseNamed } from '../story/exercises.ts';
import { actionsIn } from '../story/link/actionsIn.ts';
import type { LinkAge, RunChanges } from '../story/link/changesIn.ts';
import { resolveScenario } from '../story/resolve/resolve.ts';
import { ScenarioError } from '../text/mistakes/scenarioError.ts';
import { changed } from './migration/changes.ts';

/** @returns The number of actions, and of the settings, the seed among them, without which the story would be another. */
export function differenceCount(exercise: string, changes: RunChanges, age?: LinkAge): number {
  const story = storyNamed(exerciseNamed(exercise, 'en')?.story ?? '');
  if (story === undefined) throw new RangeError(`there is no exercise "${exercise}"`);
  const { until, ...settings } = changes.settings;
  const setUpWith = (entries: readonly (readonly [string, string])[]) =>
    unlessThrown(ScenarioError, () => {
      const all = { ...Object.fromEntries(entries), ...(until !== undefined && { until }) };
      const { run } = resolveScenario(changed(story, { seed: null, settings: all, interventions: [] }, age));
      // A changed story loses its expectations, and a later end only shows more of the same run.
      return { ...run, steps: run.steps.filter(({ action }) => action.do !== 'expect'), untilUs: 0 };
    });
  const given = Object.entries({ ...settings, ...(changes.seed !== null && { seed: changes.seed }) });
  const solution = setUpWith(given);
  let needed = given;
  for (const entry of solution ? given : []) {
    const others = needed.filter((other) => other !== entry);
    if (equalValues(setUpWith(others), solution)) needed = others;
  }
  return needed.length + actionsIn(changes.interventions).length;
}
