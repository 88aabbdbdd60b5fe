/** Clients to which something is owed once faults have ended. */
import type { ProcessStates } from '../../sim/index.ts';
import type { Caller } from '../client/outcomes/requests.ts';
import { asServer, type ZabProcess } from '../server/server.ts';
import type { QuietTail } from './quietTail.ts';
import { bearableUs } from './slowServers.ts';

/** @returns Whether a client runs, and has a fast link in both directions to a server that is left to itself. */
export function isNear(
  { process, server }: Caller,
  { calm, slow, held }: Readonly<QuietTail>,
  states: ProcessStates<ZabProcess>,
): boolean {
  if (calm?.includes(server) !== true || states.stateOf(process) === null || states.isPaused(process))
    return false;
  if (slow.includes(process) || held.includes(process)) return false;
  const client = states.stateOf(process);
  if (client?.kind === 'client' && (client.faults?.isolations.length ?? 0) > 0) return false;
  const limitUs = bearableUs(asServer(states.stateOf(server)));
  return (
    states.isLinked(process, server) &&
    states.isLinked(server, process) &&
    Math.max(states.latencyBoundUs(process, server), states.latencyBoundUs(server, process)) <= limitUs
  );
}
