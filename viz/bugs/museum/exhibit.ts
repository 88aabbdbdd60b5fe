/** A bug of the gallery. */
import type { LocalText } from '../../../scenarios/text/language.ts';

export interface Exhibit {
  /** Its JIRA ids, or the name of its variant if it is invented. */
  readonly name: string;
  readonly title: Required<LocalText>;
  /** A short story that goes wrong with it, as in `#file=`. */
  readonly link: string;
  /** The row of the trace at which a property is violated; null: only an expectation is not met. */
  readonly row: number | null;
  /** The settings with which the same story goes well. */
  readonly fix: Readonly<Record<string, string>>;
}
