/**
 * Variants: the model with one rule broken on purpose. Bugs of old releases under their JIRA ids, and mutations of our own.
 *
 * They show what each rule is for, and that the properties notice when it is missing. The rule that a variant breaks
 * asks `isOn`, so a search for the name finds both.
 */
import type { VariantName } from './all.ts';
import { oldBugs, openBugs, variantNames } from './names.ts';

export type { VariantName };
export { openBugs, variantNames } from './names.ts';

/** The variants that are on. */
export type Variants = { readonly [Name in VariantName]?: true };

export const isOn = (context: { readonly variants: Variants }, name: VariantName): boolean =>
  context.variants !== NONE && context.variants[name] === true;

/** Whether a bug is on that no modelled release has. */
export const isAnyInjected = (context: { readonly variants: Variants }): boolean =>
  context.variants !== NONE && withInjected.has(context.variants);

/** Checks ask at most events, so the answer is found when the variants are named. */
const withInjected = new WeakSet<Variants>();

/** Most often no variant is on, and rules ask for one at every step. */
const NONE: Variants = {};

export const withVariants = (variants: Variants, names: readonly VariantName[]): Variants =>
  variantsNamed([...Object.keys(variants), ...names]);

/** @throws RangeError when a name is not the name of a variant. */
export function variantsNamed(names: readonly string[]): Variants {
  if (names.length === 0) return NONE;
  const on: { [Name in VariantName]?: true } = {};
  for (const name of names) {
    const variant = variantNames.find((known) => known === name);
    if (variant === undefined) throw new RangeError(`there is no variant "${name}"`);
    on[variant] = true;
    if (!openBugs.includes(variant) && !oldBugs.includes(variant)) withInjected.add(on);
  }
  return on;
}
