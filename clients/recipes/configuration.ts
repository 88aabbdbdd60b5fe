/** A configuration that many clients read and some change. */
import { again, commitOnce, isError, type RecipeClient } from './client.ts';

/** The configuration now, and again after each change. Quick changes are seen as one, but the last is never missed. */
export async function* configurationOf(zk: RecipeClient, path: string): AsyncGenerator<string> {
  let seen = 0;
  for (;;) {
    const { data, stat } = await again(zk, () => zk.getData(path, true));
    if (stat.mzxid > seen) yield data ?? '';
    seen = stat.mzxid;
    await zk.nextEvent();
  }
}

/**
 * Two clients may change it at once: then one of them reads it again, so that no change is lost.
 *
 * @param id - No other client may have it.
 * @param change - May be called again.
 */
export async function changeConfiguration(
  zk: RecipeClient,
  path: string,
  id: string,
  change: (data: string) => string,
): Promise<void> {
  for (;;) {
    const { data, stat } = await again(zk, () => zk.getData(path));
    try {
      await commitOnce(zk, `${path}-${id}`, (changes) =>
        changes.setData(path, change(data ?? ''), stat.version),
      );
      return;
    } catch (error) {
      if (!isError(error, 'BADVERSION')) throw error;
    }
  }
}
