/** A lock that many readers, or one writer, have at a time. */
import type { RecipeClient } from './client.ts';
import { waitInLine } from './line.ts';
import type { Lock } from './lock.ts';

/** The session and the number follow the word. An id may contain it, too. */
const WRITER = /-write-[^-]+-\d+$/;

/** A reader waits for writers only: it watches the last one before it. */
export async function acquireReadLock(zk: RecipeClient, folder: string, id: string): Promise<Lock> {
  const { token, end } = await waitInLine(zk, folder, `${id}-read`, (name) => WRITER.test(name));
  return { token, release: end };
}

/** A writer waits for all readers and writers before it. */
export async function acquireWriteLock(zk: RecipeClient, folder: string, id: string): Promise<Lock> {
  const { token, end } = await waitInLine(zk, folder, `${id}-write`);
  return { token, release: end };
}
