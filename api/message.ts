/** Messages of all parts. To load one language alone, use `sayFrom`. */
import type { Remark } from '../scenarios/run/account/account.ts';
import { remarkText as remarkTextWith } from '../scenarios/run/account/remarkText.ts';
import { type MessageOf, sayFrom } from '../scenarios/text/catalogue.ts';
import type { Language, LocalText } from '../scenarios/text/language.ts';
import { english } from './sentences.ts';
import { chinese } from './zh-CN/sentences.ts';

type Sentences = typeof english;
export type MessageId = keyof Sentences;
export type Message = MessageOf<Sentences>;

// For users, each field that holds a message takes a message of any part.
declare module '../scenarios/text/message.ts' {
  interface OtherSentences extends Sentences {}
}

/** @returns The sentence for `message` in `language`; an author's text in that language if there is one. */
export const say = (message: Message | LocalText, language: Language): string =>
  sayFrom<Sentences>({ language, sentences: language === 'en' ? english : chinese }, message);

export const remarkText = (remark: Remark, language: Language): string =>
  remarkTextWith(remark, language, say);
