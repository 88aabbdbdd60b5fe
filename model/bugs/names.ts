/** The names of the variants. Every run loads this module, so bundles have only its values (`tools/build/asData.ts`). */
import type { VariantName } from './all.ts';
import { modelledRules } from '../release.ts';
import { variantBugs } from './catalogue.ts';

/** The names of all variants; `variants` describes each. */
export const variantNames = Object.keys(variantBugs) as readonly VariantName[];

/** Bugs that the newest releases have. The model has a fix for each, which a run asks for with `bugs: fixed`. */
export const openBugs: readonly VariantName[] = variantNames
  .filter((name) => variantBugs[name].isOpen)
  .toSorted((a, b) => (a.toLowerCase() < b.toLowerCase() ? -1 : 1));

/** The variants that an old modelled release has without being told to. */
export const oldBugs: readonly VariantName[] = variantNames.filter((name) =>
  Object.values(modelledRules).some((rules) => rules[`variant ${name}`]),
);
