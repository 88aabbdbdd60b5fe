/** What the servers of a live ensemble are to its clients. */
import { servingMode } from '../../model/server/portAnswers.ts';
import { isServing, type Server } from '../../model/index.ts';

/** @param server - Null: it is down. */
export const modeOf = (server: Readonly<Server> | null): string =>
  server === null ? 'down' : servingMode(server);

export const leaderAmong = (running: readonly Readonly<Server>[]): Readonly<Server> | undefined =>
  running
    .filter(
      (server) => isServing(server) && (server.role.kind === 'leading' || server.role.kind === 'standalone'),
    )
    .sort((a, b) => b.currentEpoch - a.currentEpoch)[0];
