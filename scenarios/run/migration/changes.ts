/** A story as a command or a link changes it. An older story is migrated with its settings, since they decide whom its faults hit. */
import { unlessThrown } from '../../../sim/data/thrown.ts';
import type { Scenario } from '../../story/authored/scenario.ts';
import { storyNamed } from '../../story/builtIn/stories.ts';
import { applyChanges } from '../../story/intervention/applyChanges.ts';
import { readIntervention } from '../../story/intervention/readIntervention.ts';
import type { LinkAge, RunChanges } from '../../story/link/changesIn.ts';
import { storyFromLink } from '../../story/link/storyLink.ts';
import { changed as withFields } from '../../story/parts.ts';
import { applySettings, type Setting } from '../../story/settings.ts';
import { ScenarioError } from '../../text/mistakes/scenarioError.ts';
import { asEarlierBuiltIn, earlierReleaseAndBugs, withEarlierDefaults } from './earlierDefaults.ts';
import { changesWithEarlierNeighbours } from './earlierNeighbours.ts';
import { asStored, migrated } from './migrate.ts';

/** @param lines - As those of `--do`. They follow format 3. */
export const changedBy = (
  story: Scenario,
  settings: readonly Setting[],
  lines: readonly string[],
): Scenario => applyChanges(settings.length === 0 ? story : asStored(story), settings, lines, migrated);

/** A story with the changes of a link, as `--set`, `--seed` and `--do` make them. */
export function changed(
  story: Scenario,
  changes: RunChanges,
  { hasOldSteps, defaultRelease }: LinkAge = {},
): Scenario {
  const isBuiltIn = storyNamed(story.name ?? '') === story;
  const defaults =
    isBuiltIn && defaultRelease !== undefined ? defaultsOfLink(story, changes, defaultRelease) : {};
  const own = { ...changes, settings: { ...defaults, ...changes.settings } };
  const { seed, settings, interventions } = defaultRelease === null ? changesWithEarlierNeighbours(own) : own;
  const words = Object.entries(settings).map(([key, value]) => `${key}=${value}`);
  if (seed !== null) words.push(`seed=${seed}`);
  if (!hasOldSteps || interventions.length === 0) return changedBy(story, words, interventions);
  // The built-in stories had an older format when such links were made. The defaults of format 1 are written out in them.
  const stored = isBuiltIn ? { ...story, zablab: 2 as const } : asStored(story);
  return migrated(applyChanges(stored, words, interventions));
}

/** In a link that does not say its bugs, a release that is named by a change was as it had been shipped. */
export function usualBugsWith({ settings, interventions }: RunChanges): 'as-released' | undefined {
  const namesRelease = (line: string): boolean =>
    'release' in (unlessThrown(ScenarioError, () => readIntervention(line)) ?? {});
  return 'release' in settings || interventions.some(namesRelease) ? 'as-released' : undefined;
}

/** @returns The settings that give a built-in story the release and the bugs that it had when the link was made. */
const defaultsOfLink = (story: Scenario, changes: RunChanges, defaultRelease: string | null) =>
  defaultRelease === null
    ? earlierReleaseAndBugs(asEarlierBuiltIn(story), usualBugsWith(changes))
    : { release: story.ensemble.release ?? defaultRelease };

/**
 * @param changes - Those of the link, which are not applied yet.
 * @returns The story of `#file=`.
 * @throws ScenarioError if it is not such a link, or if its story has a mistake.
 */
export function storyOfLink(link: string, changes: RunChanges, { defaultRelease }: LinkAge): Scenario {
  const usualBugs = defaultRelease === null ? usualBugsWith(changes) : undefined;
  return migrated(storyFromLink(link, (story) => withEarlierDefaults(story, { usualBugs })));
}

/** A story that serves clients goes on after its `until`, so the ends that an older format implied must go on, too. */
export function changedToServe(story: Scenario, settings: readonly Setting[]): Scenario {
  const stored = asStored(story);
  const own = settings.length === 0 ? stored : applySettings(stored, settings);
  return stored === story
    ? own
    : withFields(migrated(withFields(own, { until: undefined })), { until: own.until });
}
