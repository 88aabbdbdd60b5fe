/** What the page shows after its first run, without the sentences about damage, which are code (`tools/build/asData.ts`). */
import { propertyTexts, variantTexts } from './all.ts';

export const sentences: Readonly<Record<string, string | undefined>> = Object.fromEntries(
  Object.entries(propertyTexts).map(([name, { sentence }]) => [name, sentence]),
);

export const variantTitles: Readonly<Record<string, string>> = variantTexts;
