/** Names of connections that do not depend on the order in which they were opened, as their numbers do. */
import type { Connection } from '../../sim/network/connectionState.ts';
import type { NameOf } from './stateHash.ts';

/** Smaller keys are not connections: a process, or nothing. */
const CONNECTION_MIN = 65_536;
const CLOSED = -2;

/**
 * @param open - Oldest first.
 * @returns Names by ends and port; of two connections that have these in common, the older one is first.
 */
export function namesAmong(open: readonly Connection[]): NameOf {
  const names: number[] = [];
  for (const { initiator, acceptor, port } of open) {
    let name = CONNECTION_MIN + ((initiator * 64 + acceptor) * 128 + port.charCodeAt(0)) * 16;
    while (names.includes(name)) name++;
    names.push(name);
  }
  return (id) => {
    if (id < CONNECTION_MIN) return id;
    for (let index = 0; index < open.length; index++)
      if ((open[index] as Connection).id === id) return names[index] as number;
    return CLOSED;
  };
}
