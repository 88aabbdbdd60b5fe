/** Barriers: clients wait for each other. */
import { deleteOnce, ensure, type RecipeClient, settle, watchUntil } from './client.ts';
import { ownName } from './name.ts';

/** Makes `passBarrier` wait. */
export const closeBarrier = (zk: RecipeClient, path: string): Promise<void> => ensure(zk, path);

/** Lets all waiting clients pass. */
export const openBarrier = (zk: RecipeClient, path: string): Promise<unknown> => deleteOnce(zk, path);

/** Resolves once the barrier is open. */
export async function passBarrier(zk: RecipeClient, path: string): Promise<void> {
  // A server that is cut off may not know yet that the barrier is closed.
  await settle(zk, path);
  await watchUntil(zk, async () => ((await zk.exists(path, true)) === null ? true : null));
}

const READY = 'ready';

/** Resolves once `size` clients have entered. A barrier can be used once. */
export async function enterTogether(
  zk: RecipeClient,
  barrier: string,
  id: string,
  size: number,
): Promise<void> {
  await ownName(zk, `${barrier}/member-${id}`);
  const isComplete = await watchUntil(zk, async () => {
    const names = await zk.getChildren(barrier, true);
    if (names.includes(READY)) return 'known';
    return names.length >= size ? 'new' : null;
  });
  // From now on, clients that leave change nothing.
  if (isComplete === 'new') await ensure(zk, `${barrier}/${READY}`);
}

/** Resolves once all have left. Who dies has left, too. */
export async function leaveTogether(zk: RecipeClient, barrier: string, id: string): Promise<void> {
  await deleteOnce(zk, `${barrier}/member-${id}`);
  await watchUntil(zk, async () =>
    (await zk.getChildren(barrier, true)).every((name) => name === READY) ? true : null,
  );
}
