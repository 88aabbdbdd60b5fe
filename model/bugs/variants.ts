/**
 * Variants: the model with one rule broken on purpose. Bugs of old releases under their JIRA ids, and mutations of our own.
 *
 * They show what each rule is for, and that the properties notice when it is missing. The rule that a variant breaks
 * asks `isOn`, so a search for the name finds both.
 */
import type { VariantName } from './all.ts';
import { variantBugs } from './catalogue.ts';

export type { VariantName };

/** The variants that are on. */
export type Variants = { readonly [Name in VariantName]?: true };

/** The names of all variants; `variants` describes each. */
export const variantNames = /* @__PURE__ */ Object.keys(variantBugs) as readonly VariantName[];

/** Bugs that the newest releases have. The model fixes them, except where a run asks for its release as it is (`bugs: as-released`). */
export const openBugs: readonly VariantName[] = /* @__PURE__ */ openByName();

function openByName(): readonly VariantName[] {
  const open = variantNames.filter((name) => variantBugs[name].isOpen);
  return open.toSorted((a, b) => (a.toLowerCase() < b.toLowerCase() ? -1 : 1));
}

export const isOn = (context: { readonly variants: Variants }, name: VariantName): boolean =>
  context.variants !== NONE && context.variants[name] === true;

/** @returns The name that a variant has today. */
export const variantMeant = (name: string): string =>
  variantNames.flatMap((known) => (known === name ? (variantBugs[known].renamedTo ?? []) : []))[0] ?? name;

/** Most often no variant is on, and rules ask for one at every step. */
const NONE: Variants = {};

/** @throws RangeError when a name is not the name of a variant. */
export function variantsNamed(names: readonly string[]): Variants {
  if (names.length === 0) return NONE;
  const on: { [Name in VariantName]?: true } = {};
  for (const name of names) {
    const variant = variantNames.find((known) => known === name);
    if (variant === undefined) throw new RangeError(`there is no variant "${name}"`);
    on[variantBugs[variant].renamedTo ?? variant] = true;
  }
  return on;
}
