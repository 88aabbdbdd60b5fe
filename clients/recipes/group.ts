/** Group membership: which clients are there. Also a registry of services, if members give their addresses. */
import { again, isError, type RecipeClient } from './client.ts';
import { type Name, ownName } from './name.ts';

/** A member that dies leaves when its session expires. @param address - Or whatever others need to know. */
export const joinGroup = (zk: RecipeClient, group: string, name: string, address = ''): Promise<Name> =>
  ownName(zk, `${group}/${name}`, address);

/**
 * The members now, and again after each change; quick changes are seen as one. A member can be dead for as long as its session lasts, so a request
 * to it may fail: ask another one.
 *
 * @returns Addresses by name.
 */
export async function* membersOf(
  zk: RecipeClient,
  group: string,
): AsyncGenerator<ReadonlyMap<string, string>> {
  for (;;) {
    const names = await again(zk, () => zk.getChildren(group, true));
    const members = new Map<string, string>();
    for (const name of names.toSorted()) {
      const address = await addressOf(zk, `${group}/${name}`);
      if (address !== null) members.set(name, address);
    }
    yield members;
    await zk.nextEvent();
  }
}

/** @returns Null if it has left since. */
async function addressOf(zk: RecipeClient, path: string): Promise<string | null> {
  try {
    return (await again(zk, () => zk.getData(path))).data ?? '';
  } catch (error) {
    if (isError(error, 'NONODE')) return null;
    throw error;
  }
}
