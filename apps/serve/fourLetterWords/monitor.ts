/** `mntr`. Source: `MonitorCommand`, `ServerMetrics`, `Leader.registerMetrics`. */
import { type Server, znodesAt, znodesOf } from '../../../model/index.ts';
import type { ServerInfo } from './serverInfo.ts';
import { averageOf, nodeCountOf } from './status.ts';
import { versionOf } from './version.ts';
import { minorOf } from './words.ts';

type Values = Readonly<Record<string, string | number>>;

/** The gauges. Of the counters of newer releases it has those that a simulated server can count. */
export function mntr(asked: ServerInfo): string {
  const { state, mode } = asked;
  const isNew = minorOf(state.release.name) >= 6;
  const values: Values = {
    version: versionOf(state.release.name),
    server_state: mode,
    ...(isNew ? peerState(state) : {}),
    ...gaugesOf(asked),
    ...(isNew ? newGaugesOf(state) : {}),
    ...leaderGaugesOf(state, isNew),
  };
  return Object.entries(values)
    .map(([key, value]) => `zk_${key}\t${value}\n`)
    .join('');
}

function peerState({ role }: Readonly<Server>): Values {
  const phases = {
    leading: 'leading - broadcast',
    following: 'following - broadcast',
    observing: 'observing - broadcast',
    looking: null,
    standalone: null,
  } as const;
  const phase = phases[role.kind];
  return phase === null ? {} : { peer_state: phase };
}

function gaugesOf(asked: ServerInfo): Values {
  const { state, traffic, port } = asked;
  const { received, sent } = traffic.total(state.id);
  const { nodes, ephemerals } = znodesAt(state);
  const { data, child } = state.service.watches;
  return {
    avg_latency: averageOf(asked),
    max_latency: 0,
    min_latency: 0,
    packets_received: received,
    packets_sent: sent,
    num_alive_connections: port.connections.length,
    outstanding_requests: state.pipeline.waiting.length,
    znode_count: nodeCountOf(asked),
    watch_count: [...data.byPath, ...child.byPath].reduce((sum, [, watchers]) => sum + watchers.size, 0),
    ephemerals_count: [...ephemerals].reduce((sum, [, paths]) => sum + paths.size, 0),
    approximate_data_size: [...nodes].reduce(
      (sum, [path, node]) => sum + path.length + (node.data?.length ?? 0),
      0,
    ),
    open_file_descriptor_count: port.connections.length,
    max_file_descriptor_count: 1_048_576,
  };
}

const newGaugesOf = ({ config, database }: Readonly<Server>): Values => ({
  ...(config.isStandalone ? {} : { quorum_size: config.quorum.voters.length }),
  global_sessions: znodesOf(database.tree).sessions.size,
  local_sessions: 0,
  connection_drop_probability: '0.0',
  outstanding_tls_handshake: 0,
  auth_failed_count: 0,
  non_mtls_remote_conn_count: 0,
  non_mtls_local_conn_count: 0,
});

function leaderGaugesOf({ role, config }: Readonly<Server>, isNew: boolean): Values {
  if (role.kind !== 'leading') return {};
  const synced = role.handlers.filter(({ isForwarding }) => isForwarding);
  const following = synced.filter(({ learnerType }) => learnerType === 'participant');
  const followers = following.length;
  const nonVoting = following.filter(({ sid }) => !config.quorum.voters.includes(sid)).length;
  return {
    [isNew ? 'learners' : 'followers']: role.handlers.length,
    synced_followers: followers,
    ...(isNew ? { synced_non_voting_followers: nonVoting, synced_observers: synced.length - followers } : {}),
    pending_syncs: role.proposals.pendingSyncs.length,
  };
}
