/** A lock that many readers, or one writer, have at a time. */
import type { RecipeClient } from './client.ts';
import { waitInLine } from './line.ts';
import type { Lock } from './lock.ts';

/** A reader waits for writers only: it watches the last one before it. */
export async function acquireReadLock(zk: RecipeClient, folder: string, id: string): Promise<Lock> {
  const { token, end } = await waitInLine(zk, folder, `${id}-read`, (name) => name.includes('-write-'));
  return { token, release: end };
}

export async function acquireWriteLock(zk: RecipeClient, folder: string, id: string): Promise<Lock> {
  const { token, end } = await waitInLine(zk, folder, `${id}-write`);
  return { token, release: end };
}
