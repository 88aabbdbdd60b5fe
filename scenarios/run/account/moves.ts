/** Clients that `moveClient` has sent to other servers. A move has happened once its client is connected to one of them. */
import type { ClientName } from '../../../model/client/faults/clientFault.ts';
import { isNamed } from '../../../model/client/faults/clientLinks.ts';
import type { Caller } from '../../../model/client/outcomes/requests.ts';
import type { ProcessId } from '../../../sim/index.ts';

export interface Move {
  /** The process that got the command. */
  readonly process: ProcessId;
  readonly client: ClientName;
  /** As the command has them: none for a word such as `leader`. */
  readonly named: readonly ProcessId[];
  readonly servers: readonly ProcessId[];
}

const isOf = ({ process, client }: Move, caller: Caller): boolean =>
  caller.process === process && isNamed(caller, client);

export const hasArrived = (move: Move, caller: Caller): boolean =>
  isOf(move, caller) && caller.connectedUs !== null && move.servers.includes(caller.server);

/** A client of a story tries the server once, and then any other. Clients outside keep to theirs. */
export const isOver = (move: Move, caller: Caller): boolean =>
  hasArrived(move, caller) || (isOf(move, caller) && caller.id < 0 && caller.connectedUs !== null);

export const replaces = (later: Move, move: Move): boolean =>
  later.process === move.process &&
  (later.client === 'all' || later.client === move.client) &&
  !move.servers.every((server) => later.servers.includes(server));
