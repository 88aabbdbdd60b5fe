/** What can be seen of the ensemble after some row of the trace. */
import type { QuorumSystem } from '../../model/index.ts';
import type { ProcessId } from '../../sim/index.ts';
import { type ClientView, idleClient } from './clientView.ts';
import { isCut, type NetworkState, quietNetwork } from './networkState.ts';
import { notStarted, type ServerView } from './serverView.ts';
import { noZxids, type ZxidRanges } from './zxidRanges.ts';

export interface ClusterState {
  readonly servers: readonly ServerView[];
  readonly clients: readonly ClientView[];
  readonly network: NetworkState;
  /** Committed transactions, whether or not each server knows it: acknowledged by a quorum, or in the history of an established leader. */
  readonly committed: ZxidRanges;
  /** Those that were confirmed to a client. */
  readonly answered: ZxidRanges;
  readonly lastElection: Election | null;
}

/** A server has counted the votes of a quorum for itself. */
export interface Election {
  readonly row: number;
  readonly leader: ProcessId;
  readonly round: number;
  readonly voters: readonly ProcessId[];
}

/** What does not change during a run. */
export interface Cast {
  readonly servers: readonly { readonly id: ProcessId; readonly isObserver: boolean }[];
  /** Processes of the clients, in the order of their numbers. */
  readonly clients: readonly ProcessId[];
  /** Of each client the name that its story gives it, or its number, from 1. */
  readonly clientLabels: readonly (string | number)[];
  readonly quorum: QuorumSystem;
  /** Its one server runs alone, without elections. */
  readonly isStandalone: boolean;
}

export const stateBefore = (cast: Cast): ClusterState => ({
  servers: cast.servers.map((server) =>
    notStarted({ ...server, isStandalone: cast.isStandalone, quorum: cast.quorum }),
  ),
  clients: cast.clients.map((id, index) => idleClient(id, cast.clientLabels[index] ?? index + 1)),
  network: quietNetwork,
  committed: noZxids,
  answered: noZxids,
  lastElection: null,
});

/** @returns Groups within which there is a way from each to each in both directions. */
export function sidesOf(state: ClusterState): readonly (readonly ProcessId[])[] {
  const areLinked = (a: ProcessId, b: ProcessId) =>
    !isCut(state.network, a, b) && !isCut(state.network, b, a);
  const left = new Set(state.servers.map(({ id }) => id));
  const sides: ProcessId[][] = [];
  for (const { id: first } of state.servers) {
    if (!left.delete(first)) continue;
    const side = [first];
    for (const member of side) {
      for (const other of left) {
        if (areLinked(member, other) && left.delete(other)) side.push(other);
      }
    }
    sides.push(side.sort((a, b) => a - b));
  }
  return sides;
}
