/** The names of the variants. Every run loads this module, so bundles have only its values (`tools/build/asData.ts`). */
import type { VariantName } from './all.ts';
import { variantBugs } from './catalogue.ts';

/** The names of all variants; `variants` describes each. */
export const variantNames = Object.keys(variantBugs) as readonly VariantName[];

/** Bugs that the newest releases have. The model fixes them, except where a run asks for its release as it is (`bugs: as-released`). */
export const openBugs: readonly VariantName[] = variantNames
  .filter((name) => variantBugs[name].isOpen)
  .toSorted((a, b) => (a.toLowerCase() < b.toLowerCase() ? -1 : 1));
