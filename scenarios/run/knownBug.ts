/** Names the known bug that makes an old release violate a property: with its fix alone, the same story holds. */
import {
  DEFAULT_RELEASE,
  fixedIn,
  fixesAfter,
  openBugs,
  type Release,
  rulesOfFixes,
} from '../../model/index.ts';
import type { ResolvedScenario } from '../story/resolve/resolved.ts';
import { playStory } from './play.ts';

export interface KnownBug {
  /**
   * Its JIRA id; where none is known, the name of the rule in docs/releases.md. Several where only their fixes together
   * help.
   */
  readonly names: readonly string[];
  /** The first modelled release with all of these fixes; null: none has them. */
  readonly fixedIn: Release | null;
}

/** Longer runs take too long to try some twenty fixes. */
const EVENTS_MAX = 300_000;

type Ensemble = ResolvedScenario['run']['ensemble'];

/**
 * @param scenario - A story that violates the property, the shorter the better.
 * @returns Null if fixes of later releases do not help.
 */
export function knownBugBehind(scenario: Pick<ResolvedScenario, 'run'>, property: string): KnownBug | null {
  const { ensemble } = scenario.run;
  const holdsWith = (change: Partial<Ensemble>, story = scenario.run): boolean => {
    const run = { ...story, ensemble: { ...ensemble, ...change } };
    const { failure, isCutShort } = playStory({ run }, { property, eventsMax: EVENTS_MAX });
    return failure === null && !isCutShort;
  };
  const release = oldestOf(scenario);
  const fixes = fixesAfter(release);
  const holdsWithFixes = (names: readonly string[]): boolean =>
    holdsWith({ rules: rulesOfFixes(names, release) });
  const sufficient = fixes.filter((name) => holdsWithFixes([name]));
  const bugs = sufficient.filter((name) => name.startsWith('ZOOKEEPER-'));
  const candidates = bugs.length > 0 ? bugs : sufficient;
  // Another delay may hide a bug by chance. Its own fix is also the one that cannot be missing.
  const isNecessary = (name: string): boolean => !holdsWithFixes(fixes.filter((other) => other !== name));
  // Where several hide it, its own fix is the one that holds with other delays, too.
  const safest = (): string | undefined => {
    const stories = withOtherDelays(scenario.run);
    const held = candidates.map(
      (one) => stories.filter((story) => holdsWith({ rules: rulesOfFixes([one], release) }, story)).length,
    );
    return candidates[held.indexOf(Math.max(...held))];
  };
  const name = candidates.length < 2 ? candidates[0] : (candidates.find(isNecessary) ?? safest());
  if (name !== undefined) return { names: [name], fixedIn: fixedIn([name], release) };
  if (fixes.length > 0 && holdsWithFixes(fixes)) {
    const needed = fixes.reduce<readonly string[]>((left, each) => {
      const fewer = left.filter((other) => other !== each);
      return holdsWithFixes(fewer) ? fewer : left;
    }, fixes);
    return { names: needed, fixedIn: fixedIn(needed, release) };
  }
  if (ensemble.bugs !== 'as-released') return null;
  const open = openBugs.find((bug) => {
    const variants = [...ensemble.variants, ...openBugs.filter((other) => other !== bug)];
    return holdsWith({ bugs: 'fixed', variants });
  });
  return open === undefined ? null : { names: [open], fixedIn: null };
}

const VARIATIONS = 24;

/** @returns The story with other seeds, and with disks that take from no time to a few milliseconds. */
const withOtherDelays = (run: ResolvedScenario['run']): readonly ResolvedScenario['run'][] =>
  Array.from({ length: VARIATIONS }, (_, index) => ({
    ...run,
    seed: index % 2 === 0 ? run.seed : `variation ${index}`,
    disk: { ...run.disk, sync: { kind: 'uniform', minUs: 0, maxUs: 200 * index } },
  }));

/** Servers may run different releases. */
function oldestOf({ run }: Pick<ResolvedScenario, 'run'>): Release {
  const own = run.ensemble.servers.flatMap(({ release }) => release ?? []);
  const all = [run.ensemble.release ?? DEFAULT_RELEASE, ...own];
  return all.toSorted((a, b) => fixesAfter(b).length - fixesAfter(a).length)[0] ?? DEFAULT_RELEASE;
}
