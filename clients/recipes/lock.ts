/** A lock that one client has at a time. */
import type { RecipeClient } from './client.ts';
import { waitInLine } from './line.ts';

export interface Lock {
  /**
   * Pass it on with each request to what the lock protects, which must refuse a smaller one than it has seen. A holder that was paused may
   * believe that it has the lock after its session has expired; only this makes it harmless.
   */
  readonly token: number;
  /** @returns Whether this client certainly had the lock until now. */
  readonly release: () => Promise<boolean>;
}

/**
 * Waits for a lock that clients get in the order in which they asked.
 *
 * @param folder - A znode that exists.
 * @param id - No other client may have it.
 */
export async function acquireLock(zk: RecipeClient, folder: string, id: string): Promise<Lock> {
  const { token, end } = await waitInLine(zk, folder, id);
  return { token, release: end };
}
