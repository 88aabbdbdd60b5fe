/** Numbers that no client gets twice. */
import { again, deleteOnce, type RecipeClient } from './client.ts';
import { numberIn } from './line.ts';

/** There are gaps: where a reply is lost, so is a number. A folder has 2,147,483,647 of them. */
export async function newId(zk: RecipeClient, folder: string): Promise<number> {
  const path = await again(zk, () => zk.create(`${folder}/id-`, '', { ephemeral: true, sequential: true }));
  // The folder continues counting.
  await deleteOnce(zk, path);
  return numberIn(path);
}
