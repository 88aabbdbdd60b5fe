/** Messages of the command line: plain data until they are printed. */
import type { Language } from '../../../scenarios/text/language.ts';
import type { MessageOf, Sentences, Translation } from '../../../scenarios/text/catalogue.ts';
import { sayInEach } from '../../../scenarios/text/translated.ts';
import { chinese } from './zh-CN/all.ts';
import { english } from './all.ts';

type Catalogue = typeof english;
export type CliMessage = MessageOf<Catalogue> | Readonly<Record<Language, string>>;

const catalogues: Readonly<Record<Language, Catalogue>> = { en: english, 'zh-CN': chinese };

/** @returns The sentence for `id` in `language`. */
export function tell(message: CliMessage, language: Language): string {
  if (!('id' in message)) return message[language];
  // The id picks the function and the params together, which the compiler cannot follow through the union.
  const sentence = catalogues[language][message.id] as (params: unknown) => string;
  return sentence(message.params);
}

/** @returns `sayInEach` for the sentences of a command, together with those that all commands share. */
export const messagesOf = <Own extends Sentences>(en: Own, zh: NoInfer<Translation<Own>>) =>
  sayInEach<Own & Catalogue>({ ...english, ...en }, { ...chinese, ...zh });
