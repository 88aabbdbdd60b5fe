/** Epochs order only leaders whose quorums meet. Servers with different files, or one that runs standalone, can take writes side by side. */
import type { ProcessStates, SeenObservation } from '../../sim/index.ts';
import { asServer, isStandalone, type Server, type ZabProcess } from '../server/server.ts';
import { isServing } from './reference/standing.ts';
import { canChangeMembers, isQuorum } from './reference/quorums.ts';

/**
 * Server 1 still has its old file without a list, and 2 and 3 elect a leader with the new one.
 *
 * @param seen - `leaderEstablished` or `phaseChanged`.
 * @returns Two servers that take writes, if one of them begins to in this row. One that runs standalone comes first.
 */
export function sideBySide(
  { kind, process }: SeenObservation,
  states: ProcessStates<ZabProcess>,
): readonly [number, number] | null {
  const isAlone = isStandalone(states.stateOf(process));
  const own = kind === 'leaderEstablished' || isAlone ? asServer(states.stateOf(process)) : null;
  if (own === null || !(isAlone || leadsQuorum(own, states))) return null;
  const rival = states.servers.find((id) => {
    const other = id === process ? null : asServer(states.stateOf(id));
    if (other === null || other.role.kind === 'standalone') return other !== null;
    return (
      other.role.kind === 'leading' && (isAlone || haveOtherFiles(own, other)) && leadsQuorum(other, states)
    );
  });
  return rival === undefined ? null : isAlone ? [process, rival] : [rival, process];
}

/** During a `reconfig`, lists differ by design, and other checks apply. */
const haveOtherFiles = (one: Readonly<Server>, other: Readonly<Server>): boolean =>
  !canChangeMembers(one) && one.config.quorum.voters.join() !== other.config.quorum.voters.join();

/** A leader whose followers have left takes no writes, although it has not noticed yet, or has only now got their last ACKs. */
function leadsQuorum(leader: Readonly<Server>, states: ProcessStates<ZabProcess>): boolean {
  const followers = states.servers.filter((id) => {
    const server = asServer(states.stateOf(id));
    const hasHistory = server?.currentEpoch === leader.currentEpoch;
    return hasHistory && server.role.kind === 'following' && server.role.leader === leader.id;
  });
  return isServing(leader) && isQuorum(leader.config.quorum, [leader.id, ...followers]);
}
