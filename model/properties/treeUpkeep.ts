/** What servers do with a tree by themselves: they index it, count what is below quotas, and delete containers and TTL znodes. */
import {
  type Finding,
  HELD,
  type ProcessId,
  type ProcessStates,
  type SeenObservation,
} from '../../sim/index.ts';
import type { LogRecord } from '../server/database/record.ts';
import { type Tree, znodesOf } from '../server/database/tree.ts';
import { asServer, type Server, type ZabProcess } from '../server/server.ts';
import type { DataTree } from '../znodes/tree/dataTree.ts';
import type { Znode } from '../znodes/tree/znode.ts';
import { unlikeReference } from './effects.ts';
import { type Predictions, predictions } from './predictions.ts';
import { type QuietTail, quietTail } from './quietTail.ts';
import { check, type PropertyRecord } from './record.ts';
import { serviceRulesOf } from '../znodes/requests/serviceRules.ts';
import { hashesCoverLast, hasTrueHashes } from './treeHashes.ts';

/** A container or a TTL znode of the leader, and since when it has been as it is. */
interface Candidate {
  readonly path: string;
  readonly node: Znode;
  readonly sinceUs: number;
}

interface Ghost {
  leader: ProcessId;
  candidates: readonly Candidate[];
  /** The most that there have been at once. */
  most: number;
  /** How many transactions have been proposed. */
  proposals: number;
}

/** Larger trees are not read as a whole. */
const NODES_MAX = 200;
/** The proposals of a run, by their number, at which the leader's hashes are computed again. */
const FIRST_HASHED = 12;
const HASHED = [FIRST_HASHED, 48, 192];
const NONE: readonly never[] = [];

/** Source: "Container Nodes" and "TTL Nodes" of the Programmer's Guide; the Quota's Guide. */
export const treeUpkeep = {
  name: 'the tree is kept in order',
  mood: 'always',
  sentence:
    'On each server, the indexes, the tree hash and the quota counts match the znodes. The leader deletes a container or TTL znode if and only if it is due for deletion.',
  protects: 'clients',
  harm: 'clients',
  damage: (p) =>
    ({
      kept: 'Leader {server} does not delete {path}, which is due',
      deleted: 'Leader {server} deletes {path}, which is not due',
      hash: 'The hash of server {server} does not match its tree',
    })[p.why] ??
    `Server {server} has a wrong ${p.why === 'count' ? 'quota count' : 'index entry'} for {path}`,
  about: ['trees'],
  check: check<Ghost, QuietTail, Predictions>({
    watches: ['treeChanged', 'diskLoaded', 'leaderEstablished', 'proposed'],
    init: () => ({ leader: 0, candidates: NONE, most: 0, proposals: 0 }),
    copy: ({ leader, candidates, most, proposals }) => ({ leader, candidates, most, proposals }),
    knows: quietTail,
    alsoKnows: predictions,
    observe(ghost, seen, states, quiet, order) {
      const { kind, process, row } = seen;
      if (kind === 'proposed' && HASHED.includes(++ghost.proposals)) {
        const tree = asServer(states.stateOf(process))?.database.tree;
        const isFirst = ghost.proposals === FIRST_HASHED;
        if (tree !== undefined && !(hasTrueHashes(tree) && (!isFirst || hashesCoverLast(tree))))
          return { rows: [row], values: { server: process, why: 'hash' } };
      }
      if (kind === 'proposed' && (ghost.candidates.length === 0 || process !== ghost.leader)) return null;
      const server = asServer(states.stateOf(process));
      if (server === null) return null;
      if (kind === 'proposed') return judgeCandidates(ghost, server, seen, states, quiet);
      // Other servers hold the same tree, unless they have loaded it.
      if (kind === 'treeChanged' && (server.role.kind === 'following' || server.role.kind === 'observing'))
        return null;
      const { tree } = server.database;
      const znodes = znodesOf(tree);
      if (server.role.kind === 'leading') noteCandidates(ghost, znodes, seen);
      const foreign = kind === 'treeChanged' ? deletedForOther(tree) : undefined;
      if (foreign !== undefined)
        return { rows: [row], values: { server: process, path: foreign, why: 'deleted' } };
      const wrong =
        kind === 'treeChanged' && process === order.leader ? unlikeReference(order.steps, server) : undefined;
      if (wrong !== undefined) return { rows: [row], values: { server: process, ...wrong, guard: 'effect' } };
      const changed = tree.service?.changes.map(({ path }) => path) ?? NONE;
      const paths = kind === 'diskLoaded' && znodes.nodes.size <= NODES_MAX ? znodes.nodes.keys() : changed;
      const path =
        paths.find((one) => !isIndexed(znodes, one)) ?? (tree.isLoaded ? undefined : miscounted(znodes));
      if (path !== undefined) {
        const what = isIndexed(znodes, path) ? 'count' : 'index';
        return { rows: [row], values: { server: process, path, why: 'index', what } };
      }
      return kind === 'treeChanged' && paths.length > 0 ? HELD : null;
    },
  }),
} as const satisfies PropertyRecord;

/** The end of a session lists the ephemerals that are left. If it lists one that is gone, another client may have made it again. */
function deletedForOther({ history, service, isLoaded }: Tree): string | undefined {
  const txn = history.last()?.txn;
  if (isLoaded || service?.result.type !== 'closeSession') return undefined;
  if (txn?.type !== 'service' || txn.body.type !== 'closeSession') return undefined;
  if (txn.body.paths.length > NODES_MAX) return undefined;
  return txn.body.paths.find((path) => service.changes.every((change) => change.path !== path));
}

const QUOTAS = '/zookeeper/quota';
const LIMITS = '/zookeeper_limits';

function isIndexed({ nodes, ephemerals, containers, ttls, quotas }: DataTree, path: string): boolean {
  const lifetime = nodes.get(path)?.lifetime;
  if (lifetime?.type === 'ephemeral' && ephemerals.get(lifetime.session)?.get(path) === undefined)
    return false;
  if (path.startsWith(`${QUOTAS}/`) && path.endsWith(LIMITS) && path !== QUOTAS + LIMITS)
    if (quotas.get(path.slice(QUOTAS.length, -LIMITS.length)) !== (lifetime && true)) return false;
  return (
    (containers.get(path) === true) === (lifetime?.type === 'container') &&
    (ttls.get(path) === true) === (lifetime?.type === 'ttl')
  );
}

/** Counts drift if a client writes them, or if a quota is set again or has had another below it. */
function miscounted({ nodes, quotas }: DataTree): string | undefined {
  if (quotas.size === 0 || nodes.size > NODES_MAX) return undefined;
  return quotas.keys().find((path) => {
    const [own, limits, stats] = ['', LIMITS, '/zookeeper_stats'].map((end) =>
      nodes.get(QUOTAS + path + end),
    );
    if (own?.creations !== 2 || stats?.version !== 0 || (limits?.czxid ?? 0) >= stats.czxid) return false;
    const below = nodes.toJSON().filter(([one]) => `${one}/`.startsWith(`${path}/`));
    const bytes = below.reduce((sum, [, { data }]) => sum + (data?.length ?? 0), 0);
    return !path.startsWith('/zookeeper') && stats.data !== `count=${below.length},bytes=${bytes}`;
  });
}

function noteCandidates(
  ghost: Ghost,
  { nodes, containers, ttls }: DataTree,
  { kind, process, atUs }: SeenObservation,
): void {
  const count = containers.size + ttls.size;
  if (count + ghost.candidates.length === 0) return;
  const before = kind === 'treeChanged' && process === ghost.leader ? ghost.candidates : NONE;
  ghost.leader = process;
  ghost.most = Math.max(ghost.most, count);
  ghost.candidates = (count > NODES_MAX ? NONE : [...containers.keys(), ...ttls.keys()]).flatMap((path) => {
    const node = nodes.get(path);
    return node === undefined
      ? []
      : (before.find((one) => one.node === node) ?? { path, node, sinceUs: atUs });
  });
}

/** @returns For how long a znode has been due; negative if it is not. */
function dueUs(
  { lifetime, children, creations, mtimeMs }: Znode,
  { clockUs, release }: Readonly<Server>,
): number {
  if (children.size > 0) return -1;
  if (lifetime.type === 'ttl') return clockUs - (mtimeMs + lifetime.ttlMs + 1) * 1_000;
  if (creations > 0) return Number.POSITIVE_INFINITY;
  const deletesUnused = serviceRulesOf(release.name).deletesUnusedContainers === true;
  return deletesUnused ? clockUs - (mtimeMs + UNUSED_MS + 1) * 1_000 : -1;
}

/** How long a container without a first child may stay, in a release that deletes it. */
const UNUSED_MS = 300_000;

/** A leader deletes one znode each 6 ms. */
const DELETION_US = 6_000;

function judgeCandidates(
  { candidates, most }: Ghost,
  leader: Readonly<Server>,
  { atUs, row, data }: SeenObservation,
  states: ProcessStates<ZabProcess>,
  quiet: Readonly<QuietTail>,
): Finding | null {
  const { id, role, config } = leader;
  if (role.kind !== 'leading' || quiet.calm?.includes(id) !== true || quiet.slow.includes(id)) return null;
  const { txn } = (data as { readonly record: LogRecord }).record;
  const deleted = txn.type === 'service' && txn.body.type === 'deleteContainer' ? txn.body.path : null;
  // What the last check has found may wait for other deletions, and for the files of a `reconfig`.
  const slackUs = (most + 1) * DELETION_US + 8 * states.workBoundUs(id);
  const isSettled = role.proposals.outstanding.length + role.proposals.toBeApplied.length <= 1;
  for (const { path, node, sinceUs } of candidates) {
    const sameUs = atUs - Math.max(sinceUs, quiet.sinceUs);
    const lateUs = Math.min(sameUs, dueUs(node, leader));
    const isWrong =
      path === deleted
        ? lateUs < 0 && sameUs > slackUs
        : isSettled && lateUs > config.process.containerCheckIntervalMs * 1_000 + 2 * slackUs;
    if (isWrong)
      return { rows: [row], values: { server: id, path, why: path === deleted ? 'deleted' : 'kept' } };
  }
  return deleted === null ? null : HELD;
}
