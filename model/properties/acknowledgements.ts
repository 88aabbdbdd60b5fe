/** What a server acknowledges is on its disk, whatever happens to its power; and in its memory before it serves. */
import { type Disk, type Finding, HELD, type ProcessStates } from '../../sim/index.ts';
import { listsOf } from '../../sim/disk/entries.ts';
import type { Snapshot, StoredRecord } from '../server/database/database.ts';
import type { ZabObservation } from '../server/observation.ts';
import type { ReleaseRules } from '../release.ts';
import { asServer, type ZabProcess } from '../server/server.ts';
import { isAnyInjected } from '../bugs/variants.ts';
import { isEarlier } from '../releaseOrder.ts';
import { makeZxid, type Zxid } from '../zxid.ts';
import { lastLoggedZxid } from './reference/standing.ts';
import { treeOf } from './sequences.ts';
import { stepsOf } from '../protocol/synchronization/newLeader.ts';
import { type ByProcess, setFor } from './byProcess.ts';
import { check, type PropertyRecord, statelessCheck } from './record.ts';

/** Source: `SyncRequestProcessor.flush` passes on what it has synced; on a leader to `AckRequestProcessor`, on a follower to `SendAckRequestProcessor`. */
export const acknowledgedIsSynced = {
  name: 'proposals are synced before their ACK',
  mood: 'always',
  sentence: 'A server acknowledges a proposal only after it is synced to its disk.',
  protects: 'synced',
  harm: 'lost',
  damage: 'Server {server} acknowledges {entry} before it is on its disk, which ends at {synced:zxid}',
  check: statelessCheck({
    watches: ['ackSent', 'ackCounted'],
    observe(_ghost, { process, row, data }, states) {
      const observation = data as Extract<ZabObservation, { readonly kind: 'ackSent' | 'ackCounted' }>;
      const { zxid } = observation;
      if (asServer(states.stateOf(process))?.config.forceSync === false) return null; // As its `zoo.cfg` has it.
      if (observation.kind === 'ackCounted' && observation.learner !== process) return null; // Judged where it was sent.
      const disk = states.diskOf(process);
      if (lastLogged(disk) >= zxid) return HELD;
      return { rows: [row], values: { server: process, zxid, synced: lastLogged(disk) } };
    },
  }),
} as const satisfies PropertyRecord;

interface Ghost {
  /** The last transaction that each learner must have before it answers NEWLEADER, and who asks it to. */
  readonly owed: ByProcess<Owed>;
}

interface Owed {
  readonly leader: number;
  readonly zxid: Zxid;
  readonly row: number;
  /** The epoch of the leader, if the learner has not stored it yet; otherwise −1. */
  readonly newEpoch: number;
}

/**
 * What a learner must have is the history of the leader at the moment in which it was decided how to synchronise it. Releases that log a DIFF
 * after UPTODATE, or leave it to another thread, promise nothing (ZOOKEEPER-3911, 4643, 4646); observers log theirs after UPTODATE.
 *
 * Source: step f.2.1 of the Zab paper; `Learner.syncWithLeader`, case NEWLEADER.
 */
export const historyBeforeNewLeader = {
  name: 'history is synced before the ACK of NEWLEADER',
  mood: 'always',
  sentence:
    "A follower acknowledges NEWLEADER only after the epoch and the leader's whole history are synced to its disk. It stores the history before the epoch.",
  protects: 'synced',
  harm: 'lost',
  damage: (p) =>
    p.why === 'epochFirst'
      ? 'Server {server} stores the currentEpoch {epoch} while its disk ends at {synced:zxid}, without {entry} of leader {leader}'
      : `Server {server} accepts leader {leader} before ${p.has('zxid') ? '{entry}' : 'epoch {epoch}'} is on its disk`,
  check: check<Ghost>({
    watches: ['syncDecided', 'newLeaderAckSent', 'input write'],
    init: () => ({ owed: [] }),
    copy: ({ owed }) => ({ owed: owed.slice() }),
    observe(ghost, { kind, process, row, data }, states) {
      if (kind === 'input write') return epochFirst(ghost.owed[process], process, row, states);
      const observation = data as Extract<
        ZabObservation,
        { readonly kind: 'syncDecided' | 'newLeaderAckSent' }
      >;
      if (observation.kind === 'newLeaderAckSent')
        return lacking(ghost.owed[process], process, row, observation, states);
      noteOwed(ghost, process, observation.learner, row, states);
      return null;
    },
  }),
} as const satisfies PropertyRecord;

/**
 * Followers that log a DIFF without applying it promise nothing: those of 3.4.14 to 3.8.6, and of the variants that take the steps of these
 * releases. A history that has not even reached the log is for other properties to report.
 *
 * Source: ZOOKEEPER-3023; `Learner.syncWithLeader` since 3.9.3.
 */
export const historyBeforeServing = {
  name: 'history is applied before serving',
  mood: 'always',
  sentence: 'A follower begins to serve only after it has applied the history that it has logged.',
  protects: 'clients',
  harm: 'clients',
  damage: 'Server {server} serves clients without {entry}',
  check: check<Ghost>({
    watches: ['syncDecided', 'learnerReady'],
    init: () => ({ owed: [] }),
    copy: ({ owed }) => ({ owed: owed.slice() }),
    observe(ghost, { process, row, data }, states) {
      const observation = data as Extract<ZabObservation, { readonly kind: 'syncDecided' | 'learnerReady' }>;
      if (observation.kind === 'syncDecided') {
        noteOwed(ghost, process, observation.learner, row, states);
        return null;
      }
      const server = asServer(states.stateOf(process));
      const owed = ghost.owed[process];
      if (server?.role.kind !== 'following' || owed?.leader !== observation.leader) return null;
      const applied = server.database.lastProcessedZxid;
      if (applied >= owed.zxid) return HELD;
      if (lastLoggedZxid(server) < owed.zxid) return null;
      if (!stepsOf(server).includes('logCommitted')) return null;
      return { rows: [owed.row, row], values: { server: process, zxid: owed.zxid, applied } };
    },
  }),
} as const satisfies PropertyRecord;

function noteOwed(
  ghost: Ghost,
  leader: number,
  learner: number,
  row: number,
  states: ProcessStates<ZabProcess>,
): void {
  const zxid = treeOf(leader, states)?.history.last()?.zxid ?? 0;
  const epoch = asServer(states.stateOf(leader))?.acceptedEpoch ?? -1;
  setFor(ghost.owed, learner, {
    leader,
    zxid,
    row,
    newEpoch: storedEpoch(states.diskOf(learner)) < epoch ? epoch : -1,
  });
}

const storedEpoch = ({ contents }: Disk<unknown>): number => Number(contents.cells['currentEpoch'] ?? 0);

/**
 * A vote with an epoch claims the history with which that epoch began. Older releases store the epoch first (ZOOKEEPER-4643, 4785), and the
 * run of an injected bug goes on to its harm.
 */
function epochFirst(
  owed: Owed | undefined,
  id: number,
  row: number,
  states: ProcessStates<ZabProcess>,
): Finding | null {
  const server = asServer(states.stateOf(id));
  if (server?.role.kind !== 'following' || owed?.leader !== server.role.leader) return null;
  const { stage } = server.role;
  const disk = states.diskOf(id);
  if (stage.kind !== 'synchronizing' || stage.epoch !== owed.newEpoch || storedEpoch(disk) !== stage.epoch)
    return null;
  // A disk keeps its writes in order, so the sync of the epoch also covers what a killed process has written and not synced.
  const synced = lastKept({ ...disk, durable: disk.contents }, server.release, owed.zxid);
  if (synced >= Math.min(owed.zxid, makeZxid(stage.epoch, 0))) return null;
  if (isAnyInjected(server.config) || isEarlier(server.release.name, '3.9.3')) return null;
  const history = treeOf(owed.leader, states)?.history;
  const first =
    history?.toArray(history.start).find(({ zxid }) => zxid > synced)?.zxid ?? Number.POSITIVE_INFINITY;
  if (first > owed.zxid || first >= makeZxid(stage.epoch, 0)) return null;
  const values = {
    server: id,
    leader: owed.leader,
    epoch: stage.epoch,
    zxid: first,
    synced,
    what: 'epochFirst',
  };
  return { rows: [owed.row, row], values };
}

function lacking(
  owed: Owed | undefined,
  server: number,
  row: number,
  { leader, epoch }: Extract<ZabObservation, { readonly kind: 'newLeaderAckSent' }>,
  states: ProcessStates<ZabProcess>,
): Finding | null {
  const state = asServer(states.stateOf(server));
  if (state === null || !('stage' in state.role) || !promisesHistory(state.release)) return null;
  const disk = states.diskOf(server);
  const stored = disk.durable.cells['currentEpoch'];
  if (stored !== epoch) return { rows: [row], values: { server, leader, epoch, stored } };
  if (owed?.leader !== leader || state.role.kind === 'observing') return HELD;
  const synced = lastKept(disk, state.release, owed.zxid);
  if (synced >= owed.zxid) return HELD;
  return { rows: [owed.row, row], values: { server, leader, epoch, zxid: owed.zxid, synced } };
}

/** @returns Whether a release has the history on disk before it acknowledges NEWLEADER. */
const promisesHistory = ({ newLeaderSteps }: ReleaseRules): boolean =>
  newLeaderSteps.some((step) => step === 'snapshot' || step === 'logAll' || step === 'logCommitted');

/** @returns Zxid of the last record of the log that survives a power failure. */
const lastLogged = ({ durable }: Disk<unknown>): Zxid =>
  (durable.log.last() as StoredRecord | undefined)?.record.zxid ?? 0;

/**
 * @returns Zxid of the last transaction that survives a power failure: in the log, or if that ends before it, in a snapshot. Where a release does
 * not sync its snapshots, it is enough that they are written. The search ends at `enough`.
 */
function lastKept(disk: Disk<unknown>, { snapshotSynced }: ReleaseRules, enough: Zxid): Zxid {
  let zxid = lastLogged(disk);
  const files = listsOf((snapshotSynced ? disk.durable : disk.contents).files).values;
  for (let place = files.length - 1; place >= 0 && zxid < enough; place--) {
    const last = (files[place] as Snapshot).tree.history.last()?.zxid ?? 0;
    if (last > zxid) zxid = last;
  }
  return zxid;
}
