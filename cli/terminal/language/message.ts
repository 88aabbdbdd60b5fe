/** Messages of the command line: plain data until they are printed. */
import type { Language, MessageOf, Translation } from '../../../api/index.ts';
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

type Sentences = Readonly<Record<string, (params: never) => string>>;

/** @returns A function that makes a message of one of the sentences of a command, or of a shared one. */
export function messagesOf<Own extends Sentences>(en: Own, zh: NoInfer<Translation<Own>>) {
  type All = Own & Catalogue;
  return <Id extends keyof All & string>(id: Id, ...[params]: Parameters<All[Id]>): CliMessage => {
    const sentence = (own: Sentences, shared: Sentences): string =>
      (own[id] ?? shared[id])?.(params as never) ?? id;
    return { en: sentence(en, english), 'zh-CN': sentence(zh, chinese) };
  };
}
