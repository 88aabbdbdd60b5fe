/** A story as a command or a link changes it. An older story is migrated with its settings, since they decide whom its faults hit. */
import type { Scenario } from '../../story/authored/scenario.ts';
import { storyNamed } from '../../story/builtIn/stories.ts';
import { applyChanges } from '../../story/intervention/applyChanges.ts';
import type { LinkAge, RunChanges } from '../../story/link/changesIn.ts';
import { changed as withFields } from '../../story/parts.ts';
import { applySettings, type Setting } from '../../story/settings.ts';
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
  { seed, settings, interventions }: RunChanges,
  { hasOldSteps }: LinkAge = {},
): Scenario {
  const words = Object.entries(settings).map(([key, value]) => `${key}=${value}`);
  if (seed !== null) words.push(`seed=${seed}`);
  if (!hasOldSteps || interventions.length === 0) return changedBy(story, words, interventions);
  // The built-in stories had an older format when such links were made. The defaults of format 1 are written out in them.
  const stored = storyNamed(story.name ?? '') === story ? { ...story, zablab: 2 as const } : asStored(story);
  return migrated(applyChanges(stored, words, interventions));
}

/** A story that serves clients goes on after its `until`, so the ends that an older format implied must go on, too. */
export function changedToServe(story: Scenario, settings: readonly Setting[]): Scenario {
  const stored = asStored(story);
  const own = settings.length === 0 ? stored : applySettings(stored, settings);
  return stored === story
    ? own
    : withFields(migrated(withFields(own, { until: undefined })), { until: own.until });
}
