/** What marks say, from the words of the page. */
import type { Words } from '../app/words/words.ts';
import type { ServerMark } from './serverMarks.ts';
import type { SideMark } from './sideMarks.ts';

/** What the marks say in words, in the language of the page. */
export interface MarkWords {
  readonly client: string;
  readonly sessionExpired: string;
  readonly phases: Readonly<Record<NonNullable<ServerMark['phase']>, string>>;
  weight(params: { readonly weight: number }): string;
  /** In two lines. */
  side(side: SideMark): readonly string[];
}

export const markWordsOf = ({ client, sessionExpired, phases, weight, side }: Words): MarkWords => ({
  client,
  sessionExpired,
  phases,
  weight,
  side: ({ name, running, votersInAll: total, hasQuorum }) => side({ name, running, total, hasQuorum }),
});
