/** The four-letter words that a release knows. Source: `FourLetterCommands`. */
import type { Release, Server } from '../../../model/index.ts';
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

/** The first release of the 3.4 line that has a whitelist is 3.4.10. */
const WHITELIST_PATCH = 10;

/**
 * @param whitelist - The value of `4lw.commands.whitelist`, if it is set. Without it and without a `zoo.cfg`, each word is answered.
 * @returns What a server says to a word that it does not execute; null if it executes it.
 */
export function refusalOfWord(
  word: FourLetterWord,
  { config, release: { name } }: Readonly<Server>,
  whitelist: string | undefined,
): string | null {
  const isOld = minorOf(name) === 4;
  if (isOld && Number(name.split('.')[2]) < WHITELIST_PATCH) return null;
  const listed = whitelist?.split(',').map((entry) => entry.trim());
  const isOnByDefault = !followsFile(config) || (isOld && word !== 'wchc' && word !== 'wchp');
  const isListed = listed === undefined ? isOnByDefault : listed.includes('*') || listed.includes(word);
  // `zkServer.sh status` needs the first, and a client in read-only mode the second.
  const isNeeded = word === 'srvr' || (word === 'isro' && config.process.readOnlyMode);
  return isListed || isNeeded ? null : `${word} is not executed because it is not in the whitelist.\n`;
}
