/** A connection to Redis, and a plain line for each way in which it can fail. */
import { InputError } from '../../terminal/errors.ts';
import type { QueuePackages, RedisClient } from './packages.ts';

const CONNECT_MS = 5_000;
/** A server that restarts is back by then. */
const RETRY_MS = 500;
const RETRIES_MAX = 20;

export interface Connection {
  readonly client: RedisClient;
  /** Rejects when Redis has gone away and does not come back, or refuses a command for good. */
  readonly lost: Promise<never>;
  /** For errors that a library reports. */
  readonly onError: (error: unknown) => void;
  close(): void;
}

/** @param typed - The value of `--queue`. @throws InputError if no such server answers. */
export async function connect(typed: string, { Redis }: QueuePackages): Promise<Connection> {
  const shown = shownAddress(typed);
  let hasConnected = false;
  let last: unknown = null;
  const client = new Redis(typed, {
    lazyConnect: true,
    maxRetriesPerRequest: null,
    connectTimeout: CONNECT_MS,
    retryStrategy: (attempts) => (hasConnected && attempts <= RETRIES_MAX ? RETRY_MS : null),
  });
  let lose: (error: unknown) => void = () => {};
  const lost = new Promise<never>((_, reject) => {
    lose = reject;
  });
  // It may be lost while nothing waits.
  lost.catch(() => {});
  const onError = (error: unknown): void => {
    last = error;
    if (isFinal(error)) lose(problemOf(error, shown));
  };
  client.on('error', onError);
  client.on('end', () => lose(problemOf(hasConnected ? null : last, shown)));
  try {
    await client.connect();
    hasConnected = true;
  } catch (error) {
    client.disconnect();
    throw problemOf(last ?? error, shown);
  }
  return { client, lost, onError, close: () => client.disconnect() };
}

const textOf = (error: unknown): string => (error instanceof Error ? error.message : String(error));

const isFinal = (error: unknown): boolean =>
  /^(?:OOM|NOAUTH|WRONGPASS|NOPERM|READONLY)\b/.test(textOf(error));

/** @param error - Null: the connection was lost. */
function problemOf(error: unknown, queue: string): InputError {
  const text = error === null ? '' : textOf(error);
  const code = (error as NodeJS.ErrnoException | null)?.code ?? '';
  if (error === null) return new InputError({ id: 'wrong.queueGone', params: { queue } });
  if (/^(?:NOAUTH|WRONGPASS)\b|without any password|invalid.*password/i.test(text))
    return new InputError({ id: 'wrong.queuePassword', params: { queue } });
  if (text.startsWith('OOM')) return new InputError({ id: 'wrong.queueFull', params: { queue } });
  return new InputError({ id: 'wrong.queueAbsent', params: { queue, why: code === '' ? text : code } });
}

/** @returns The address without its password. @throws InputError if it is not the address of a Redis server. */
export function shownAddress(typed: string): string {
  let url: URL;
  try {
    url = new URL(typed);
  } catch {
    throw new InputError({ id: 'wrong.queue', params: { word: typed } });
  }
  if (!['redis:', 'rediss:'].includes(url.protocol) || url.hostname === '')
    throw new InputError({ id: 'wrong.queue', params: { word: url.password === '' ? typed : url.protocol } });
  return `${url.protocol}//${url.host}`;
}
