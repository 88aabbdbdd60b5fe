/** Finds a bug by its name or by one of its JIRA ids, as `--bug` does. */
import { DEFAULT_RELEASE, type Release } from '../release.ts';
import { type VariantName, variantNames } from './variants.ts';
import { releaseBugs, variantBugs } from './catalogue.ts';
import type { BugRecord } from './record.ts';

/** What to switch on for a bug to show. */
export interface Bug extends Pick<BugRecord<VariantName>, 'profile' | 'needs' | 'needsRelease'> {
  /** Its variant, or its JIRA id where the release alone has it. */
  readonly name: string;
  readonly release: Release;
  readonly variants: readonly VariantName[];
}

interface KnownRecord extends BugRecord<VariantName>, Pick<Bug, 'name' | 'variants'> {
  /** Empty for an invented bug. */
  readonly jiraIds: readonly string[];
}

const JIRA = 'ZOOKEEPER-';

/** The record of each bug: ids, release, fix, and what a search for it needs. */
export const bugRecords: readonly KnownRecord[] = Object.entries({ ...variantBugs, ...releaseBugs }).map(
  ([name, record]) => ({
    ...record,
    name,
    variants: variantNames.filter((variant) => variant === name),
    jiraIds: [...(name.startsWith(JIRA) ? [name] : []), ...(record.ids ?? []).map((id) => JIRA + id)],
  }),
);

const searchable = bugRecords.filter(({ variants, release }) => variants.length > 0 || release !== undefined);

/** All names that `bugNamed` knows, variants first. */
export const bugNames: readonly string[] = [
  ...new Set([...searchable.map(({ name }) => name), ...searchable.flatMap(({ jiraIds }) => jiraIds)]),
];

/** @param word - A variant, or a JIRA id with or without `ZOOKEEPER-`; capitals do not matter. @returns Null for an unknown name. */
export function bugNamed(word: string): Bug | null {
  const wanted = /^\d+$/.test(word) ? `zookeeper-${word}` : word.toLowerCase();
  const isWanted = (name: string): boolean => name.toLowerCase() === wanted;
  const record =
    searchable.find(({ name }) => isWanted(name)) ?? searchable.find(({ jiraIds }) => jiraIds.some(isWanted));
  if (record === undefined) return null;
  const { name, release = DEFAULT_RELEASE, variants, profile, needs, needsRelease } = record;
  return {
    name,
    release,
    variants,
    ...(profile === undefined ? {} : { profile }),
    ...(needs === undefined ? {} : { needs }),
    ...(needsRelease && { needsRelease }),
  };
}
