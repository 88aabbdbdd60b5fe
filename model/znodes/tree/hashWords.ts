/** Hashes of 64 bits as two words, which can be added and subtracted. */
export type HashWords = readonly [number, number];

export const plus = (a: HashWords, b: HashWords): HashWords => [(a[0] + b[0]) | 0, (a[1] + b[1]) | 0];

export const minus = (a: HashWords, b: HashWords): HashWords => [(a[0] - b[0]) | 0, (a[1] - b[1]) | 0];

/** @returns 16 hexadecimal digits. */
export const hexOf = (words: HashWords): string => hexOfWord(words[0]) + hexOfWord(words[1]);

/** Tuned: each server does this for each transaction, and `toString(16)` of a number above 2³¹ takes a microsecond. */
const hexOfWord = (word: number): string =>
  `${BYTES[word >>> 24]}${BYTES[(word >>> 16) & 255]}${BYTES[(word >>> 8) & 255]}${BYTES[word & 255]}`;

const BYTES = Array.from({ length: 256 }, (_, byte) => byte.toString(16).padStart(2, '0'));
