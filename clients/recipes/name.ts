/** A name that one client has at a time: an ephemeral znode. */
import { again, isError, type RecipeClient, settle, watchUntil } from './client.ts';

export interface Name {
  /** Larger than that of each owner before. */
  readonly token: number;
  /** @returns Whether this client certainly had the name until now. */
  readonly giveUp: () => Promise<boolean>;
}

/** Resolves once no other client has the name. All that wait are woken each time: the herd. */
export async function ownName(zk: RecipeClient, path: string, data = ''): Promise<Name> {
  for (;;) {
    try {
      await again(zk, () => zk.create(path, data, { ephemeral: true }));
    } catch (error) {
      if (!isError(error, 'NODEEXISTS')) throw error;
    }
    // It may be our own, created by a request whose reply was lost.
    const stat = await again(zk, () => zk.exists(path));
    if (stat?.ephemeralOwner === zk.session)
      return { token: stat.czxid, giveUp: () => giveUp(zk, path, stat.czxid) };
    await watchUntil(zk, async () => ((await zk.exists(path, true)) === null ? true : null));
  }
}

/** A delete without a reply must not simply be repeated: the znode may belong to the next owner by then. */
async function giveUp(zk: RecipeClient, path: string, token: number): Promise<boolean> {
  while ((await again(zk, () => zk.exists(path)))?.czxid === token) {
    try {
      await zk.delete(path);
      return true;
    } catch (error) {
      if (!isError(error, 'CONNECTIONLOSS') && !isError(error, 'NONODE')) throw error;
    }
    await settle(zk, path);
  }
  return false;
}
