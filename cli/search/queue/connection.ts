/** A connection to Redis that outlasts its restarts, and a plain line for each way in which it can fail. */
import type { Context } from '../../terminal/context.ts';
import { InputError } from '../../terminal/errors.ts';
import type { RedisAddress } from './address.ts';
import type { QueuePackages, RedisClient } from './packages.ts';

const CONNECT_MS = 5_000;
const RETRY_MS = 500;
const PING_MS = 5_000;
/** An error that comes this often, over at least `forMs` and with no longer pause than `pauseMs`, will not go away by itself. */
const REPEATED = { times: 3, forMs: 2_000, pauseMs: 40_000 };

export interface Connection {
  readonly client: RedisClient;
  /** Rejects when Redis refuses a command for good or again and again, or has been away for too long. */
  readonly lost: Promise<never>;
  /** For errors that a library reports. */
  readonly onError: (error: unknown) => void;
  close(): void;
}

/** @param patienceMs - How long Redis may be away once it has answered. @throws InputError if no such server answers. */
export async function connect(
  address: RedisAddress,
  { Redis }: QueuePackages,
  patienceMs: number,
  context: Context,
): Promise<Connection> {
  const queue = address.shown;
  const say = (id: 'queue.away' | 'queue.back'): void =>
    context.io.stderr.write(`${context.text({ id, params: { queue } })}\n`);
  let state: 'new' | 'ready' | 'away' | 'closed' = 'new';
  let giveUp: NodeJS.Timeout | undefined;
  let last: unknown = null;
  const client = new Redis(address.url, {
    lazyConnect: true,
    maxRetriesPerRequest: null,
    connectTimeout: CONNECT_MS,
    disconnectTimeout: 0,
    retryStrategy: () => (state === 'ready' || state === 'away' ? RETRY_MS : null),
  });
  let lose: (error: unknown) => void = () => {};
  const lost = new Promise<never>((_, reject) => {
    lose = reject;
  });
  // It may be lost while nothing waits.
  lost.catch(() => {});
  const repeats = new Repeats();
  const onError = (error: unknown): void => {
    last = error;
    if (isFinal(error)) lose(problemOf(error, address));
    else if (state === 'ready' && !isOfLostJob(error) && repeats.add(textOf(error)))
      lose(refusalOf(error, address));
  };
  client.on('error', onError);
  client.on('close', () => {
    if (state !== 'ready') return;
    state = 'away';
    repeats.clear();
    say('queue.away');
    if (Number.isFinite(patienceMs))
      giveUp = setTimeout(
        () => lose(new InputError({ id: 'wrong.queueGone', params: { queue } })),
        patienceMs,
      );
  });
  client.on('ready', () => {
    if (state !== 'away') return;
    state = 'ready';
    clearTimeout(giveUp);
    say('queue.back');
  });
  // A frozen server closes no connection. The timer of ioredis's `socketTimeout` would outlive its socket, and end the next one.
  let isSilent = false;
  const onAnswer = (): void => {
    isSilent = false;
  };
  const pinging = setInterval(() => {
    if (isSilent) return client.disconnect(true);
    isSilent = true;
    client.ping().then(onAnswer, onAnswer);
  }, PING_MS);
  const close = (): void => {
    state = 'closed';
    clearInterval(pinging);
    clearTimeout(giveUp);
    client.disconnect();
  };
  // Another kind of server may accept the connection and never answer.
  giveUp = setTimeout(() => lose(new Error('ETIMEDOUT')), CONNECT_MS + RETRY_MS);
  try {
    // The client would continue in database 0 if the one that is named does not exist.
    const selected = client
      .connect()
      .then(() => (address.database === 0 ? null : client.select(address.database)))
      // A user of Redis may lack the permission for it.
      .then(() => client.info('cluster').catch(() => ''));
    if (/^cluster_enabled:1/m.test(await Promise.race([selected, lost]))) throw new Error('cluster mode');
  } catch (error) {
    close();
    throw problemOf(last ?? error, address);
  }
  clearTimeout(giveUp);
  state = 'ready';
  return { client, lost, onError, close };
}

class Repeats {
  private readonly seen = new Map<string, { times: number; firstMs: number; lastMs: number }>();

  /** @returns Whether this error has repeated for long enough. */
  add(text: string): boolean {
    const nowMs = performance.now();
    for (const [old, { lastMs }] of this.seen) if (nowMs - lastMs > REPEATED.pauseMs) this.seen.delete(old);
    const { times, firstMs } = this.seen.get(text) ?? { times: 0, firstMs: nowMs };
    this.seen.set(text, { times: times + 1, firstMs, lastMs: nowMs });
    return times + 1 >= REPEATED.times && nowMs - firstMs >= REPEATED.forMs;
  }

  clear(): void {
    this.seen.clear();
  }
}

const textOf = (error: unknown): string => (error instanceof Error ? error.message : String(error));

const isFinal = (error: unknown): boolean =>
  /^(?:OOM|NOAUTH|WRONGPASS|NOPERM|READONLY)\b/.test(textOf(error));

/** Redis has evicted a job or its lock. BullMQ says so for as long as the chunk runs, and the campaign adds it again. */
const isOfLostJob = (error: unknown): boolean =>
  /^(?:could not renew lock|Missing (?:key|lock)|Lock mismatch) for job /.test(textOf(error));

/** Quotes what Redis has answered. */
function refusalOf(error: unknown, { shown: queue }: RedisAddress): InputError {
  // Redis repeats the arguments of a command that it does not know, which may be the password.
  const text = textOf(error).replace(/,? with args beginning with.*| script: [\da-f]{40}.*/s, '');
  if (/^(?:CROSSSLOT|MOVED|CLUSTERDOWN)\b|cluster mode/.test(text))
    return new InputError({ id: 'wrong.queueCluster', params: { queue } });
  return new InputError({ id: 'wrong.queueRefuses', params: { queue, text } });
}

function problemOf(error: unknown, address: RedisAddress): InputError {
  const { shown: queue, url } = address;
  const text = textOf(error);
  // The text of a server may repeat the command, and so the password.
  const why = (error as NodeJS.ErrnoException).code ?? /^[\w ]*/.exec(text)?.[0].trim() ?? '';
  if (/^(?:NOAUTH|WRONGPASS)\b|without any password|invalid.*password/i.test(text))
    return new InputError({ id: 'wrong.queuePassword', params: { queue } });
  if (text.startsWith('OOM')) return new InputError({ id: 'wrong.queueFull', params: { queue } });
  if (text.includes('DB index')) return new InputError({ id: 'wrong.queueDatabase', params: { queue } });
  if ((error as Error).name === 'ReplyError' || text === 'cluster mode') return refusalOf(error, address);
  const isOfTls = url.startsWith('rediss:') && !['ECONNREFUSED', 'ENOTFOUND', 'EAI_AGAIN'].includes(why);
  return new InputError({ id: isOfTls ? 'wrong.queueTls' : 'wrong.queueAbsent', params: { queue, why } });
}
