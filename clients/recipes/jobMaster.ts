/** A job that one of several clients does. When that one fails, another takes over. */
import { type RecipeClient, sessionExpired } from './client.ts';
import { becomeLeader } from './election.ts';

/** What the master does again and again. @param term - What it commands must refuse a smaller one. @returns Whether the job is done. */
type Step = (term: number) => Promise<boolean>;

/**
 * A master that is cut off stops before the next step: its session may expire, and then another client is master.
 *
 * @returns Once the job is done.
 */
export async function doAsMaster(zk: RecipeClient, folder: string, id: string, step: Step): Promise<void> {
  const { term, resign } = await becomeLeader(zk, folder, id);
  do {
    while (zk.state === 'CONNECTING') await zk.nextEvent();
    if (zk.state !== 'CONNECTED') throw sessionExpired('another client is master');
  } while (!(await step(term)));
  await resign();
}
