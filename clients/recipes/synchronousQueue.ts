/** A queue that can be used once all its members are there. */
import { enterTogether } from './barrier.ts';
import { ensure, type RecipeClient } from './client.ts';
import { put, take } from './queue.ts';

export interface SynchronousQueue {
  put(item: string): Promise<void>;
  take(): Promise<string>;
}

/** Resolves once all members have joined. */
export async function joinQueue(
  zk: RecipeClient,
  folder: string,
  id: string,
  members: number,
): Promise<SynchronousQueue> {
  const [barrier, queue] = [`${folder}/members`, `${folder}/items`];
  for (const path of [barrier, queue]) await ensure(zk, path);
  await enterTogether(zk, barrier, id, members);
  return { put: (item) => put(zk, queue, id, item), take: () => take(zk, queue, id) };
}
