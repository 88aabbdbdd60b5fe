/** A run of an old release can be repeated with one later fix alone, which shows whether that bug is the cause. */
import { DEFAULT_RELEASE, type Release, releases, rulesOf } from '../release.ts';
import type { Fix, Rules } from './record.ts';
import { bugRecords } from './lookup.ts';

interface NamedFix extends Omit<Fix, 'order'> {
  /** Its JIRA id, or the name of the rule where none is known. */
  readonly name: string;
}

const known: readonly NamedFix[] = bugRecords
  .flatMap(({ name, jiraIds, fix }) => (fix === undefined ? [] : [{ ...fix, name: jiraIds[0] ?? name }]))
  .toSorted((a, b) => a.order - b.order);

const unnamed: readonly NamedFix[] = Object.keys(rulesOf(DEFAULT_RELEASE))
  .filter((rule): rule is keyof Rules => rule !== 'name')
  .filter((rule) => !known.some(({ rules }) => rules.includes(rule)))
  .map((rule) => ({ name: rule, rules: [rule] }));

const missingIn = (release: Release): readonly NamedFix[] =>
  [...known, ...unnamed].filter(({ rules, from = [release], to = DEFAULT_RELEASE }) => {
    const isLike = (other: Release): boolean =>
      rules.every((rule) => String(rulesOf(release)[rule]) === String(rulesOf(other)[rule]));
    return from.some(isLike) && !isLike(to);
  });

/** @returns The names of fixes that came after a release. */
export const fixesAfter = (release: Release): readonly string[] => missingIn(release).map(({ name }) => name);

/** @returns The rules that some fixes change in a release. */
export const rulesOfFixes = (names: readonly string[], release: Release): Partial<Rules> =>
  Object.fromEntries(
    missingIn(release)
      .filter(({ name }) => names.includes(name))
      .flatMap(({ rules, to = DEFAULT_RELEASE }) => rules.map((rule) => [rule, rulesOf(to)[rule]])),
  );

/** @returns The first modelled release after this one that has all of these fixes; null: none, so a name is unknown. */
export const fixedIn = (names: readonly string[], release: Release): Release | null =>
  releases
    .slice(releases.indexOf(release) + 1)
    .find((later) => !fixesAfter(later).some((name) => names.includes(name))) ?? null;
