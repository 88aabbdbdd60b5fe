/** Compares the name in a row of a class list with the name that a student has typed into the page. */
import { studentKey } from '../../../scenarios/story/homework.ts';
import { typingDistance } from '../../../scenarios/text/suggest.ts';

/** `unnamed`: the row has no name, or only a number. `similar`: the names may or may not be those of one student. */
export type NameFit = 'same' | 'unnamed' | 'similar' | 'other';

const MAIL_DOMAINS = /@[\w.-]+/g;
const MAIL_ADDRESSES = /\S+@[\w.-]+/g;
const HAN = /\p{Script=Han}/u;
/** In a shorter word, one other letter makes another name: Dan and Jan. */
const TYPO_LETTERS_MIN = 5;
const PART_LETTERS_MIN = 3;

const wordsOf = (text: string): readonly string[] => studentKey(text).match(/[\p{L}\p{M}\p{N}]+/gu) ?? [];

/** Equal for the spellings of one name: case, punctuation and the order of words do not count. */
export const identityOf = (name: string): string => wordsOf(name).toSorted().join(' ');

/** Whether two rows have the same words in another order. A comma, as in "Lovelace, Ada", says that they are turned round. */
export function isReordered(cells: readonly string[], others: readonly string[]): boolean {
  const [name, other] = [cells.join(' '), others.join(' ')];
  return (
    identityOf(name) === identityOf(other) &&
    wordsOf(name).join() !== wordsOf(other).join() &&
    !`${name}${other}`.includes(',')
  );
}

const plainWordsOf = (text: string): readonly string[] =>
  wordsOf(
    text
      .replaceAll(MAIL_DOMAINS, '')
      .normalize('NFD')
      .replaceAll(/[\u0300-\u036f'’]/g, ''),
  );

const isNumber = (word: string): boolean => /\d/.test(word);

const resembles = (word: string, other: string): boolean =>
  word.startsWith(other) ||
  other.startsWith(word) ||
  (word.length >= TYPO_LETTERS_MIN && typingDistance(word, other) <= 1);

/** @param cells - Those of the row that say whose it is. @param typed - The name in the link. */
export function fitOf(cells: readonly string[], typed: string): NameFit {
  const [row, link] = [plainWordsOf(cells.join(' ')), plainWordsOf(typed)];
  const names = plainWordsOf(cells.join(' ').replaceAll(MAIL_ADDRESSES, '')).filter(
    (word) => !isNumber(word),
  );
  const isWithin = (words: readonly string[], all: readonly string[]): boolean =>
    words.length > 0 && words.every((word) => all.includes(word));
  // Chinese names are written with and without a space, and so are others in a mail address.
  const spellings = [row, names, ...cells.map(plainWordsOf)].map((words) => words.join(''));
  if (isWithin(link, row) || isWithin(names, link) || spellings.includes(link.join(''))) return 'same';
  const parts = link.filter((word) => word.length >= PART_LETTERS_MIN && !isNumber(word));
  if (names.length === 0 && parts.some((part) => row.some((word) => word.includes(part)))) return 'same';
  if (row.every(isNumber)) return row.length > 0 && link.every(isNumber) ? 'other' : 'unnamed';
  const isLike = (words: readonly string[], others: readonly string[]): boolean =>
    words.length > 0 && words.every((word) => others.some((other) => resembles(word, other)));
  const isOtherScript = HAN.test(row.join('')) !== HAN.test(link.join(''));
  return isOtherScript || isLike(link, row) || isLike(names, link) || link.every(isNumber)
    ? 'similar'
    : 'other';
}
