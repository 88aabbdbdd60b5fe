/** Messages of this folder's catalogues. To load one language alone, use `sayFrom`. */
import { type Catalogue, type MessageOf, sayFrom } from './catalogue.ts';
import { chinese } from './zh-CN/all.ts';
import { english } from './all.ts';
import type { Language, LocalText } from './language.ts';

type Sentences = typeof english;

/**
 * Empty for the code of the parts, so that none can make a message that it cannot say. `api/message.ts` adds their sentences for users.
 *
 * @public
 */
export interface OtherSentences {}

export type Message = MessageOf<Sentences & OtherSentences>;

const catalogues: Readonly<Record<Language, Catalogue<Sentences>>> = {
  en: { language: 'en', sentences: english },
  'zh-CN': { language: 'zh-CN', sentences: chinese },
};

/** @returns The sentence for `message` in `language`; an author's text in that language if there is one. */
export const say = (message: Message | LocalText, language: Language): string =>
  sayFrom(catalogues[language], message);
