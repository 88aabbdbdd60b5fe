/** Tests run without a type check, and a comparison with the `undefined` of a misspelt field may hold in each run. */
import { ScenarioError } from '../text/mistakes/scenarioError.ts';
import { suggest } from '../text/suggest.ts';

const unknownField = (key: string, known: readonly string[]): ScenarioError =>
  new ScenarioError([], {
    id: 'option.unknownField',
    params: { key, suggestion: suggest(key, known), known },
  });

/** Assertions and printers probe objects for many fields, so only names that were probably meant for a field are refused. */
export function refuseGuesses(prototype: object, known: readonly string[], guesses: readonly string[]): void {
  const get = (plain: object, word: string | symbol, receiver: unknown): unknown => {
    if (typeof word === 'symbol' || word in plain) return Reflect.get(plain, word, receiver);
    if (suggest(word, known) === null && !guesses.includes(word)) return undefined;
    throw unknownField(word, known);
  };
  Object.setPrototypeOf(prototype, new Proxy({}, { get }));
}

const isNear = (word: string, known: readonly string[]): boolean =>
  suggest(word, known) !== null || known.some((key) => word.length > 3 && key.startsWith(word.slice(0, -1)));

/**
 * For data that must stay a plain object.
 *
 * @returns What gives data that refuses the words of this source that are near the name of one of its fields.
 */
export function refusingWordsOf(source: string): (data: unknown) => unknown {
  const words = [...new Set(source.match(/[A-Za-z]\w*/g))];
  let near: readonly string[] | undefined;
  return (data) => {
    if (typeof data !== 'object' || data === null) return data;
    near ??= words.filter((word) => !(word in data) && isNear(word, Object.keys(data)));
    if (near.length === 0) return data;
    const copy = { ...data };
    for (const word of near.filter((one) => !(one in data)))
      Object.defineProperty(copy, word, {
        get() {
          throw unknownField(word, Object.keys(data));
        },
      });
    return copy;
  };
}
