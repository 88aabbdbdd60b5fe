/**
 * What later releases repaired in older ones. A run of an old release can be repeated with one of these fixes alone, which shows whether its bug
 * is the cause.
 *
 * Source: the JIRA ids beside the rules of `release.ts`.
 */
import { type Release, type ReleaseRules, releases, rulesOf } from '../release.ts';

type Rules = Omit<ReleaseRules, 'name'>;

interface Fix {
  /** Its JIRA id, or the name of the rule where none is known. */
  readonly name: string;
  /** Rules that a release must have for the fix to make sense there; by default, any that `rules` changes. */
  readonly of?: Partial<Rules>;
  readonly rules: Partial<Rules>;
}

const stepsOf = (release: Release): Pick<Rules, 'newLeaderSteps'> => ({
  newLeaderSteps: rulesOf(release).newLeaderSteps,
});

/** Those that lose data first: a change of time-outs may hide a bug by chance. */
const known: readonly Fix[] = [
  { name: 'ZOOKEEPER-2355', rules: { zxidSetAtDiff: false } },
  { name: 'ZOOKEEPER-3104', rules: { newLeaderBeforeSnapshot: false } },
  { name: 'ZOOKEEPER-2832', of: { diskSync: 'none' }, rules: { diskSync: 'checked' } },
  { name: 'ZOOKEEPER-2418', of: { diskSync: 'unchecked' }, rules: { diskSync: 'checked' } },
  { name: 'ZOOKEEPER-3642', rules: { halfSnapshotKept: false } },
  { name: 'ZOOKEEPER-2872', rules: { snapshotSynced: true } },
  { name: 'ZOOKEEPER-3911', of: stepsOf('3.4.14'), rules: stepsOf('3.9.3') },
  { name: 'ZOOKEEPER-3911', of: stepsOf('3.5.9'), rules: stepsOf('3.9.3') },
  { name: 'ZOOKEEPER-4785', of: stepsOf('3.8.0'), rules: stepsOf('3.8.5') },
  { name: 'ZOOKEEPER-4394', of: stepsOf('3.8.0'), rules: stepsOf('3.9.3') },
  { name: 'ZOOKEEPER-4394', of: stepsOf('3.8.5'), rules: stepsOf('3.9.3') },
  { name: 'ZOOKEEPER-4712', rules: { databaseAtEnd: 'drainedFirst' } },
  {
    name: 'ZOOKEEPER-4925',
    rules: { committedLogFilledInSync: true, gapsRefused: true, committedLogExtra: 0 },
  },
  { name: 'ZOOKEEPER-4846', rules: { findsOrphans: true } },
  { name: 'ZOOKEEPER-1551', rules: { observersMissCommits: false } },
  { name: 'ZOOKEEPER-2959', rules: { observersJoinEpoch: false, observersAckHistory: false } },
  {
    name: 'ZOOKEEPER-1732',
    of: { votesOfEpoch: false },
    rules: { votesOfEpoch: true, votesHaveVersion: true, wholeVotesCompared: false },
  },
  { name: 'ZOOKEEPER-1366', rules: { waitsByWallClock: false } },
  { name: 'ZOOKEEPER-1506', rules: { looksUpNames: 'beforeDial' } },
  { name: 'ZOOKEEPER-2164', rules: { skipsWildcards: true } },
  { name: 'ZOOKEEPER-1633', of: { handshake: 'id' }, rules: { handshake: 'readsVersion' } },
  { name: 'ZOOKEEPER-3756', rules: { dialBlocks: 'nothing' } },
  { name: 'ZOOKEEPER-3140', rules: { connectRetryMs: 100, connectWithinSyncLimit: false } },
];

const namedRules = new Set(known.flatMap(({ rules }) => Object.keys(rules)));
const newest = rulesOf('3.9.5');

const unnamed: readonly Fix[] = Object.entries<unknown>({ ...newest })
  .filter(([rule]) => rule !== 'name' && !namedRules.has(rule))
  .map(([rule, value]) => ({ name: rule, rules: { [rule]: value } as Partial<Rules> }));

const all: readonly Fix[] = [...known, ...unnamed];

const has = (release: ReleaseRules, rules: Partial<Rules>): boolean =>
  Object.entries(rules).every(
    ([rule, value]) => JSON.stringify(release[rule as keyof Rules]) === JSON.stringify(value),
  );

const isMissing = (release: ReleaseRules, { of = {}, rules }: Fix): boolean =>
  has(release, of) && !has(release, rules);

/** @returns The names of fixes that came after a release. */
export const fixesAfter = (release: Release): readonly string[] => [
  ...new Set(all.filter((fix) => isMissing(rulesOf(release), fix)).map(({ name }) => name)),
];

/** @returns The rules that some fixes change in a release. */
export function rulesOfFixes(names: readonly string[], release: Release): Partial<Rules> {
  const fixes = all.filter((fix) => names.includes(fix.name) && isMissing(rulesOf(release), fix));
  return fixes.reduce<Partial<Rules>>((rules, fix) => ({ ...rules, ...fix.rules }), {});
}

/** @returns The first modelled release after this one that has all of these fixes; null: none, so a name is unknown. */
export const fixedIn = (names: readonly string[], release: Release): Release | null =>
  releases
    .slice(releases.indexOf(release) + 1)
    .find((later) => !fixesAfter(later).some((name) => names.includes(name))) ?? null;
