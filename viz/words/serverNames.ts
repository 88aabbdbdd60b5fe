/** Finds the servers in a sentence, so that they can be drawn as in the picture. "3 of 5 follow 3" has one. */

/** Stands before the id of a server. It has no width. */
export const SERVER_MARK = '\u2063';

const KEYS =
  /^(?:servers?|leaders?|learner|from|to|peer|voters|followers|candidate|process(?:es)?|sides|between|among|through|behind|best|active|pending)$/;
/** The sentence is made again with this after each id. */
const TAG = '.000731';
const TAGGED = /(\d+)\.000731/g;

function tagged(value: unknown, isServer: boolean): unknown {
  if (typeof value === 'number')
    return isServer && Number.isInteger(value) ? Number(`${value}${TAG}`) : value;
  if (Array.isArray(value)) return value.map((one) => tagged(one, isServer));
  if (typeof value !== 'object' || value === null || Object.getPrototypeOf(value) !== Object.prototype)
    return value;
  return Object.fromEntries(Object.entries(value).map(([key, one]) => [key, tagged(one, KEYS.test(key))]));
}

/** @returns What `say` makes of the values, with a mark before each server; without marks if they would change the sentence. */
export function withServers<Values>(say: (values: Values) => string, values: Values): string {
  const [plain, text] = [say(values), say(tagged(values, false) as Values)];
  return text.replaceAll(TAGGED, '$1') === plain ? text.replaceAll(TAGGED, `${SERVER_MARK}$1`) : plain;
}

/** @returns The same words, whose sentences mark their servers. */
export const markingServers = <Words extends object>(words: Words): Words =>
  Object.fromEntries(
    Object.entries(words).map(([key, word]) => [
      key,
      typeof word === 'function'
        ? (values: unknown) => withServers(word as (values: unknown) => string, values)
        : word,
    ]),
  ) as Words;

/** In a lesson, `#3` is server 3. */
export const markedByHand = (text: string): string => text.replaceAll(/#(?=\d)/g, SERVER_MARK);
