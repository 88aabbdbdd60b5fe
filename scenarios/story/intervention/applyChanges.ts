/** All changes to a story for one run: settings first, then interventions. */
import { asScenario, type PlainStory } from '../authored/plainStory.ts';
import type { Scenario } from '../authored/scenario.ts';
import { applySettings, type Setting } from '../settings.ts';
import { isPlainStory, withoutOwnStarts } from './firstStarts.ts';
import { withInterventions } from './withInterventions.ts';

/**
 * @param scenario - A story that has been checked.
 * @param prepare - Gets the story with its settings, before the interventions are added.
 * @returns The story of that run. An `until` given as a setting stays as it is.
 * @throws ScenarioError about the option that caused it.
 */
export function applyChanges(
  scenario: PlainStory,
  settings: readonly Setting[],
  interventions: readonly string[],
  prepare = (story: Scenario): Scenario => story,
): Scenario {
  const set = prepare(settings.length === 0 ? asScenario(scenario) : applySettings(scenario, settings));
  const changed = isPlainStory(scenario) ? withoutOwnStarts(set, interventions) : set;
  return withInterventions(changed, interventions, { isEndFixed: settings.some(isEnd) });
}

const isEnd = (setting: Setting): boolean =>
  typeof setting === 'string' ? /^\s*until\s*=/.test(setting) : setting.key === 'until';
