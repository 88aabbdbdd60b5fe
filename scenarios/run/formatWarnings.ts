/** A search does not report the run of a story as it is written, but it warns of what that run would. */
import type { Scenario } from '../story/authored/scenario.ts';
import { resolveScenario } from '../story/resolve/resolve.ts';
import { endsOf } from '../story/verbs/faults.ts';
import type { ScenarioWarning } from '../text/mistakes/scenarioError.ts';
import { cutShortWarnings } from './cutShort.ts';
import { playStory } from './play.ts';

/** Runs the story only if it has an older format, and two faults that last. */
export function formatWarnings(story: Scenario): readonly ScenarioWarning[] {
  const lasting = story.steps.filter((step) =>
    Object.keys(step).some((key) => key === 'settle' || key === 'clock' || endsOf(key).length > 0),
  );
  if (story.zablab >= 3 || (lasting.length < 2 && !lasting.some((step) => 'every' in step))) return [];
  const scenario = resolveScenario(story);
  const parts = { isUnchecked: true, skipsOutages: true, isIncomparable: true };
  return cutShortWarnings(scenario, playStory(scenario, { parts }).run);
}
