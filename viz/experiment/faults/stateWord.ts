/** The state of a server in one word. */
import type { Lab } from '../../state/lab.ts';
import { lookOf, type ServerView } from '../../trace/serverView.ts';

export function stateWord({ words }: Pick<Lab, 'words'>, server: ServerView): string {
  const look = lookOf(server);
  // ZooKeeper's names of states are the same in each language.
  return look === 'LOOKING' || look === 'OBSERVING' ? look : words.value.looks[look];
}
