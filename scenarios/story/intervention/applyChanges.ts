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
  // A copy of the plain story in a trace, recording or link names its release, and keeps its bugs.
  const isBuiltIn = isPlainStory(scenario) && scenario.ensemble.release === undefined;
  const isMadeUp = isBuiltIn && (interventions.length > 0 || names(settings, 'servers'));
  const given = isMadeUp ? asShipped(scenario) : scenario;
  const set = prepare(settings.length === 0 ? asScenario(given) : applySettings(given, settings));
  const changed = isPlainStory(scenario) ? withoutOwnStarts(set, interventions) : set;
  return withInterventions(changed, interventions, { isEndFixed: names(settings, 'until') });
}

const names = (settings: readonly Setting[], key: string): boolean =>
  settings.some(
    (setting) => (typeof setting === 'string' ? setting.split('=')[0]?.trim() : setting.key) === key,
  );

/** The plain story asks for the fixes because it teaches. With servers or steps of the user, it is a question about ZooKeeper. */
const asShipped = ({ bugs: _bugs, ...story }: PlainStory): PlainStory => story;
