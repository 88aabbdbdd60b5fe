/** What variants are called: Chinese. */
import type { Translation } from '../catalogue.ts';
import type { variantsInEnglish } from '../variants.ts';
import { variantTitles } from './records/laterTexts.ts';

export const variantsInChinese: Translation<typeof variantsInEnglish> = {
  'variant.title': ({ name }) =>
    (Object.hasOwn(variantTitles, name) ? variantTitles[name] : undefined) ?? name,
};
