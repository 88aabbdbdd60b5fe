/** The rules of each published release. Those of a modelled release are written down, and `derivations.ts` says where any other has its own from. */
import {
  DEFAULT_RELEASE,
  type ModelledRelease,
  modelledRules,
  type Release,
  type ReleaseRules,
} from '../release.ts';
import { type Derivation, derivations } from './derivations.ts';
import { type VariantName, variantNames } from './variants.ts';

/**
 * @param more - What a derived release has besides the values of the table.
 * @returns A function for the rules of any release, which derives those of one that is not in the table once.
 */
export function rulesByRelease<Rules extends object>(
  table: Readonly<Record<ModelledRelease, Rules>>,
  kind: 'ofProtocol' | 'ofRequests',
  more: (release: Release, derivation: Derivation) => Partial<Rules> = () => ({}),
): (release: Release) => Rules {
  const known: Partial<Record<Release, Rules>> = { ...table };
  const derive = (release: Release): Rules => {
    const derivation = derivations[release] ?? { neighbour: DEFAULT_RELEASE };
    const values = Object.entries(derivation[kind] ?? {}).map(
      ([rule, source]) => [rule, table[source][rule as keyof Rules]] as const,
    );
    return {
      ...table[derivation.neighbour],
      ...Object.fromEntries(values),
      ...more(release, derivation),
    };
  };
  return (release) => (known[release] ??= derive(release));
}

export const ruleOfVariant = (name: string) => `variant ${name}` as const;

export const rulesOf = rulesByRelease(modelledRules, 'ofProtocol', (name, { variants = {} }) => ({
  ...Object.fromEntries(
    Object.entries(variants).map(([bug, isOn]) => [ruleOfVariant(bug), isOn || undefined]),
  ),
  name,
}));

/** Each start of a server asks, nearly always about the rules of a release. */
const knownVariants = new WeakMap<ReleaseRules, readonly VariantName[]>();

/** @returns The variants that are on in a server with these rules, whatever its story says. */
export function variantsOfRules(rules: ReleaseRules): readonly VariantName[] {
  const variants = knownVariants.get(rules) ?? variantNames.filter((name) => rules[ruleOfVariant(name)]);
  knownVariants.set(rules, variants);
  return variants;
}
