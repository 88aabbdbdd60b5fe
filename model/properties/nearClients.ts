/** Clients to which something is owed at this moment. */
import type { ProcessStates } from '../../sim/index.ts';
import { isObstructed, worldOf } from '../../sim/network/obstructions.ts';
import type { Caller } from '../client/outcomes/requests.ts';
import { asServer, type ZabProcess } from '../server/server.ts';
import { hasFault, isFast, STRETCH_MAX, stretchOf } from './hindrances.ts';
import type { QuietTail } from './quietTail.ts';

/** @returns Whether a client runs, is not isolated, and has a fast link in both directions to a calm server. */
export function isNear(
  { process, server }: Pick<Caller, 'process' | 'server'>,
  { calm }: Readonly<QuietTail>,
  states: ProcessStates<ZabProcess>,
): boolean {
  const config = calm?.includes(server) === true ? asServer(states.stateOf(server))?.config : undefined;
  if (config === undefined || states.stateOf(process) === null || states.isPaused(process)) return false;
  return (
    !hasFault('command', process, states) &&
    stretchOf(process, states) <= STRETCH_MAX &&
    isFast(process, server, config, states) &&
    isFast(server, process, config, states) &&
    !states.isHindered(process, server) &&
    !isObstructed(worldOf(states), process, server)
  );
}
