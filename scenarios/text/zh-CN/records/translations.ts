/** What the translation of a property or a variant must have: each text that its record has. */
import type { VariantName } from '../../../../model/index.ts';
import type { WrittenRecord } from '../../../../model/properties/all.ts';
import type { DamageSentence } from '../../../../model/properties/harm.ts';

export interface PropertyTexts {
  readonly title: string;
  readonly sentence: string;
  readonly damage: DamageSentence;
  readonly consequence: string;
}

export type PropertyTranslations = {
  readonly [One in WrittenRecord as One['name']]: Pick<
    PropertyTexts,
    'title' | (keyof One & keyof PropertyTexts)
  >;
};

/** Their titles. */
export type VariantTranslations = Readonly<Record<VariantName, string>>;
