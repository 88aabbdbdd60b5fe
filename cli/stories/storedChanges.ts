/** A story that continues a saved search, or is compared with an older trace, runs as it did when that file was written. */
import { asEarlierBuiltIn, earlierReleaseAndBugs } from '../../scenarios/run/migration/earlierDefaults.ts';
import { type ReleaseAndBugs, unsaidIn } from '../../scenarios/story/resolve/releaseAndBugs.ts';
import type { Changes } from '../files/changes.ts';
import { withChanges } from './prepareRun.ts';
import type { FoundStory } from './storySource.ts';

/**
 * @param stored - Null: the file does not say them, so the earlier defaults hold.
 * @returns The changes, with the release and the bugs of the file where they and the story say nothing.
 */
export function storedChanges(found: FoundStory, changes: Changes, stored: ReleaseAndBugs | null): Changes {
  const scenario = found.kind === 'builtIn' ? asEarlierBuiltIn(found.scenario) : found.scenario;
  const written = withChanges({ ...found, scenario }, changes).scenario;
  return { ...changes, ...unsaidIn(written, stored ?? earlierReleaseAndBugs(written)) };
}
