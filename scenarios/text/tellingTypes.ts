/** Messages about a run and its outcome, in either language: types alone, so that naming a message loads no sentences. */
import type { Catalogue, MessageOf } from './catalogue.ts';
import type { firstInEnglish } from './first.ts';
import type { tellingInEnglish } from './telling.ts';

type Sentences = typeof tellingInEnglish;
export type Telling = Catalogue<Sentences>;
/** The sentences that every run needs. */
export type FirstTelling = Catalogue<typeof firstInEnglish>;
export type TellingMessage = MessageOf<Sentences>;
