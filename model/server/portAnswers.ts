/** What the client port of a running server answers to a probe. The gates of stories and the four-letter words both ask here. */
import type { Server } from './server.ts';
import { isInError, isServing, servesClients } from './serving.ts';

const MODES = {
  looking: 'looking',
  following: 'follower',
  leading: 'leader',
  observing: 'observer',
  standalone: 'standalone',
} as const;

/** @returns The role in which its request processors run, whether or not it takes clients; `looking` if they do not run. */
export const servingMode = (server: Readonly<Server>) =>
  isServing(server) && !isInError(server) ? MODES[server.role.kind] : 'looking';

/**
 * @returns The mode that `srvr` prints; `looking` for "not currently serving requests". The port knows only the ZooKeeperServer that was
 *   handed to it, and a leader with `leaderServes=no` keeps its own to itself.
 *
 * Source: `AbstractFourLetterCommand.isZKServerRunning`, `Leader.lead`, `ReadOnlyZooKeeperServer.startup`.
 */
export function reportedMode(server: Readonly<Server>) {
  if (server.service.isReadOnly) return 'read-only';
  return servesClients(server) ? servingMode(server) : 'looking';
}

/**
 * @returns Whether it reads from its client port, as `ruok` needs. Each server binds the port first, so the kernel accepts connections.
 *   A member of an ensemble starts the threads that read them after it has loaded its data, and a standalone server before.
 *
 * Source: `QuorumPeer.start`, `NIOServerCnxnFactory.startup`.
 */
export const readsClientPort = ({ isLoading, config }: Readonly<Server>): boolean =>
  !isLoading || config.isStandalone;

/** Why a server that runs does not pass `srvr` or `ruok`. */
export type ProbeFailure = 'paused' | 'loading' | 'notServing' | 'leaderServes';
