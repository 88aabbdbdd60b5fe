/**
 * What holds of the configurations of an ensemble.
 *
 * Source: Shraer, Reed, Malkhi and Junqueira, "Dynamic Reconfiguration of Primary/Backup Clusters"; `QuorumPeer.processReconfig`.
 */
import { type DiskFault, HELD, type Knowledge, type ProcessId, type ProcessStates } from '../../sim/index.ts';
import { isSetBack } from '../../sim/faults/fault.ts';
import { keepsFiles } from '../protocol/membership/files.ts';
import type { Membership } from '../configuration/membership.ts';
import { hasSameMembers } from './reference/standing.ts';
import type { ZabObservation } from '../server/observation.ts';
import { asServer, type Server, type ZabProcess } from '../server/server.ts';
import { counterOf, type Zxid } from '../zxid.ts';
import { type ByProcess, setFor } from './byProcess.ts';
import { countsAsVoter } from './calmServers.ts';
import { bearableUs, isFast, stretchOf, worksWithin } from './hindrances.ts';
import { changesQuiet, OF_QUIET, type QuietTail, quietTail, recoveryBoundMs } from './quietTail.ts';
import { isQuorum, pendingAt } from './reference/quorums.ts';
import { check, type PropertyRecord, statelessCheck } from './record.ts';

type Of<Kind> = Extract<ZabObservation, { readonly kind: Kind }>;

/** The first activation of a version on any server. */
interface Activation {
  readonly membership: Membership;
  readonly previous: Membership;
  readonly acks: readonly number[];
  /** Of the server that activated it. */
  readonly epoch: number;
  readonly row: number;
}

interface Activations {
  /** Oldest first. */
  all: readonly Activation[];
}

const ACTIVATING = ['configurationWritten', 'configurationActivated'] as const;

const activations: Knowledge<Activations, ZabProcess> = {
  watches: ACTIVATING,
  init: () => ({ all: [] }),
  copy: ({ all }) => ({ all }),
  note(known, { process, row, data }, states) {
    const server = asServer(states.stateOf(process));
    const found = server === null ? null : activationIn(data as ZabObservation, server);
    // A list that only gets its first version changes nothing.
    if (server === null || found === null || counterOf(found.membership.version) === 0) return;
    if (known.all.some(({ membership }) => membership.version === found.membership.version)) return;
    known.all = [...known.all, { ...found, epoch: server.currentEpoch, row }];
  },
};

/** A leader that crashes once it has rewritten its `zoo.cfg` starts with the new configuration, so that write counts as the activation. */
function activationIn(
  seen: ZabObservation,
  { role, config, reconfig }: Readonly<Server>,
): Pick<Activation, 'membership' | 'previous' | 'acks'> | null {
  if (seen.kind === 'configurationActivated')
    return { membership: seen.active, previous: seen.previous, acks: seen.acks };
  if (seen.kind !== 'configurationWritten' || seen.file !== 'zooCfg') return null;
  if (role.kind !== 'leading' || reconfig.waiter === null || reconfig.waiter.kind === 'vote') return null;
  const acks =
    reconfig.waiter.kind === 'commit' ? (role.proposals.outstanding[0]?.acks ?? []) : role.newLeaderAcks;
  return { membership: reconfig.seen, previous: config.membership, acks };
}

interface Versions {
  known: readonly { readonly membership: Membership; readonly row: number }[];
}

export const oneConfigurationAVersion = {
  name: 'one configuration per version',
  mood: 'always',
  sentence: 'A configuration version stands for the same members on all servers.',
  protects: 'overlap',
  harm: 'disagree',
  damage: 'Server {server} has a second configuration with the version {zxid}',
  check: check<Versions>({
    watches: ['configurationSeen', 'configurationActivated'],
    init: () => ({ known: [] }),
    copy: ({ known }) => ({ known }),
    observe(ghost, { process, row, data }) {
      const seen = data as Of<'configurationSeen' | 'configurationActivated'>;
      const membership = seen.kind === 'configurationSeen' ? seen.pending : seen.active;
      // Two servers with different lists may both propose the first epoch; only one is established.
      if (membership === null || (seen.kind === 'configurationSeen' && counterOf(seen.version) === 0))
        return null;
      const first = ghost.known.find((one) => one.membership.version === membership.version);
      if (first === undefined) {
        ghost.known = [...ghost.known, { membership, row }];
        return null;
      }
      if (hasSameMembers(first.membership, membership)) return HELD;
      return { rows: [first.row, row], values: { server: process, zxid: membership.version } };
    },
  }),
} as const satisfies PropertyRecord;

interface Stored {
  /** The last version whose files each server has written. */
  readonly versions: ByProcess<{ readonly version: Zxid; readonly row: number }>;
}

/** A `zoo.cfg` that is written again has version 0, and a new disk has no dynamic file. */
export const configurationNeverGoesBack = {
  name: 'configuration never goes back',
  mood: 'always',
  sentence:
    "Unless a server's zoo.cfg is rewritten, the version of its active configuration never decreases, even across restarts.",
  protects: 'overlap',
  harm: 'disagree',
  damage: 'Server {server} replaces configuration {before:zxid} with {zxid}, which is not newer',
  check: check<Stored>({
    watches: ['configurationLoaded', 'configurationActivated', 'diskFault'],
    init: () => ({ versions: [] }),
    copy: ({ versions }) => ({ versions: versions.slice() }),
    observe({ versions }, { kind, process, row, data }, states) {
      const before = versions[process];
      if (kind === 'diskFault') {
        if (before !== undefined && isSetBack(data as DiskFault)) setFor(versions, process, undefined);
        return null;
      }
      const seen = data as Of<'configurationLoaded' | 'configurationActivated'>;
      const { version } = seen;
      const previous = seen.kind === 'configurationLoaded' ? before : seen.previous;
      const values = { server: process, zxid: version, before: previous?.version };
      if (seen.kind === 'configurationLoaded') {
        if (before === undefined) return null;
        if (version === 0) setFor(versions, process, undefined);
        return version === 0 || version >= before.version ? HELD : { rows: [before.row, row], values };
      }
      if (version <= seen.previous.version) return { rows: [row], values };
      if (asServer(states.stateOf(process))?.reconfig.underWay.length === 0)
        setFor(versions, process, { version, row });
      return HELD;
    },
  }),
} as const satisfies PropertyRecord;

export const configurationsFormAChain = {
  name: 'configurations form a chain',
  mood: 'always',
  sentence:
    'A leader is the first server to activate a configuration. It does so only after quorums of both the new and the previous configuration have acknowledged it. With reconfiguration off, no server changes its members.',
  protects: 'overlap',
  harm: 'disagree',
  damage: (p) =>
    p.has('members')
      ? 'Server {server} activates configuration {zxid} without a quorum of the voters {members} (ACKs from: {voters})'
      : 'Server {server} changes its members, although reconfiguration is off',
  check: statelessCheck<Activations>({
    watches: ACTIVATING,
    knows: activations,
    observe(_ghost, { process, row, data }, states, { all }) {
      const seen = data as Of<(typeof ACTIVATING)[number]>;
      const finding = { rows: [row], values: { server: process, zxid: seen.version } };
      const isEnabled = asServer(states.stateOf(process))?.config.reconfigEnabled ?? true;
      if (!isEnabled && seen.kind === 'configurationActivated' && !hasSameMembers(seen.previous, seen.active))
        return finding;
      const [newest, before] = [all.at(-1), all.at(-2)];
      if (newest?.row !== row) return null;
      const { membership, previous, acks } = newest;
      // A leader may have missed the newest one while it joined. That does no harm if a quorum of that one has acknowledged, too.
      const isSkipped = before !== undefined && !hasSameMembers(before.membership, previous);
      const needed = [...(isSkipped ? [before.membership] : []), previous, membership];
      const lacking = needed.find(({ quorum }) => !isQuorum(quorum, acks));
      if (lacking === undefined) return HELD;
      const values = { ...finding.values, voters: acks, members: lacking.quorum.voters };
      return { rows: isSkipped && lacking === needed[0] ? [before.row, row] : [row], values };
    },
  }),
} as const satisfies PropertyRecord;

/** A leader of an earlier epoch may still read the acknowledgements that establish it. It commits nothing. */
export const noLeaderOfOldMembers = {
  name: 'no leader under an older configuration',
  mood: 'always',
  sentence:
    'Once a server has activated a configuration in some epoch, no leader of that epoch or a later one is established under an older configuration.',
  protects: 'overlap',
  harm: 'election',
  damage: 'Server {leader} leads under configuration {found:zxid}, although {zxid} was activated',
  check: statelessCheck<Activations>({
    watches: [...ACTIVATING, 'leaderEstablished'],
    knows: activations,
    observe(_ghost, { kind, process, row, data }, states, { all }) {
      if (kind !== 'leaderEstablished' || all.length === 0) return null;
      const { epoch } = data as Of<'leaderEstablished'>;
      const own = asServer(states.stateOf(process))?.config.membership;
      const newest = all.findLast((one) => one.epoch <= epoch);
      if (own === undefined || newest === undefined) return null;
      const { membership } = newest;
      if (own.version >= membership.version || hasSameMembers(own, membership)) return HELD;
      const values = { leader: process, epoch, zxid: membership.version, found: own.version };
      return { rows: [newest.row, row], values };
    },
  }),
} as const satisfies PropertyRecord;

/** Source: ZOOKEEPER-1783, 2172, 2212. */
export const learnerHasConfiguration = {
  name: 'a learner follows its configuration',
  mood: 'always',
  sentence:
    "A learner that serves has activated its leader's configuration and each change that was committed during its synchronisation, and has the role that its configuration gives it.",
  protects: 'overlap',
  harm: 'disagree',
  damage: (p) =>
    ({
      role: 'Server {server} serves in another role than its configuration {zxid} gives it',
      members: 'Server {server} serves with other members than its leader, {leader}',
    })[p.why] ?? 'Server {server} serves with configuration {zxid}, although {expected:zxid} is committed',
  check: statelessCheck<Activations>({
    watches: [...ACTIVATING, 'learnerReady'],
    knows: activations,
    observe(_ghost, { kind, process, row }, states, { all }) {
      const server = asServer(states.stateOf(process));
      if (server === null || !keepsFiles(server) || kind === 'configurationWritten') return null;
      const { role, config } = server;
      if (!('stage' in role) || role.stage.kind !== 'broadcasting') return null;
      const { membership } = config;
      const values = { server: process, leader: role.leader, zxid: membership.version };
      if ((role.kind === 'observing') !== config.observers.includes(process))
        return { rows: [row], values: { ...values, what: 'role' } };
      if (kind !== 'learnerReady') return null;
      const leader = asServer(states.stateOf(role.leader));
      if (
        membership.version === 0 &&
        leader !== null &&
        keepsFiles(leader) &&
        !hasSameMembers(membership, leader.config.membership)
      )
        return { rows: [row], values: { ...values, what: 'members' } };
      const { pendingTxns, lastQueued } = role.stage;
      const committed = (pendingTxns.first()?.zxid ?? lastQueued + 1) - 1;
      const missed = all.find(
        (one) => one.membership.version <= committed && one.membership.version > membership.version,
      );
      if (missed === undefined) return HELD;
      return { rows: [missed.row, row], values: { ...values, expected: missed.membership.version } };
    },
  }),
} as const satisfies PropertyRecord;

interface Leaders {
  /** The row in which each leader has done what the property is about, in its present role. */
  readonly rows: ByProcess<number>;
}

const leaders = {
  init: (): Leaders => ({ rows: [] }),
  copy: ({ rows }: Leaders): Leaders => ({ rows: rows.slice() }),
};

export const oneChangeAtATime = {
  name: 'one change at a time',
  mood: 'always',
  sentence: 'A leader proposes a new configuration only while no other configuration is pending.',
  protects: 'overlap',
  harm: 'disagree',
  damage: 'Leader {leader} proposes configuration {zxid} while another is pending',
  check: check<Leaders>({
    watches: ['configurationSeen', 'configurationActivated', 'leaderStarts'],
    ...leaders,
    observe({ rows }, { process, row, data }, states) {
      const seen = data as ZabObservation;
      const before = rows[process];
      if (seen.kind !== 'configurationSeen') {
        if (before !== undefined) setFor(rows, process, undefined);
        return null;
      }
      if (seen.source !== 'proposal' || asServer(states.stateOf(process))?.role.kind !== 'leading')
        return null;
      setFor(rows, process, row);
      return before === undefined
        ? HELD
        : { rows: [before, row], values: { leader: process, zxid: seen.version } };
    },
  }),
} as const satisfies PropertyRecord;

export const noCommitAfterHandOver = {
  name: 'no commit after a hand-over',
  mood: 'always',
  sentence: 'A leader that has named its successor in a reconfiguration commits nothing more.',
  protects: 'zookeeper',
  harm: 'election',
  damage: 'Server {leader} commits {entry} after it has handed over',
  check: check<Leaders>({
    watches: ['handedOver', 'committed', 'steppedDown', 'leaderStarts'],
    ...leaders,
    observe({ rows }, { kind, process, row, data }) {
      const before = rows[process];
      if (kind === 'handedOver') setFor(rows, process, row);
      if (before === undefined || kind === 'handedOver') return null;
      if (kind === 'committed')
        return { rows: [before, row], values: { leader: process, zxid: (data as Of<'committed'>).zxid } };
      setFor(rows, process, undefined);
      return kind === 'steppedDown' ? HELD : null;
    },
  }),
} as const satisfies PropertyRecord;

interface Deadline {
  sinceUs: number;
  deadlineUs: number;
  leader: number;
  /** A change is pending, and a fault may be the reason. */
  isExcused: boolean;
}

/** A voter that is slow can leave and come back between two ticks of its leader, without end. One that is gone cannot. */
function isChangeHindered(
  leader: Readonly<Server>,
  { calm }: Readonly<QuietTail>,
  states: ProcessStates<ZabProcess>,
): boolean {
  const { id, config } = leader;
  if (calm?.includes(id) === true) return false;
  const isSlow = (voter: ProcessId): boolean =>
    !worksWithin(bearableUs(config), voter, states) ||
    (voter !== id && !(isFast(id, voter, config, states) && isFast(voter, id, config, states)));
  const isThere = (voter: ProcessId): boolean =>
    states.stateOf(voter) !== null && states.isLinked(id, voter) && states.isLinked(voter, id);
  return (
    states.isPaused(id) ||
    states.servers.some(
      (voter) => (voter === id || (countsAsVoter(leader, voter) && isThere(voter))) && isSlow(voter),
    )
  );
}

/** Unlike the other properties of liveness, it does not need a quorum: a leader without one must step down (ZOOKEEPER-1699). */
export const changeEnds = {
  name: 'a change ends',
  mood: 'eventually',
  sentence:
    'Once faults have ended, a leader with a pending configuration activates it or steps down in time.',
  protects: 'progress',
  harm: 'stuck',
  damage: 'Leader {leader} still leads with a pending configuration at {deadlineUs}',
  check: check<Deadline, QuietTail>({
    watches: OF_QUIET,
    init: () => ({ sinceUs: 0, deadlineUs: Number.POSITIVE_INFINITY, leader: 0, isExcused: false }),
    copy: ({ sinceUs, deadlineUs, leader, isExcused }) => ({ sinceUs, deadlineUs, leader, isExcused }),
    knows: quietTail,
    observe(ghost, seen, states, quiet) {
      const wasOwed = ghost.deadlineUs !== Number.POSITIVE_INFINITY;
      if (seen.kind !== 'steppedDown' && !changesQuiet(seen, quiet)) return null;
      const before = wasOwed ? ghost.leader : null;
      ghost.deadlineUs = Number.POSITIVE_INFINITY;
      ghost.isExcused = false;
      for (const id of states.servers) {
        const server = asServer(states.stateOf(id));
        if (server?.role.kind !== 'leading' || server.role.step !== 'broadcast' || pendingAt(server) === null)
          continue;
        if (!keepsFiles(server)) continue;
        if (isChangeHindered(server, quiet, states)) {
          ghost.isExcused = true;
          continue;
        }
        const isCalm = quiet.calm?.includes(id) === true;
        if (id !== before) ghost.sinceUs = isCalm ? seen.atUs : quiet.sinceUs;
        const boundUs =
          recoveryBoundMs(server.config) * 1_000 * Math.max(quiet.stretch, stretchOf(id, states));
        ghost.deadlineUs = Math.max(ghost.sinceUs, quiet.quorumSinceUs) + Math.ceil(boundUs);
        ghost.leader = id;
      }
      return wasOwed && (seen.kind === 'configurationActivated' || seen.kind === 'steppedDown') ? HELD : null;
    },
    deadlineUs: ({ deadlineUs }) => deadlineUs,
    isOff: ({ isExcused }) => isExcused,
    overdue: ({ leader, deadlineUs }) => ({ rows: [], values: { leader, deadlineUs } }),
  }),
} as const satisfies PropertyRecord;
