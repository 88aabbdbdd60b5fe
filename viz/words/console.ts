/** Words of the console: English. Its commands are the same in all languages. */
import type { Speaker } from '../experiment/console/command.ts';

export const consoleInEnglish = {
  title: 'Console',
  hint: 'kill 3, create /a x, help',
  verbs: (p: { verbs: readonly string[] }) =>
    `Verbs ("help cut" shows the arguments of one): ${p.verbs.join(', ')}`,
  speaks: (p: Speaker) =>
    p.through === null
      ? `Requests come from ${p.client}.`
      : `Requests of ${p.client} go to server ${p.through}.`,
  session: (p: { client: number | string; session: string; server: number | null }) =>
    `client ${p.client}, session ${p.session}, ${p.server === null ? 'disconnected' : `server ${p.server}`}`,
  noSessions: 'No client has a session.',
  noServer: 'No server that this client could ask is serving.',
  tooMany: (p: { count: number; max: number }) =>
    `That is ${p.count} znodes; the console deletes at most ${p.max} at once.`,
};
