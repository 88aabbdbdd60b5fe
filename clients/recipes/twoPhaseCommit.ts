/** Two-phase commit: several sites do something, or none of them does. */
import { again, commitOnce, isError, type RecipeClient, watchUntil } from './client.ts';

type Vote = 'commit' | 'abort';

/** The coordinator asks the sites. @param path - Of a new znode, which gets one child for each site. */
export async function askSites(zk: RecipeClient, path: string, sites: readonly string[]): Promise<void> {
  await commitOnce(zk, `${path}-asking`, (changes) =>
    sites.reduce((all, site) => all.create(`${path}/${site}`), changes.create(path)),
  );
}

/** A site votes once, and must be able to do both from then on. @returns What was decided. */
export async function vote(zk: RecipeClient, path: string, site: string, own: Vote): Promise<Vote> {
  await writeFirst(zk, `${path}/${site}`, own);
  return await watchUntil(zk, async () => asVote((await zk.getData(path, true)).data));
}

/**
 * The coordinator waits for the votes. If it dies, the sites wait, until another client calls this.
 *
 * @returns What was decided.
 */
export async function decide(zk: RecipeClient, path: string, sites: readonly string[]): Promise<Vote> {
  const all = await watchUntil(zk, async () => {
    const votes: (Vote | null)[] = [];
    for (const site of sites) votes.push(asVote((await zk.getData(`${path}/${site}`, true)).data));
    if (votes.includes('abort')) return 'abort';
    return votes.includes(null) ? null : 'commit';
  });
  await writeFirst(zk, path, all);
  return (await again(zk, () => zk.getData(path))).data === 'commit' ? 'commit' : 'abort';
}

const asVote = (data: string | null): Vote | null => (data === 'commit' || data === 'abort' ? data : null);

/** The first one to write decides: version 0 exists once. */
async function writeFirst(zk: RecipeClient, path: string, data: Vote): Promise<void> {
  try {
    await again(zk, () => zk.setData(path, data, 0));
  } catch (error) {
    if (!isError(error, 'BADVERSION')) throw error;
  }
}
