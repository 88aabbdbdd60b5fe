/**
 * A catalogue of messages: from message id to a function of named parameters. The English catalogue is the original; a
 * translation has its type, so a missing id, an extra one or a parameter that does not exist fails to compile.
 */
import { type Language, type LocalText, textIn } from './language.ts';

// A catalogue is a table of functions of one parameter each; `never` accepts every one of them.
type Sentence = (params: never) => string;

/** From message id to sentence. */
export type Sentences = Readonly<Record<string, Sentence>>;

/** The type of a translation of `Original`. */
export type Translation<Original extends Sentences> = {
  readonly [Id in keyof Original]: Original[Id];
};

/**
 * The type of a translation of nested data, such as a lesson: the same shape, with only the texts. A text is a string at or below
 * a key of `Key`. An object whose only text is `text` is translated by a string. Declare the data `as const`, so that the length
 * of each list is checked. `translated` puts the two together.
 */
export type TextsOf<Data, Key extends string, IsText = false> = Data extends string
  ? IsText extends true
    ? string
    : never
  : Data extends readonly unknown[]
    ? ListOf<{ readonly [At in keyof Data]: TextsOf<Data[At], Key, IsText> }>
    : Data extends object
      ? FieldsOf<{ [Name in keyof Data]: TextsOf<Data[Name], Key, Name extends Key ? true : IsText> }>
      : never;

type ListOf<Items extends readonly unknown[]> = [Items[number]] extends [never] ? never : Items;

type WithTexts<Fields> = {
  [Name in keyof Fields]-?: [Fields[Name]] extends [never] ? never : Name;
}[keyof Fields];

type FieldsOf<Fields> = [WithTexts<Fields>] extends [never]
  ? never
  : [WithTexts<Fields>] extends ['text']
    ? string
    : Pick<Fields, WithTexts<Fields>>;

/** Messages without parameters take none. */
export type ParamsOf<Entry> = Entry extends () => string
  ? Record<never, never>
  : Entry extends (params: infer Params) => string
    ? Params
    : never;

/** A message as plain data: it can cross to a worker or into a report, and be written in any language later. */
export type MessageOf<Original> = {
  [Id in keyof Original & string]: { readonly id: Id; readonly params: ParamsOf<Original[Id]> };
}[keyof Original & string];

/** All sentences of one kind in one language, so that a page can load one language alone. */
export interface Catalogue<Original extends Sentences> {
  readonly language: Language;
  readonly sentences: Translation<Original>;
}

/** @returns The sentence for `message` in the language of the catalogue; an author's text as it is. */
export function sayFrom<Original extends Sentences>(
  { language, sentences }: Catalogue<Original>,
  message: MessageOf<Original> | LocalText,
): string {
  return 'id' in message ? sentenceOf(sentences, message) : textIn(message, language);
}

/** @returns As `sayFrom`, from a partly loaded catalogue; null if the sentence is not loaded yet. */
export const sayIfHere = <Original extends Sentences>(
  {
    language,
    sentences,
  }: Pick<Catalogue<Sentences>, 'language'> & { readonly sentences: Partial<Translation<Original>> },
  message: MessageOf<Original> | LocalText,
): string | null =>
  'id' in message && sentences[message.id] === undefined
    ? null
    : sayFrom({ language, sentences: sentences as Translation<Original> }, message);

/** @returns The sentence of a table. */
function sentenceOf<Original extends Sentences>(
  sentences: Translation<Original>,
  { id, params }: MessageOf<Original>,
): string {
  // The id picks the function and the params together, which the compiler cannot follow through the union.
  return sentences[id](params as never);
}
