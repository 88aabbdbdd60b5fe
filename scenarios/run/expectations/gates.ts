/** Which servers pass the gate of a wait, and why the others do not. */
import {
  type ProbeFailure,
  readsClientPort,
  reportedMode,
  servingMode,
} from '../../../model/server/portAnswers.ts';
import type { ProcessId } from '../../../sim/index.ts';
import type { Gate } from '../../story/words/vocabulary.ts';
import { servingServers, writableLeader } from '../outages/service.ts';
import { serverAt, type ZabStates } from '../serverFacts.ts';

/** @returns Why a server that runs fails the probe of its client port; null if it passes. */
export function probeFailure(gate: Gate, id: ProcessId, states: ZabStates): ProbeFailure | null {
  const server = serverAt(states, id);
  // The kernel accepts a connection, whatever the process does.
  if (server === null || (gate !== 'ruok' && gate !== 'srvr')) return null;
  if (states.isPaused(id)) return 'paused';
  if (!readsClientPort(server)) return 'loading';
  if (gate === 'ruok' || reportedMode(server) !== 'looking') return null;
  return servingMode(server) === 'leader' && !server.config.leaderServes ? 'leaderServes' : 'notServing';
}

/** For `serving`, a leader with `leaderServes=no` counts while a write can succeed through its learners. */
export function passingServers(gate: Gate, states: ZabStates): readonly ProcessId[] {
  if (gate === 'serving') return writableLeader(states) === null ? [] : servingServers(states);
  return states.servers.filter(
    (id) => serverAt(states, id) !== null && probeFailure(gate, id, states) === null,
  );
}
