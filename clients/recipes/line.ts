/**
 * Clients stand in line: each has an ephemeral znode with a number, and watches only the one before it, so that one departure wakes one client.
 *
 * Source: "ZooKeeper Recipes and Solutions", locks and leader election.
 */
import { again, deleteOnce, isError, type RecipeClient, sessionExpired, settle } from './client.ts';

/** It is this client's turn. */
export interface Turn {
  /** Larger than that of everyone whose turn it was before: the zxid of the znode. */
  readonly token: number;
  /** @returns Whether it was certainly this client's turn until now. */
  readonly end: () => Promise<boolean>;
}

/**
 * @param id - With the session, it marks our znode when the reply to `create` is lost.
 * @param blocks - Whether a client before this one must leave first.
 */
export async function waitInLine(
  zk: RecipeClient,
  folder: string,
  id: string,
  blocks: (name: string) => boolean = () => true,
): Promise<Turn> {
  const mine = await join(zk, folder, `${id}-${zk.session}`);
  for (;;) {
    const names = await numbered(zk, folder);
    const place = names.indexOf(mine);
    if (place < 0) throw sessionExpired(`${folder}/${mine} is gone`);
    const before = names.slice(0, place).findLast(blocks);
    if (before === undefined) {
      const path = `${folder}/${mine}`;
      const stat = await again(zk, () => zk.exists(path));
      if (stat !== null) return { token: stat.czxid, end: () => deleteOnce(zk, path) };
    } else if ((await again(zk, () => zk.exists(`${folder}/${before}`, true))) !== null) {
      // Whatever happened, the line is read again: who left may have been waiting, too.
      await zk.nextEvent();
    }
  }
}

async function join(zk: RecipeClient, folder: string, id: string): Promise<string> {
  for (;;) {
    try {
      const path = await zk.create(`${folder}/${id}-`, '', { ephemeral: true, sequential: true });
      return path.slice(folder.length + 1);
    } catch (error) {
      if (!isError(error, 'CONNECTIONLOSS')) throw error;
    }
    // The znode may exist, or may still be created.
    await settle(zk, folder);
    const found = (await numbered(zk, folder)).find((name) => name.startsWith(`${id}-`));
    if (found !== undefined) return found;
  }
}

const DIGITS = 10;

export const numberIn = (name: string): number => Number(name.slice(-DIGITS));

/** @returns Names in the order of their numbers: what stands before the numbers differs. */
export async function numbered(zk: RecipeClient, folder: string, watch = false): Promise<readonly string[]> {
  const names = await again(zk, () => zk.getChildren(folder, watch));
  return names.toSorted((a, b) => numberIn(a) - numberIn(b));
}
