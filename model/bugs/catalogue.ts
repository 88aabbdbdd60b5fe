/** The records of bugs without their texts and histories. Bundles have only its values (`tools/build/asData.ts`). */
import { type VariantName, variantRecords } from './all.ts';
import { ofReleases } from './ofReleases.ts';
import type { BugRecord, DescribedBug, VariantRecord } from './record.ts';

function withoutTexts<Name extends string>(records: Readonly<Record<Name, DescribedBug>>) {
  const bare = Object.entries<Partial<VariantRecord>>(records).map(
    ([
      name,
      {
        title: _title,
        sentence: _sentence,
        harmless: _harmless,
        history: _history,
        breaks: _breaks,
        ...rest
      },
    ]) => [name, rest],
  );
  return Object.fromEntries(bare) as Readonly<Record<Name, BugRecord<VariantName>>>;
}

export const variantBugs = withoutTexts<VariantName>(variantRecords);
export const releaseBugs = withoutTexts(ofReleases);
