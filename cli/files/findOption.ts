/** Reads the word of `--find`. */
import { alternatives, suggest } from '../../scenarios/index.ts';
import { type HarmName, harmNames } from '../../scenarios/run/harm/harm.ts';
import { propertyNamed, propertyWords } from '../../scenarios/story/words/propertyNames.ts';
import { InputError } from '../terminal/errors.ts';
import { messagesOf } from '../terminal/language/message.ts';
import { chinese } from './zh-CN/findOption.ts';

export const english = {
  'wrong.find': (p: { word: string; suggestion: string | null; takesProperty: boolean }) =>
    p.suggestion === null
      ? `--find: expected ${alternatives([...harmNames, ...(p.takesProperty ? ['the name of a property'] : [])], 'en')}, found "${p.word}"`
      : `--find: unknown word "${p.word}": did you mean "${p.suggestion}"?`,
};

const findMessage = messagesOf(english, chinese);

/** @throws InputError unless the word names a harm. */
export function harmToFind(word: string, properties: readonly string[] = []): HarmName {
  const harm = harmNames.find((name) => name === word);
  if (harm !== undefined) return harm;
  const suggestion = suggest(word, [...harmNames, ...properties]);
  throw new InputError(findMessage('wrong.find', { word, suggestion, takesProperty: properties.length > 0 }));
}

/** At most one of them. */
export interface Sought {
  readonly harm?: HarmName;
  readonly property?: string;
}

/** For `shrink` and `explain`. @throws InputError unless the word names a harm or a property. */
export function soughtBy(word: string | undefined): Sought {
  if (word === undefined) return {};
  return propertyWords.includes(word)
    ? { property: propertyNamed(word) }
    : { harm: harmToFind(word, propertyWords) };
}
