/** The mistake of each cause, by its name. Bundles have only the values (`tools/build/asData.ts`). */
import { causeRecords } from './causes.ts';

export const mistakeSentences: Readonly<Record<string, string>> = Object.fromEntries(
  Object.entries(causeRecords).map(([name, { sentence }]) => [name, sentence]),
);
