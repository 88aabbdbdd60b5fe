/**
 * What is declared of a bug, real or invented.
 *
 * Source: the JIRA ids beside the rules of `releaseRules.ts`.
 */
import type { Release, ReleaseRules } from '../release.ts';

export type Rules = Omit<ReleaseRules, 'name'>;

/** How a later release fixed a bug. */
export interface Fix {
  /** Fixes are tried and applied in this order. Those for lost data come first: another timeout may hide a bug by chance. */
  readonly order: number;
  /** Its bug makes servers wait. That can set the stage for a loss of data, but another bug is then the cause. */
  readonly onlyDelays?: true;
  /** The rules that it changes. */
  readonly rules: readonly (keyof Rules)[];
  /** It applies only where these rules are as in one of these releases; by default, everywhere. */
  readonly from?: readonly Release[];
  /** The release that has the new values; by default, the newest. */
  readonly to?: Release;
}

/** What runs and searches need of a bug. */
export interface BugRecord<Name extends string> {
  /** JIRA numbers besides the one in its name. A record with such a name takes precedence. Of an open bug without any, reports say that zablab found it. */
  readonly ids?: readonly number[];
  /** The release in which `--bug` searches for it. A variant without one uses the default release. */
  readonly release?: Release;
  /** The newest release has it. The model fixes it, except with `bugs: as-released`. */
  readonly isOpen?: true;
  readonly fix?: Fix;
  /** Of a bug without `fix`: the rules whose values depend on it. */
  readonly decides?: readonly (keyof Rules)[];
  /** The variant has no effect in the default release. */
  readonly needsRelease?: true;
  /** The bug whose fix also fixed this one. */
  readonly fixedWith?: string;
  /** Another bug, without which it cannot occur. */
  readonly needs?: Name;
  /** It cannot occur in an ensemble without observers. */
  readonly needsObservers?: true;
  /** With `--search`: the profile that draws the requests or faults that it needs; by default, `writes`. */
  readonly profile?: 'sessions' | 'disk' | 'reconfig';
  /** It has no variant, and is part of the score. */
  readonly isScored?: true;
  /** It violates no property, but this situation never occurs with it. */
  readonly never?: string;
}

/**
 * The releases of ZooKeeper that have a bug, whether they are modelled or not. A list names the first release of each line
 * (3.5 of 3.5.10) that has a change, oldest first. Lines after the last one have the change, too.
 *
 * Source: the commits and tags of Apache's repository, up to `LAST_CHECKED`.
 */
export interface History {
  /** Equal to `fixed` if the bug came and went between two releases. */
  readonly introduced?: readonly string[];
  /** Where the history does not show when it was introduced: the oldest release that is known to have it. */
  readonly seenIn?: string;
  readonly fixed?: readonly string[];
  /** Of an open bug: releases in which one form of it no longer occurs. */
  readonly partlyFixed?: readonly string[];
  /** The fix never reached this release and later ones. */
  readonly unfixedFrom?: string;
}

export interface DescribedBug extends BugRecord<string> {
  /** The mistake, for a reader who does not know the code. It names no release: `history` does. */
  readonly sentence: string;
  /**
   * The steps of the safety argument that it makes false, and the properties that it violates. No report blames it for anything else.
   * One that has none is blamed for nothing.
   */
  readonly breaks?: readonly string[];
  /** A bug of ZooKeeper has one, or is open. The others are invented. */
  readonly history?: History;
}

/** A bug that a story can switch on. It has `breaks`, `never` or `harmless`. */
export interface VariantRecord extends DescribedBug {
  /** A few words for people; the name is what files and commands use. */
  readonly title: string;
  /** Why it violates no property. */
  readonly harmless?: string;
}
