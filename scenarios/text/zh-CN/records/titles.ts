/** The titles of properties: Chinese. The page's first load has only this of the records (`tools/build/asData.ts`). */
import { propertyTexts } from './all.ts';

export const titles: Readonly<Record<string, string | undefined>> = Object.fromEntries(
  Object.entries(propertyTexts).map(([name, { title }]) => [name, title]),
);
