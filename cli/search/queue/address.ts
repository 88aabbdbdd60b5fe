/** The address of Redis. Its password is never printed, however it is written. */
import { InputError } from '../../terminal/errors.ts';
import type { Io } from '../../terminal/io.ts';
import { ifPossible } from '../../../sim/data/thrown.ts';

export interface RedisAddress {
  /** For the client. */
  readonly url: string;
  /** With the word PASSWORD in place of a password. */
  readonly shown: string;
  readonly database: number;
}

/** A password may contain any character, so the host begins after the last `@`. */
const ADDRESS =
  /^(rediss?):\/\/(?:([^:]*?)(?::(.*))?@)?(\[[\da-f:.]+\]|[\w.-]+)(:\d{1,5})?(?:\/(\d{0,5}))?(\?[^@]*)?$/is;

/** @param typed - The value of `--queue`; ZABLAB_QUEUE is used without it. @returns Null if neither is given. @throws InputError if it is wrong. */
export function redisAddress(typed: string | undefined, env: Io['env']): RedisAddress | null {
  const text = typed ?? (env['ZABLAB_QUEUE'] || null);
  if (text === null) return null;
  const [, given, user, password, host, port = '', path = '', query = ''] = ADDRESS.exec(text.trim()) ?? [];
  if (given === undefined || host === undefined || Number(port.slice(1)) > 65_535)
    throw new InputError({
      id: 'wrong.queue',
      params: { option: typed === undefined ? 'ZABLAB_QUEUE' : '--queue' },
    });
  const scheme = given.toLowerCase();
  const options = new URLSearchParams(query);
  const database = Number(path || options.get('db')) || 0;
  // `redis://SECRET@host` has a password and no user.
  const [name = '', secret = options.get('password')] =
    password === undefined ? ['', user] : [user, password];
  const place = `${host}${port}${database === 0 ? '' : `/${database}`}`;
  const identity = (word: string): string => (secret === null ? '' : `${encoded(name)}:${word}@`);
  return {
    url: `${scheme}://${identity(encoded(secret ?? ''))}${place}${query}`,
    shown: `${scheme}://${identity('PASSWORD')}${place}`,
    database,
  };
}

/** `%2F` is a slash; a `%` that begins no such code stands for itself. */
const encoded = (text: string): string =>
  encodeURIComponent(ifPossible(() => decodeURIComponent(text)) ?? text);
