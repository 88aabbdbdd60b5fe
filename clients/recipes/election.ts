/** Leader election among clients: who is first in line leads. */
import type { RecipeClient } from './client.ts';
import { waitInLine } from './line.ts';

export interface Leadership {
  /** Of this term: larger than that of every leader before. What leaders command must refuse a smaller one. */
  readonly term: number;
  /** @returns Whether this client certainly led until now. */
  readonly resign: () => Promise<boolean>;
}

/** Resolves once this client leads. @param id - No other candidate may have it. */
export async function becomeLeader(zk: RecipeClient, folder: string, id: string): Promise<Leadership> {
  const { token, end } = await waitInLine(zk, folder, id);
  return { term: token, resign: end };
}
