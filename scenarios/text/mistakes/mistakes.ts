/** Messages about errors in input, in either language: types alone, so that naming a message loads no sentences. */
import type { Catalogue, MessageOf } from '../catalogue.ts';
import type { mistakesInEnglish } from './all.ts';

type Sentences = typeof mistakesInEnglish;
export type Mistakes = Catalogue<Sentences>;
export type Mistake = MessageOf<Sentences>;
