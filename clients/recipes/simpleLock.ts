/** The simplest lock: one znode, which all clients watch. Each release wakes all of them, and any may be next. For a few clients. */
import type { RecipeClient } from './client.ts';
import type { Lock } from './lock.ts';
import { ownName } from './name.ts';

/** Waits for a lock that is a single znode; each release wakes all waiting clients. */
export async function acquireSimpleLock(zk: RecipeClient, path: string): Promise<Lock> {
  const { token, giveUp } = await ownName(zk, path);
  return { token, release: giveUp };
}
