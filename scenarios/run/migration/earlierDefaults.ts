/**
 * The release and the bugs of a file or link that does not say them. Up to 0.6.0, the default release was 3.9.5, and a run had zablab's
 * fixes unless the user had named a release. A story file is not migrated: people write it, and it takes today's defaults.
 */
import { type BugMode, releaseMeant } from '../../../model/index.ts';
import type { Scenario } from '../../story/authored/scenario.ts';
import { bugStoryNamed } from '../../story/builtIn/bugStoryNamed.ts';
import { changed } from '../../story/parts.ts';
import { type ReleaseAndBugs, withReleaseAndBugs } from '../../story/resolve/releaseAndBugs.ts';
import { EARLIER_RELEASE, withEarlierNeighbours } from './earlierNeighbours.ts';
import { withEarlierLogs } from './earlierLogs.ts';

/** For the ensemble, for a server, or for a start. */
function namesRelease({ ensemble, steps }: Scenario): boolean {
  const { servers } = ensemble;
  return (
    ensemble.release !== undefined ||
    (Array.isArray(servers) && servers.some((server) => typeof server !== 'number' && 'release' in server)) ||
    steps.some((step) => 'release' in step && ('start' in step || 'restart' in step))
  );
}

/** @param usualBugs - Those of a story that says nothing, where its release did not decide them. A capsule had the fixes, for example. */
export function earlierReleaseAndBugs(story: Scenario, usualBugs?: BugMode): ReleaseAndBugs {
  const { ensemble } = story;
  return {
    release: ensemble.release ?? EARLIER_RELEASE,
    bugs: ensemble.bugs ?? story.bugs ?? usualBugs ?? (namesRelease(story) ? 'as-released' : 'fixed'),
  };
}

/** @param story - As it is stored, and not checked. */
export function saysReleaseAndBugs(story: unknown): boolean {
  const { bugs, ensemble } = Object(story) as Partial<Scenario>;
  return bugs !== undefined && ensemble?.release !== undefined;
}

/** What a file has beside its story. */
interface Evidence {
  /** The version that wrote it. */
  readonly zablab?: unknown;
  /** The resolved story of a capsule or a trace. In the first traces, a named release had the fixes, too. */
  readonly run?: unknown;
  readonly usualBugs?: BugMode | undefined;
}

/** @returns The story of a capsule, trace, recording or link, with the release and the bugs that it was stored with. */
export function withEarlierDefaults(story: Scenario, { zablab, run, usualBugs }: Evidence): Scenario {
  const { release } = story.ensemble;
  const { ensemble: ran } = Object(run) as { readonly ensemble?: Partial<ReleaseAndBugs> | null };
  const isEarlier =
    !saysReleaseAndBugs(story) ||
    /^0\.[1-6]\./.test(String(zablab)) ||
    (ran?.release ?? releaseMeant(release)) !== releaseMeant(release);
  if (!isEarlier) return story;
  const hadFixes = ran?.release !== undefined && ran.bugs === undefined;
  return withEarlierNeighbours(
    withReleaseAndBugs(withEarlierLogs(story), earlierReleaseAndBugs(story, hadFixes ? 'fixed' : usualBugs)),
  );
}

/** What decided the bugs of a search, besides its story. */
export interface EarlierSearch {
  /** The version that searched. */
  readonly zablab: string;
  readonly subject: 'model' | 'program' | 'story';
  /** By `--release`; for a file, also by `--bug`. */
  readonly isReleaseNamed: boolean;
  /** By `--find` or `--runs all`. */
  readonly isForHarm: boolean;
}

/** @returns The `usualBugs` of a search. From 0.3.0 on, a harm was sought in the software that the user runs. */
export function usualBugsOfSearch(search: EarlierSearch): BugMode | undefined {
  const { zablab, subject, isReleaseNamed } = search;
  const isForHarm = search.isForHarm && !/^0\.[12]\./.test(zablab);
  if (subject === 'model') return isForHarm && isReleaseNamed ? 'as-released' : 'fixed';
  return isReleaseNamed || (isForHarm && subject === 'story') ? 'as-released' : undefined;
}

/** These stories of bugs left `bugs` to the default, as did the stories that teach. The other stories of bugs said what they say today. */
const BUG_STORIES_WITHOUT_BUGS: readonly string[] = `
  ack-before-sync ack-outlives-log-by-network child-lost-in-replay config-write-fails deleted-log-stays-open deliver-at-proposal
  epoch-by-old-quorum-five full-disk-leaves-gap half-of-two leads-without-epoch log-file-replaced move-splits no-trunc
  observer-loses-write observers-count old-quorum-still-needed returned-session-writes snap-keeps-log trunc-after-snap trunc-keeps-next
  trunc-of-committed vote-ignores-zxid zookeeper-335 zookeeper-962 zookeeper-1154 zookeeper-1156 zookeeper-1192 zookeeper-1282
  zookeeper-1549 zookeeper-2099 zookeeper-2212 zookeeper-2355 zookeeper-2845 zookeeper-2959 zookeeper-3911 zookeeper-4394
  zookeeper-4646 zookeeper-4712 zookeeper-5094`
  .trim()
  .split(/\s+/);

/** Links and searches store only the name of a built-in story. @returns The story with the field `bugs` that it had up to 0.6.0. */
export function asEarlierBuiltIn(story: Scenario): Scenario {
  const { name = '' } = story;
  if (name === 'full-disk') return { ...story, bugs: 'as-released' };
  const isUnchanged = bugStoryNamed(name) !== undefined && !BUG_STORIES_WITHOUT_BUGS.includes(name);
  return isUnchanged ? story : changed(story, { bugs: undefined });
}

/** @returns Whether a search of a built-in story had these values without an option. Its expectations are about them, too. */
export function wereDefaultsOf(
  builtIn: Scenario,
  given: Partial<Record<keyof ReleaseAndBugs, string | undefined>>,
): boolean {
  const story = asEarlierBuiltIn(builtIn);
  return [earlierReleaseAndBugs(story), earlierReleaseAndBugs(story, 'as-released')].some(
    ({ release, bugs }) => (given.release ?? release) === release && (given.bugs ?? bugs) === bugs,
  );
}
