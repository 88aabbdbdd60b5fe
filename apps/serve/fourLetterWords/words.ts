/** The four-letter words that a release knows. Source: `FourLetterCommands`. */
import type { Release, Server } from '../../../model/index.ts';
import { isWhitelisted } from '../../../model/server/whitelist.ts';
import { followsFile } from '../../../scenarios/story/inputs/serviceForTests.ts';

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

/**
 * @param whitelist - The value of `4lw.commands.whitelist`, if it is set. Without it and without a `zoo.cfg`, each word is answered.
 * @returns What a server says to a word that it does not execute; null if it executes it.
 */
export function refusalOfWord(
  word: FourLetterWord,
  { config, release: { name } }: Readonly<Server>,
  whitelist: string | undefined,
): string | null {
  const isListed = (whitelist === undefined && !followsFile(config)) || isWhitelisted(word, name, whitelist);
  // A client in read-only mode asks each server whether it accepts writes.
  const isNeeded = word === 'isro' && config.process.readOnlyMode;
  return isListed || isNeeded ? null : `${word} is not executed because it is not in the whitelist.\n`;
}
