/** Who leads at a moment, and who follows. Whether a write can succeed is in the outages of the run. */
import { containsQuorum } from '../../model/configuration/quorum.ts';
import type { ProcessId } from '../../sim/index.ts';
import type { ClusterState } from './clusterState.ts';
import { isCut, type NetworkState } from './networkState.ts';
import type { ServerView } from './serverView.ts';
import { hasPendingQuorum } from './members.ts';

export interface LeaderNow {
  readonly server: ServerView;
  /** A quorum has its history, and it serves clients. */
  readonly isEstablished: boolean;
  /** Running servers that it can reach and that have its history, observers included. */
  readonly followers: readonly ProcessId[];
  /** Those of them that are no observers, and those that are voters. */
  readonly acking: readonly ProcessId[];
  readonly voters: readonly ProcessId[];
  /** It and its followers are a quorum of its configurations. */
  readonly hasQuorum: boolean;
  /** It is established, and has a quorum or can commit without one. */
  readonly isBacked: boolean;
}

export const leadersIn = ({ servers, network }: ClusterState): readonly LeaderNow[] =>
  servers
    .filter(({ isUp, isLeaving, state }) => isUp && !isLeaving && state === 'LEADING')
    .map((server) => {
      const isEstablished = server.supporters !== null;
      const followers = servers
        .filter((other) => isFollowing(other, server, network))
        .map(({ id }) => id)
        .sort((a, b) => a - b);
      const acking = followers.filter((id) => servers.find((one) => one.id === id)?.state !== 'OBSERVING');
      const [{ quorum }, all] = [server, [server.id, ...acking]];
      const hasQuorum = containsQuorum(quorum, all) && hasPendingQuorum(server, all);
      const isBacked = isEstablished && !server.isPaused && (hasQuorum || server.facts.canCommit);
      const voters = acking.filter((id) => quorum.voters.includes(id));
      return { server, isEstablished, followers, acking, voters, hasQuorum, isBacked };
    });

/** Proposals go one way and ACKs the other, so a link that is cut in one direction is not enough. */
function isFollowing(
  { id, isUp, isPaused, isLeaving, isSynchronized, leader }: ServerView,
  { id: leading, learners }: ServerView,
  network: NetworkState,
): boolean {
  return (
    id !== leading &&
    leader === leading &&
    learners.includes(id) &&
    isUp &&
    !isPaused &&
    !isLeaving &&
    isSynchronized &&
    !isCut(network, leading, id) &&
    !isCut(network, id, leading)
  );
}

/** @returns The leaders that a quorum follows. */
export const backedLeaders = (state: ClusterState): readonly ProcessId[] =>
  leadersIn(state)
    .filter(({ isBacked }) => isBacked)
    .map(({ server }) => server.id);
