/** The titles that differ from their names. The page's first load has only this of the records (`tools/build/asData.ts`). */
import { propertyRecords } from './all.ts';

export const ownTitles: Readonly<Record<string, string | undefined>> = Object.fromEntries(
  propertyRecords.map(({ name, title }) => [name, title]),
);
