/** One line of a narration: plain data, turned into a sentence when it is shown. */
import type { TellingMessage } from '../../text/tellingTypes.ts';

/** The `key` lines are a summary; with the `detail` lines it is complete. */
export type Weight = 'key' | 'detail';

export type Line = TellingMessage & {
  /** Index of the row that the line describes. */
  readonly row: number;
  readonly atUs: number;
  /** The process that the line is about; 0: none. */
  readonly node: number;
  readonly weight: Weight;
};
