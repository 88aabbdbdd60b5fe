/** Reads the word of `--find`. */
import { type HarmName, harmNames } from '../../scenarios/run/harm/harm.ts';
import { propertyNames } from '../../scenarios/story/words/propertyNames.ts';
import { InputError } from '../terminal/errors.ts';
import { messagesOf } from '../terminal/language/message.ts';
import { shellWords } from '../terminal/oneLine.ts';
import { chinese } from './zh-CN/findOption.ts';
import { alternatives } from '../../scenarios/text/format.ts';
import { suggest } from '../../scenarios/text/suggest.ts';

export const english = {
  'wrong.find': (p: { word: string; suggestion: string | null }) =>
    p.suggestion === null
      ? `--find: expected ${alternatives([...harmNames, 'the name of a property'], 'en')}, found "${p.word}"`
      : `--find: unknown word "${p.word}": did you mean "${p.suggestion}"?`,
  'find.notViolated': (p: { word: string; property: string }) =>
    `${p.word}: "${p.property}" is not violated in this run`,
  'find.noHarm': (p: { word: string; harm: HarmName; command: string }) =>
    `${p.word}: this story has no ${p.harm.replace('-', ' ')}; to look for one: ${p.command}`,
};

const findMessage = messagesOf(english, chinese);

/** @throws InputError unless the word names a harm. */
function harmToFind(word: string): HarmName {
  const harm = harmNames.find((name) => name === word);
  if (harm !== undefined) return harm;
  const suggestion = suggest(word, [...harmNames, ...propertyNames]);
  throw new InputError(findMessage('wrong.find', { word, suggestion }));
}

/** At most one of them. */
export interface Sought {
  readonly harm?: HarmName;
  readonly property?: string;
}

/** For `shrink` and `explain`. @throws InputError unless the word names a harm or a property. */
export function soughtBy(word: string | undefined): Sought {
  if (word === undefined) return {};
  return propertyNames.includes(word) ? { property: word } : { harm: harmToFind(word) };
}

/** @param words - The story and its options. @param command - `shrink` needs a violation to begin with; `fuzz` does not. */
export function notFound(
  { harm, property = '' }: Sought,
  words: readonly string[],
  command: 'shrink' | 'fuzz',
): InputError {
  const [word = ''] = words;
  return new InputError(
    harm === undefined
      ? findMessage('find.notViolated', { word, property: property })
      : findMessage('find.noHarm', {
          word,
          harm,
          command: shellWords(['zablab', command, ...words, '--find', harm]),
        }),
  );
}
