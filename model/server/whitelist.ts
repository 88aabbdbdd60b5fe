/** Which four-letter words a server executes. */
import { isEarlier } from '../releaseOrder.ts';

export const WHITELIST = '4lw.commands.whitelist';

/**
 * @param whitelist - The value of that setting, if there is one. `srvr` needs no entry.
 *
 * Source: `FourLetterCommands.isEnabled`; in 3.4, `ServerCnxn.isEnabled`.
 */
export function isWhitelisted(word: string, release: string, whitelist: string | undefined): boolean {
  if (word === 'srvr' || isEarlier(release, '3.4.10')) return true;
  if (whitelist === undefined) return isEarlier(release, '3.5.0') && word !== 'wchc' && word !== 'wchp';
  return whitelist.split(',').some((entry) => [word, '*'].includes(entry.trim()));
}
