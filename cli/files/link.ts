/** Addresses of the page, with what it should show. */
import { InputError } from '../terminal/errors.ts';
import type { Io } from '../terminal/io.ts';
import { ifPossible, unlessThrown } from '../../sim/data/thrown.ts';

/** The default port of `zablab view`, if it is free. It is fixed so that saved links work again. */
export const DEFAULT_PORT = 4_173;
/** The page's address at the default port. */
export const LOCAL_PAGE = `http://127.0.0.1:${DEFAULT_PORT}/`;
/** Browsers accept longer links; mail programs and chats do not. */
export const LINK_CHARACTERS_MAX = 8_000;

/**
 * @param typed - The value of `--page`; ZABLAB_PAGE is used without it.
 * @returns Null if neither is given.
 * @throws InputError if it is not an address.
 */
export function pageAddress(typed: string | undefined, env: Io['env']): string | null {
  const fromEnvironment = env['ZABLAB_PAGE'] ?? '';
  const word = typed ?? (fromEnvironment === '' ? null : fromEnvironment);
  if (word === null) return null;
  if (!isAddress(word)) {
    const option = typed === undefined ? 'ZABLAB_PAGE' : '--page';
    throw new InputError({ id: 'wrong.page', params: { option, word } });
  }
  return word.replace(/#.*$/s, '');
}

/** What a link may be. `javascript:` and `data:` would run in the page that has the link. */
export const isAddress = (word: string): boolean =>
  ['http:', 'https:', 'file:'].includes(ifPossible(() => new URL(word).protocol) ?? '');

/**
 * Parameters of the page: `story`, `run` or `file`, settings, one `do` for each intervention, and the
 * language.
 */
export type PageParameters = readonly [key: string, value: string][];

/** Everything follows the `#`, so it is not sent to a server. */
export const pageLink = (page: string, shown: PageParameters): string =>
  `${page}#${new URLSearchParams([...shown]).toString()}`;

/** A wrong ZABLAB_PAGE costs only the link of a report. */
export const pageIfValid = (env: Io['env']): string | null =>
  unlessThrown(InputError, () => pageAddress(undefined, env));
