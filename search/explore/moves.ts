/** What can happen next in a state from outside: the bounded faults and writes, and what ends a fault. */
import type { ZabProcess } from '../../model/index.ts';
import type { Fault, ProcessId, ProcessStates } from '../../sim/index.ts';
import { leftOf, spent } from './bound.ts';

export interface OutsideMove {
  readonly fault: Fault;
  /** What is left of the bound afterwards. */
  readonly budget: number;
}

/** Who takes part in a search. */
export interface Cast {
  readonly servers: readonly ProcessId[];
  /** The client that writes. */
  readonly client: ProcessId;
  /** The server that it writes through, as long as that runs. */
  readonly through: ProcessId;
}

/** The one znode that a search writes. */
export const WRITTEN_PATH = '/explored';

/** @returns The same list for the same state: a place in it names the move. */
export function outsideMoves(
  states: ProcessStates<ZabProcess>,
  budget: number,
  { servers, client, through }: Cast,
): readonly OutsideMove[] {
  const moves: OutsideMove[] = [];
  const isRunning = (id: ProcessId): boolean => states.stateOf(id) !== null;
  const isCut = servers.some((a) =>
    servers.some((b) => a !== b && isRunning(a) && isRunning(b) && !states.isLinked(a, b)),
  );
  for (const process of servers) {
    if (!isRunning(process)) {
      moves.push({ fault: { kind: 'start', process }, budget });
      continue;
    }
    if (leftOf(budget, 'crashes') > 0)
      moves.push({ fault: { kind: 'kill', process }, budget: spent(budget, 'crashes') });
    if (leftOf(budget, 'powerFailures') > 0)
      moves.push({
        fault: { kind: 'powerOff', process, unsynced: 'lost' },
        budget: spent(budget, 'powerFailures'),
      });
    if (leftOf(budget, 'partitions') > 0 && !isCut)
      moves.push({
        fault: { kind: 'partition', sides: [[process], servers.filter((other) => other !== process)] },
        budget: spent(budget, 'partitions'),
      });
  }
  if (isCut) moves.push({ fault: { kind: 'heal', between: 'all' }, budget });
  const writes = leftOf(budget, 'writes');
  const about = isRunning(through) ? through : servers.find(isRunning);
  if (writes > 0 && about !== undefined) {
    const command = {
      do: 'write',
      path: WRITTEN_PATH,
      value: String(writes),
      count: 1,
      window: 1,
      session: 'kept',
    };
    moves.push({
      fault: { kind: 'command', process: client, command, about },
      budget: spent(budget, 'writes'),
    });
  }
  return moves;
}
