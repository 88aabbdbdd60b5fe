/** The four-letter words that a release knows. Source: `FourLetterCommands`. */
import type { Release } from '../../../model/index.ts';

export const fourLetterWords = [
  'ruok',
  'isro',
  'srvr',
  'stat',
  'cons',
  'mntr',
  'conf',
  'envi',
  'dump',
  'wchs',
  'wchc',
  'wchp',
  'crst',
  'srst',
  'gtmk',
  'stmk',
  'dirs',
  'hash',
] as const;

export type FourLetterWord = (typeof fourLetterWords)[number];

/** Minor version in which a word was added, where it was not always there. */
const since: Partial<Readonly<Record<FourLetterWord, number>>> = { dirs: 5, hash: 6 };

export const minorOf = (release: Release): number => Number(release.split('.')[1]);

export const isFourLetterWord = (word: string, release: Release): word is FourLetterWord => {
  const known = fourLetterWords.find((one) => one === word);
  return known !== undefined && (since[known] ?? 0) <= minorOf(release);
};
