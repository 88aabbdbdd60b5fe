/**
 * The rules of each published release. Those of a modelled release are written down. Any other has the rules of its neighbour, except where
 * the histories of bugs separate the two.
 */
import { nearestModelled, publishedReleases } from '../nearestRelease.ts';
import {
  DEFAULT_RELEASE,
  isModelled,
  type ModelledRelease,
  modelledRules,
  type Release,
  type ReleaseRules,
  releases,
} from '../release.ts';
import { hasBug, isInHistory, originOf } from './affected.ts';
import { origins } from './histories.ts';
import { bugRecords } from './lookup.ts';
import type { History } from './record.ts';
import { type VariantName, variantNames } from './variants.ts';

/** A bug or a change, and the rules whose values depend on it. */
export interface Change<Rules> extends History {
  readonly rules: readonly (keyof Rules)[];
}

const neighbourOf = (release: Release): ModelledRelease => nearestModelled(release) ?? DEFAULT_RELEASE;

/** @returns The rules of the neighbour. One that a change separates from it has its value from the nearest release with the same changes. */
export function derivedRules<Rules extends object>(
  release: Release,
  table: Readonly<Record<ModelledRelease, Rules>>,
  changes: readonly Change<Rules>[],
): Rules {
  const [neighbour, published] = [neighbourOf(release), publishedReleases()];
  const distanceOf = (other: Release): number =>
    Math.abs(published.indexOf(other) - published.indexOf(release));
  const nearestFirst = [neighbour, ...releases.toSorted((a, b) => distanceOf(a) - distanceOf(b))];
  const agreesWith = (other: Release, change: History): boolean =>
    isInHistory(change, other) === (isInHistory(change, release) ?? isInHistory(change, neighbour));
  const values = changes
    .flatMap((change) => (agreesWith(neighbour, change) ? [] : change.rules))
    .map((rule) => {
      const ofRule = changes.filter(({ rules }) => rules.includes(rule));
      const alike = nearestFirst.find((other) => ofRule.every((change) => agreesWith(other, change)));
      return [rule, table[alike ?? neighbour][rule]] as const;
    });
  return values.length === 0 ? table[neighbour] : { ...table[neighbour], ...Object.fromEntries(values) };
}

/** @returns A function for the rules of any release, which derives those of one that is not in the table once. */
export function rulesByRelease<Rules>(
  table: Readonly<Record<ModelledRelease, Rules>>,
  derive: (release: Release) => Rules,
): (release: Release) => Rules {
  const known: Partial<Record<Release, Rules>> = { ...table };
  return (release) => (known[release] ??= derive(release));
}

const changesOfRules = (): readonly Change<ReleaseRules>[] =>
  origins.map((origin) => {
    const record = bugRecords.find(({ name }) => name === origin.name);
    const own = origin.kind === 'rule' ? [origin.name as keyof ReleaseRules] : [];
    return { ...origin, rules: record?.fix?.rules ?? record?.decides ?? own };
  });

/** Fixed bugs of ZooKeeper that no rule stands for. A release has one of them by switching its variant on. */
export const variantsWithoutRule: readonly VariantName[] = bugRecords.flatMap(
  ({ name, variants, fix, fixedWith }) =>
    fix === undefined && fixedWith === undefined && originOf(name)?.kind === 'fixed' ? variants : [],
);

export const ruleOfVariant = (name: VariantName) => `variant ${name}` as const;

export const rulesOf = rulesByRelease(modelledRules, (release): ReleaseRules => {
  const isOwn = (name: string): boolean =>
    hasBug(name, release) === true && hasBug(name, neighbourOf(release)) === false;
  return {
    ...derivedRules(release, modelledRules, changesOfRules()),
    ...Object.fromEntries(variantsWithoutRule.filter(isOwn).map((name) => [ruleOfVariant(name), true])),
    name: release,
  };
});

/** @returns The variants that are on in a server with these rules, whatever its story says. */
export const variantsOfRules = (rules: ReleaseRules): readonly VariantName[] =>
  isModelled(rules.name) ? [] : variantNames.filter((name) => rules[ruleOfVariant(name)] === true);
