/** A run of an old release can be repeated with one later fix alone, which shows whether that bug is the cause. */
import { DEFAULT_RELEASE, type Release, releases } from '../release.ts';
import { hasBug, hasFix, originOf } from './affected.ts';
import { isEarlier } from '../releaseOrder.ts';
import type { Fix, Rules } from './record.ts';
import { bugRecords } from './lookup.ts';
import { ruleOfVariant, rulesOf } from './ownRules.ts';
import { variantNames } from './variants.ts';
import { variantsWithoutRule } from './withoutRule.ts';

interface NamedFix extends Omit<Fix, 'order'> {
  /** Its JIRA id, or the name of the rule where none is known. */
  readonly name: string;
}

const known: readonly NamedFix[] = [
  ...bugRecords
    .flatMap(({ name, jiraIds, fix }) => (fix === undefined ? [] : [{ ...fix, name: jiraIds[0] ?? name }]))
    .toSorted((a, b) => a.order - b.order),
  ...variantsWithoutRule.map((name) => ({ name, rules: [ruleOfVariant(name)] })),
];

/** No release has the first rule without these. A check for gaps alone would refuse those that each synchronisation leaves in memory. */
const needed: Partial<Record<keyof Rules, readonly (keyof Rules)[]>> = {
  gapsRefused: ['committedLogFilledInSync'],
};

const ofEachRule: readonly NamedFix[] = Object.keys(rulesOf(DEFAULT_RELEASE))
  // What the parser of `zoo.cfg` takes is no cause of a failure.
  .filter((rule): rule is keyof Rules => rule !== 'name' && rule !== 'listsSecurePorts')
  .map((rule) => ({ name: rule, rules: [rule, ...(needed[rule] ?? [])] }));

/** Together they give a release the rules of the newest one. A named fix can lead to the rules of a release in between. */
export const fixesOfRules: readonly string[] = ofEachRule.map(({ name }) => name);

const unnamed = ofEachRule.filter(
  ({ name }) => !known.some(({ rules }) => rules.some((rule) => rule === name)),
);

const missingIn = (release: Release, fixes: readonly NamedFix[]): readonly NamedFix[] =>
  fixes.filter(({ rules, from = [release], to = DEFAULT_RELEASE }) => {
    const isLike = (other: Release): boolean =>
      rules.every((rule) => String(rulesOf(release)[rule]) === String(rulesOf(other)[rule]));
    return from.some(isLike) && !isLike(to);
  });

const named = (names: readonly string[]): readonly NamedFix[] =>
  [...known, ...ofEachRule].filter(({ name }) => names.includes(name));

/** @returns The names of fixes that came after a release. */
export const fixesAfter = (release: Release): readonly string[] =>
  missingIn(release, [...known, ...unnamed]).map(({ name }) => name);

/**
 * A later fix can also change a release that never had its bug. What it changes there is named by its rules.
 *
 * @param beside - The releases of the other servers.
 * @returns The bugs and rules of a release that later ones fixed.
 */
export const suspectsIn = (release: Release, beside: readonly Release[] = []): readonly string[] =>
  missingIn(release, [...known, ...unnamed]).flatMap(({ name, rules }) =>
    [release, ...beside].every((one) => hasBug(name, one) === false)
      ? missingIn(release, named(rules)).flatMap((rule) => (originOf(rule.name) === null ? [] : rule.name))
      : name,
  );

/** What a story can name in `fixes`. */
export const fixNames = (): readonly string[] => [
  ...new Set(['all', ...variantNames, ...[...known, ...ofEachRule].map(({ name }) => name)]),
];

export const onlyDelays = (name: string): boolean => named([name]).some((fix) => fix.onlyDelays === true);

/** @returns The rules that some fixes change in a release. */
export const rulesOfFixes = (names: readonly string[], release: Release): Partial<Rules> =>
  Object.fromEntries(
    missingIn(release, named(names)).flatMap(({ rules, to = DEFAULT_RELEASE }) =>
      rules.map((rule) => [rule, rulesOf(to)[rule] ?? false]),
    ),
  );

/** @returns The first modelled release after this one that has all of these fixes; null if there is none, or if this one lacks none of them. */
export const fixedIn = (names: readonly string[], release: Release): Release | null =>
  missingIn(release, named(names)).length === 0
    ? null
    : (releases
        .filter((later) => isEarlier(release, later))
        .find(
          (later) =>
            missingIn(later, named(names)).length === 0 && names.every((name) => hasFix(name, later)),
        ) ?? null);
