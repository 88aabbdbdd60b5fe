/** A bug of the museum. */
import type { Fix } from '../../../search/damage/fix.ts';
import type { DamageKind } from '../../../model/properties/harm.ts';
import type { LocalText } from '../../../scenarios/text/language.ts';

/** In the order of the page. */
export const standings = ['open', 'fixed', 'invented'] as const;

export interface Exhibit {
  /** The name of the built-in story that shows it. */
  readonly story: string;
  readonly title: Required<LocalText>;
  /** The wrong rule, in a sentence. */
  readonly mistake: Required<LocalText>;
  readonly standing: (typeof standings)[number];
  readonly harm: DamageKind;
  /** Its story has two leaders that each have a quorum. */
  readonly isSplitBrain: boolean;
  /** The releases that fixed and introduced it. */
  readonly history: Required<LocalText>;
  /** With its settings the same story goes well. */
  readonly fix: Fix;
}
