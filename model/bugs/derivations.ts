/**
 * A release that is not modelled has the rules of its neighbour, except where the histories of bugs separate the two. Every run loads this
 * module, so bundles have only its values (`tools/build/asData.ts`).
 */
import { nearestModelled, publishedReleases } from '../nearestRelease.ts';
import { DEFAULT_RELEASE, isModelled, type ModelledRelease, type Release, releases } from '../release.ts';
import { hasBug, isInHistory } from './affected.ts';
import { ofRequests } from './differences.ts';
import { origins } from './histories.ts';
import { bugRecords } from './lookup.ts';
import type { History } from './record.ts';
import type { VariantName } from './variants.ts';
import { variantsWithoutRule } from './withoutRule.ts';

/** A bug or a change, and the rules whose values depend on it. */
interface Change extends History {
  readonly rules: readonly string[];
}

/** For each rule that differs from that of the neighbour, the modelled release that has its value. */
type Sources = Readonly<Record<string, ModelledRelease>>;

/** It has only the parts in which a release differs from its neighbour. */
export interface Derivation {
  readonly neighbour: ModelledRelease;
  readonly ofProtocol?: Sources;
  readonly ofRequests?: Sources;
  /** Those of `variantsWithoutRule` that only one of the two has, and whether that is this release. */
  readonly variants?: { readonly [Name in VariantName]?: boolean };
}

const ofProtocol: readonly Change[] = origins.map((origin) => {
  const record = bugRecords.find(({ name }) => name === origin.name);
  const own = origin.kind === 'rule' ? [origin.name] : [];
  return { ...origin, rules: record?.fix?.rules ?? record?.decides ?? own };
});

/** A rule that a change separates from the neighbour has its value from the nearest release with the same changes. */
function sourcesOf(release: Release, neighbour: ModelledRelease, changes: readonly Change[]): Sources {
  const published = publishedReleases();
  const distanceOf = (other: Release): number =>
    Math.abs(published.indexOf(other) - published.indexOf(release));
  const nearestFirst = [neighbour, ...releases.toSorted((a, b) => distanceOf(a) - distanceOf(b))];
  const agreesWith = (other: Release, change: History): boolean =>
    isInHistory(change, other) === (isInHistory(change, release) ?? isInHistory(change, neighbour));
  const sources = changes
    .flatMap((change) => (agreesWith(neighbour, change) ? [] : change.rules))
    .map((rule) => {
      const ofRule = changes.filter(({ rules }) => rules.includes(rule));
      const alike = nearestFirst.find((other) => ofRule.every((change) => agreesWith(other, change)));
      return [rule, alike ?? neighbour] as const;
    });
  return Object.fromEntries(sources);
}

function derivationOf(release: Release): Derivation {
  const neighbour = nearestModelled(release) ?? DEFAULT_RELEASE;
  const variants = variantsWithoutRule.flatMap((name) => {
    const [own, near] = [hasBug(name, release), hasBug(name, neighbour)];
    return own === null || near === null || own === near ? [] : [[name, own] as const];
  });
  const parts = {
    ofProtocol: sourcesOf(release, neighbour, ofProtocol),
    ofRequests: sourcesOf(release, neighbour, ofRequests),
    variants: Object.fromEntries(variants),
  };
  const differing = Object.entries(parts).filter(([, part]) => Object.keys(part).length > 0);
  return { neighbour, ...Object.fromEntries(differing) };
}

export const derivations: Readonly<Record<string, Derivation>> = Object.fromEntries(
  publishedReleases().flatMap((release) => (isModelled(release) ? [] : [[release, derivationOf(release)]])),
);
