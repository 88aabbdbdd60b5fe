/** The state of a server in one word. */
import type { Lab } from '../../state/lab.ts';
import { lookOf, type ServerView } from '../../trace/serverView.ts';

export function stateWord({ words }: Pick<Lab, 'words'>, server: ServerView): string {
  const look = lookOf(server);
  return words.value.looks[look].split(/[:：]/u)[0] ?? look;
}
