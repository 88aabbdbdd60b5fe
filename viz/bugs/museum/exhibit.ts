/** A bug of the museum. */
import type { Fix } from '../../../scenarios/analysis/damage/fix.ts';
import type { Harm } from '../../../model/properties/harm.ts';
import type { LocalText } from '../../../scenarios/text/language.ts';

export interface Exhibit {
  /** Its JIRA ids, or the name of its variant if it is invented. */
  readonly name: string;
  readonly title: Required<LocalText>;
  /** A short story that goes wrong with it, as in `#file=`. */
  readonly link: string;
  readonly harm: Harm;
  /** What goes wrong in that story. */
  readonly damage: Required<LocalText>;
  /** The releases that had it, as far as they are known; null: none did, or they are not known. */
  readonly affects: string | null;
  /** With its settings the same story goes well. */
  readonly fix: Fix;
}
