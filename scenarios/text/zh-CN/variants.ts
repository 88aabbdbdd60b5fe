/** What variants are called: Chinese. */
import type { VariantName } from '../../../model/index.ts';
import type { Translation } from '../catalogue.ts';
import type { variantsInEnglish } from '../variants.ts';
import { variantTitles } from './records/all.ts';

export const variantsInChinese: Translation<typeof variantsInEnglish> = {
  'variant.title': ({ name }) =>
    Object.hasOwn(variantTitles, name) ? variantTitles[name as VariantName] : name,
};
