/** What each variant is called, and what a server does differently with it, for those who read about them: a run needs their names alone. */
import { type VariantName, variantRecords } from './all.ts';
import { variantNames } from './variants.ts';

export interface Variant {
  readonly name: VariantName;
  /** A few words for people; the name is what files and commands use. */
  readonly title: string;
  /** What a server does differently. */
  readonly sentence: string;
}

export const variants: readonly Variant[] = variantNames.map((name) => {
  const { title, sentence } = variantRecords[name];
  return { name, title, sentence };
});
