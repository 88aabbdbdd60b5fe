/** A story in a link, as its author wrote it, with its release and its bugs. */
import { checkPlain, STORY_VALUES_MAX } from '../shape/checkPlain.ts';
import { checkScenario } from '../shape/checkScenario.ts';
import { resolveScenario } from '../resolve/resolve.ts';
import { withReleaseAndBugs } from '../resolve/releaseAndBugs.ts';
import { asScenario, type PlainStory } from '../authored/plainStory.ts';
import type { Scenario } from '../authored/scenario.ts';
import { ScenarioError } from '../../text/mistakes/scenarioError.ts';
import { PACKED_CHARACTERS_MAX, packed, unpacked } from './packed.ts';

/**
 * A story of a dozen steps takes about 500 characters.
 *
 * @param scenario - A story that has been checked.
 * @throws ScenarioError if it is too large for a link.
 */
export function storyToLink(scenario: PlainStory): string {
  const link = packed(withReleaseAndBugs(asScenario(scenario)));
  if (link.length > PACKED_CHARACTERS_MAX)
    throw new ScenarioError([], {
      id: 'error.linkTooLong',
      params: { characters: link.length, charactersMax: PACKED_CHARACTERS_MAX },
    });
  return link;
}

/** The page does not know the file's name, so the story gets it, if it is a valid name. */
export const namedAfterFile = (scenario: Scenario, name: string): Scenario =>
  scenario.name === undefined && /^[a-z][a-z0-9-]{0,63}$/.test(name) ? { ...scenario, name } : scenario;

/**
 * @param complete - Gets the story before it is resolved, to add what an older link leaves out.
 * @throws ScenarioError if it is not such a link, or if its story has a mistake.
 */
export function storyFromLink(text: string, complete = (story: Scenario): Scenario => story): Scenario {
  const value = unpacked(text);
  if (value === undefined) throw new ScenarioError([], { id: 'error.badLink', params: {} });
  checkPlain(value, [], STORY_VALUES_MAX);
  const scenario = complete(checkScenario(value));
  resolveScenario(scenario);
  return scenario;
}
