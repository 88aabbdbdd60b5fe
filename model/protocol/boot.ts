/**
 * A process starts: read the disk, open the ports, look for a leader.
 *
 * Source: `QuorumPeer.start`, `loadDataBase`, `startLeaderElection`; `FileTxnSnapLog.restore`; alone, `ZooKeeperServerMain.runFromConfig`.
 */
import type { DiskContents, SharedLog } from '../../sim/index.ts';
import { type EnsembleServer, type StartArgument, withOwnBugs } from '../configuration/configuration.ts';
import {
  emptyDatabase,
  fromSnapshot,
  missesParent,
  refusedInReplay,
  replayed,
  restored,
  type Snapshot,
  snapshotFile,
  type StoredRecord,
  withLastProcessed,
} from '../server/database/database.ts';
import { failsReplay } from '../server/database/damage.ts';
import { rememberReplay, takeEarlierReplay } from '../server/database/earlierReplay.ts';
import { readSnapshots, saveSnapshot, trustsEmptySnapshot } from '../server/database/snapshots.ts';
import { emptyTree } from '../server/database/tree.ts';
import { lookForLeader } from './election/lookForLeader.ts';
import { writeConfigZnode } from '../server/configZnode.ts';
import { loadConfigurations } from './membership/files.ts';
import { EMPTY_LOG } from './processors/logFile.ts';
import { isMember } from '../configuration/membership.ts';
import type { ZabStored } from '../server/message.ts';
import type { BootRefusal } from '../server/recoveryObservation.ts';
import { CLIENT_PORT } from '../configuration/ports.ts';
import { startServing } from '../server/serving.ts';
import { editSyncProcessor } from '../server/roles/syncProcessorState.ts';
import { rulesOf, variantsOfRules } from '../bugs/ownRules.ts';
import { processTimeUs, type Server, serverState, votedZxid } from '../server/server.ts';
import { cannotReadLog } from '../server/sessions/limits.ts';
import { isOn } from '../bugs/variants.ts';
import type { ZabOutbox } from '../server/vocabulary.ts';
import { epochOf, makeZxid, UNTRUSTED_ZXID, type Zxid } from '../zxid.ts';
import { nextFollowsGap } from './synchronization/logGap.ts';
import { bindElectionPort, storeAddress } from './connections/bind.ts';

export interface BootInput {
  readonly incarnation: number;
  readonly disk: DiskContents<ZabStored>;
  readonly argument: unknown;
}

/** @param member - What the story says of this server. */
export function boot(self: Server, input: BootInput, member: EnsembleServer, out: ZabOutbox): void {
  const argument = (input.argument ?? {}) as StartArgument;
  const { startupMs = self.config.startupMs } = argument;
  const listeningMs = Math.min(startupMs, argument.listeningMs ?? self.config.listeningMs);
  const rules = rulesOf(argument.release ?? member.release ?? self.config.release);
  const own = rules.name === self.config.release ? self.config.process.bindRules : null;
  self.release = (own ?? self.config.rules) === null ? rules : { ...rules, ...own, ...self.config.rules };
  self.config = withOwnBugs(self.config, variantsOfRules(self.release));
  loadConfigurations(self, input.disk, out);
  if (!hasOwnId(self, argument.myid ?? member.myid ?? self.id, out)) return;
  const isUntrusted = member.disk?.zxid === UNTRUSTED_ZXID || distrustsEmpty(self, input.incarnation);
  if (!readDisk(self, input.disk, isUntrusted, out)) return;
  writeConfigZnode(self);
  if (input.incarnation === 1) self.logicalClock = member.logicalClock ?? 0;
  out.draw(1);
  self.lookingSinceUs = processTimeUs(self);
  // A clock that was set back may show a negative time.
  const time = BigInt.asUintN(
    40,
    BigInt(self.config.process.uptimeMs + Math.floor(processTimeUs(self) / 1_000)),
  )
    .toString(16)
    .padStart(10, '0');
  self.nextSession = { base: `${self.id.toString(16)}${time}`, count: 0 };
  const vote = { leader: self.id, zxid: votedZxid(self), peerEpoch: self.currentEpoch };
  self.currentVote = { vote, round: -1 };
  out.block('main');
  self.isLoading = startupMs > 0;
  if (self.config.isStandalone) {
    if (startupMs > 0) out.setTimer('startup', startupMs * 1_000);
    else startStandalone(self, out);
    return;
  }
  observeBoot(self, out);
  storeAddress(self);
  if (startupMs > listeningMs) out.setTimer('listening', (startupMs - listeningMs) * 1_000);
  else openPorts(self, out);
  if (startupMs === 0) lookForLeader(self, out);
  else out.setTimer('startup', startupMs * 1_000);
}

/**
 * A server with the `myid` of another cannot bind that one's election address. One whose `myid` is not listed does not get that far.
 *
 * Source: `QuorumPeer.start`, `QuorumCnxManager.Listener`.
 */
function hasOwnId({ id, config }: Server, myid: number, out: ZabOutbox): boolean {
  if (config.isStandalone) return true;
  if (!isMember(config.membership, myid)) return refuse(myid === id ? 'notAMember' : 'myidNotListed', out);
  return myid === id || refuse('myidTaken', out, 14);
}

/**
 * A server alone: it serves from its start on, without elections.
 *
 * Source: `ZooKeeperServerMain.runFromConfig`, `ZooKeeperServer.startdata`, `setupRequestProcessors`.
 */
export function startStandalone(self: Server, out: ZabOutbox): void {
  self.role = { kind: 'standalone', hzxid: self.database.lastProcessedZxid, servesFromUs: self.elapsedUs };
  // `ZooKeeperServer.loadData` writes it, as for a leader.
  if (self.release.snapshotAsItLeads) saveSnapshot(self, 'started', out);
  out.listen(CLIENT_PORT);
  startServing(self, self.currentEpoch, out);
}

/**
 * With `db.autocreate=false` an empty database is not trusted, unless there is a file `initialize`, which the first start deletes.
 *
 * Source: `FileTxnSnapLog.restore` (ZOOKEEPER-261).
 */
const distrustsEmpty = ({ config, release }: Server, incarnation: number): boolean =>
  !config.dbAutocreate && release.untrustedVotesIgnored && !(config.isNewEnsemble && incarnation === 1);

/** From here on others can reach it, and what they say counts. */
export function openPorts(self: Server, out: ZabOutbox): void {
  bindElectionPort(self, out);
  out.listen(CLIENT_PORT);
}

function observeBoot(self: Server, out: ZabOutbox): void {
  out.observe({
    kind: 'stateChanged',
    from: null,
    to: serverState(self),
    reason: 'booted',
    leader: null,
    round: self.logicalClock,
    vote: self.currentVote.vote,
    voters: [],
  });
}

/** @returns Whether the server can start with what it finds. A fresh one writes an empty snapshot and epochs of 0, an untrusted one epochs of -1. */
function readDisk(
  self: Server,
  disk: DiskContents<ZabStored>,
  isUntrusted: boolean,
  out: ZabOutbox,
): boolean {
  self.log = disk.log as SharedLog<StoredRecord>;
  self.snapshots = readSnapshots(disk);
  const earlier = takeEarlierReplay(self);
  const first = earlier === null ? undefined : () => earlier.length;
  const refusal =
    refusalOf(self, disk) ??
    (cannotReadLog(self, newestZxid(self.snapshots), out, earlier?.length) ? 'recordTooLarge' : null);
  if (refusal !== null) return refuse(refusal, out);
  if (disk.cells[EMPTY_LOG] === 1) out.write(EMPTY_LOG, 0);
  if (self.snapshots.length === 0 && self.log.length > 0 && !self.release.replaysTrustedLog) {
    self.log = self.log.truncate(0);
    out.truncate(0, 'certain');
  }
  const isFresh = self.snapshots.length === 0 && self.log.length === 0;
  self.isUntrusted = isFresh && isUntrusted;
  if (
    !isFresh &&
    refusedInReplay(earlier?.database ?? fromSnapshot(self.snapshots), self.log, self.release, first) !== null
  )
    return refuse('logGap', out);
  if (isFresh) self.database = emptyDatabase();
  else if (earlier === null) self.database = restored(self.snapshots, self.log, self);
  else self.database = replayed(earlier.database, self.log, self, first);
  rememberReplay(self);
  const writer = editSyncProcessor(self);
  writer.followsGap = nextFollowsGap(self);
  writer.soundLength = self.log.length;
  const zxid = self.database.lastProcessedZxid;
  const epochOfLog = epochOf(votedZxid(self));
  self.currentEpoch = epochCell(disk, 'currentEpoch') ?? epochOfLog;
  self.acceptedEpoch = epochCell(disk, 'acceptedEpoch') ?? epochOfLog;
  adoptMarkedEpoch(self, disk, epochOfLog, out);
  adoptTemporaryEpoch(self, disk, epochOfLog, out);
  mendForVariants(self, epochOfLog);
  const isConsistent = epochOfLog <= self.currentEpoch && self.currentEpoch <= self.acceptedEpoch;
  if (!isConsistent && readsEpochs(self)) return refuse('epochsInconsistent', out);
  writeWhatIsMissing(self, disk, out);
  if (disk.torn && isOn(self.config, 'ZOOKEEPER-596'))
    self.database = withLastProcessed(self.database, Math.max(zxid, makeZxid(self.currentEpoch, 0)) + 1);
  const snapshot = self.snapshots.length === 0 ? null : newestZxid(self.snapshots);
  out.observe({
    kind: 'diskLoaded',
    release: self.release.name,
    snapshot,
    replayed: self.database.committedLog.records.length,
    zxid: votedZxid(self),
    currentEpoch: self.currentEpoch,
    acceptedEpoch: self.acceptedEpoch,
    historyLength: self.database.tree.history.length,
    ...(self.config.isOwn || self.config.membership.version > 0 ? { quorum: self.config.quorum } : {}),
  });
  return true;
}

/** The process died after its snapshot and before it stored the epoch: the epoch is that of the snapshot (ZOOKEEPER-1653). */
function adoptMarkedEpoch(
  self: Server,
  disk: DiskContents<ZabStored>,
  epochOfLog: number,
  out: ZabOutbox,
): void {
  if (!self.release.honoursEpochMark || epochCell(disk, 'updatingEpoch') !== 1) return;
  if (epochOfLog <= self.currentEpoch) return;
  self.currentEpoch = epochOfLog;
  out.write('currentEpoch', epochOfLog);
  out.write('updatingEpoch', 0);
  self.startTicket = out.sync();
}

/** The process died after its snapshot, and before it had renamed the file with the epoch into place (ZOOKEEPER-4269). */
function adoptTemporaryEpoch(
  self: Server,
  disk: DiskContents<ZabStored>,
  epochOfLog: number,
  out: ZabOutbox,
): void {
  const epoch = epochCell(disk, 'currentEpoch.tmp');
  if (!self.release.adoptsEpochTmp || epoch === undefined || epochOfLog <= self.currentEpoch) return;
  self.currentEpoch = epoch;
  out.write('currentEpoch', epoch);
  self.startTicket = out.sync();
}

/** With a variant that breaks promises the server must still start: a refusal would hide what the variant leads to. */
function mendForVariants(self: Server, epochOfLog: number): void {
  const { config } = self;
  if (isOn(config, 'forget-current-epoch')) self.currentEpoch = Math.max(self.currentEpoch, epochOfLog);
  const forgets =
    isOn(config, 'forget-accepted-epoch') || isOn(config, 'ZOOKEEPER-335') || isOn(config, 'epoch-is-round');
  if (forgets) self.currentEpoch = Math.max(self.currentEpoch, epochOfLog);
  if (forgets) self.acceptedEpoch = Math.max(self.acceptedEpoch, self.currentEpoch);
}

function writeWhatIsMissing(self: Server, disk: DiskContents<ZabStored>, out: ZabOutbox): void {
  const isFresh = self.snapshots.length === 0 && self.log.length === 0 && !self.isUntrusted;
  if (isFresh && self.release.startsWithSnapshot) {
    const snapshot: Snapshot = { type: 'snapshot', zxid: 0, tree: emptyTree() };
    self.snapshots = [snapshot];
    out.save(snapshotFile(0), snapshot);
  }
  if (disk.cells['currentEpoch'] === undefined) out.write('currentEpoch', self.currentEpoch);
  if (disk.cells['acceptedEpoch'] === undefined) out.write('acceptedEpoch', self.acceptedEpoch);
  if (isFresh || disk.cells['acceptedEpoch'] === undefined) self.startTicket = out.sync();
}

const newestZxid = (oldestFirst: readonly Snapshot[]): Zxid =>
  oldestFirst.at(-1)?.zxid ?? Number.NEGATIVE_INFINITY;

/** Only `QuorumPeer` does. The counter of a standalone server's zxid just overflows into the epoch. */
const readsEpochs = ({ config }: Server): boolean => !config.isStandalone;

/** A torn last record is the end of the log, and no part of `disk.log`. One with a wrong checksum is fatal, also the last. */
function refusalOf(self: Server, disk: DiskContents<ZabStored>): BootRefusal | null {
  if (self.snapshots.length === 0 && Object.keys(disk.files).length > 0) return 'noValidSnapshot';
  const needsSnapshot = self.release.startsWithSnapshot && !trustsEmptySnapshot(self);
  if (self.snapshots.length === 0 && disk.log.length > 0 && needsSnapshot) return 'logWithoutSnapshot';
  const isUnreadable = disk.unreadableCells.some(
    (name) => name === 'currentEpoch' || name === 'acceptedEpoch',
  );
  if (isUnreadable && readsEpochs(self)) return 'epochUnreadable';
  if (disk.cells[EMPTY_LOG] === 1 && !self.release.deletesEmptyLog) return 'logEmpty';
  if (failsReplay({ log: self.log, damage: disk }, newestZxid(self.snapshots))) return 'logCorrupt';
  return missesParent(self.snapshots, self) ? 'parentMissing' : null;
}

/** `Unable to run quorum server`: the process ends. */
function refuse(reason: BootRefusal, out: ZabOutbox, exitCode = 1): false {
  out.observe({ kind: 'startRefused', reason });
  out.exit(exitCode);
  return false;
}

function epochCell(
  disk: DiskContents<ZabStored>,
  name: 'currentEpoch' | 'currentEpoch.tmp' | 'acceptedEpoch' | 'updatingEpoch',
): number | undefined {
  const value = disk.cells[name];
  return typeof value === 'number' ? value : undefined;
}
