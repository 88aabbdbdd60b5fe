/** What a start, discovery and synchronisation tell the trace; `observation.ts` says what all observations have in common. */
import type { QuorumSystem } from '../configuration/quorum.ts';
import { publishedReleases } from '../nearestRelease.ts';
import type { Zxid } from '../zxid.ts';
import {
  acceptedEpoch,
  ackedEpoch,
  currentEpoch,
  epoch,
  historyLength,
  leader,
  learner,
  learnerType,
  needed,
  voters,
  zxidOfLearner,
} from './commonFields.ts';
import {
  data,
  type Events,
  flag,
  integer,
  type ObservationOf,
  oneOf,
  optional,
  orNull,
  transaction,
} from './field.ts';

const phases = ['election', 'discovery', 'synchronization', 'broadcast'] as const;
export type Phase = (typeof phases)[number];

const bootRefusals = [
  'epochsInconsistent', // The epoch of the last zxid is above currentEpoch, or that above acceptedEpoch.
  'recordTooLarge', // A transaction in the log is longer than `jute.maxbuffer` allows.
  'logWithoutSnapshot',
  'logGap', // The log lacks transactions between two of one epoch (3.9.4).
  'logCorrupt', // A record of the log cannot be read.
  'logEmpty', // The newest file of the log has no bytes (until 3.9.3).
  'noValidSnapshot',
  'parentMissing', // The log creates a znode whose parent the snapshot lacks (3.4.5).
  'epochUnreadable', // A file `currentEpoch` or `acceptedEpoch` holds no number.
  'myidTaken', // Its `myid` is that of another server.
  'myidNotListed',
  'notAMember', // Its active configuration lacks it: it was removed, or has not learned that it was added.
] as const;
export type BootRefusal = (typeof bootRefusals)[number];

export const lifeEvents = {
  diskLoaded: {
    description: 'A server has read its snapshot, log and epochs from disk.',
    fields: {
      release: oneOf(publishedReleases(), 'the ZooKeeper release of the server'),
      snapshot: orNull(transaction('the last transaction in the snapshot; null without a snapshot')),
      replayed: integer('how many transactions were read from the log after the snapshot'),
      zxid: transaction('the last transaction on the disk'),
      currentEpoch,
      acceptedEpoch,
      /** All that the disk holds, committed or not. */
      historyLength,
      /** Whose votes it counts, if its `zoo.cfg` is not that of the ensemble. */
      quorum: optional<QuorumSystem>(),
    },
  },
  startRefused: {
    description: 'A server cannot start with what is on its disk, and exits.',
    fields: { reason: oneOf(bootRefusals, 'the reason') },
  },
  /** Source: `QuorumPeer.ZabState`. */
  phaseChanged: {
    description: 'A server enters another phase of ZAB.',
    fields: { phase: oneOf(phases, 'the phase') },
  },
  snapshotTaken: {
    description: 'A server begins to write a snapshot.',
    fields: {
      zxid: transaction('the last transaction in the snapshot'),
      reason: oneOf(['started', 'leading', 'newLeader', 'snapCount'], 'the reason'),
    },
  },
} as const satisfies Events;

/** What a start finds on disk. */
export type LifeObservation = ObservationOf<typeof lifeEvents>;

const triesLeft = integer('how many attempts the learner has left at most, including one that is beginning');
const counted = flag('whether the leader counts this acknowledgement towards its quorum');
const zxidOfLeader = transaction('the last transaction of the leader');
const history = data<{ readonly currentEpoch: number; readonly zxid: Zxid }>();

export const discoveryEvents = {
  /** `lead()` begins: the server also loads its database and snapshots it. */
  leaderStarts: {
    description: 'An elected server begins to lead: it opens its quorum port.',
    fields: { currentEpoch, acceptedEpoch, zxid: zxidOfLeader },
  },
  learnerConnects: {
    description: 'A follower or an observer tries to connect to the leader.',
    fields: { leader, triesLeft },
  },
  connectFailed: {
    description: 'A follower or an observer could not connect to the leader.',
    fields: { leader, triesLeft },
  },
  /** Paper: CEPOCH. */
  learnerRegistered: {
    description: 'A learner has introduced itself to the leader with FOLLOWERINFO or OBSERVERINFO.',
    fields: { learner, learnerType, acceptedEpoch },
  },
  /** Paper: NEWEPOCH. */
  epochProposed: {
    description: 'A quorum has connected to the elected leader, which now proposes a new epoch (LEADERINFO).',
    fields: { epoch, voters, needed },
  },
  /** Paper: ACK-E. */
  ackEpochSent: {
    description: 'A learner has stored the new epoch and sends ACKEPOCH.',
    fields: { leader, epoch, currentEpoch: ackedEpoch, zxid: zxidOfLearner },
  },
  epochRefused: {
    description:
      'A learner refuses the epoch that the leader proposes, because it has already accepted a higher one.',
    fields: { leader, epoch, acceptedEpoch },
  },
  ackEpochReceived: {
    description: "The leader has received a learner's acknowledgement of the new epoch (ACKEPOCH).",
    fields: { learner, currentEpoch: ackedEpoch, zxid: zxidOfLearner, counted },
  },
  learnerAhead: {
    description:
      'The leader finds that a learner has a newer history than its own, and closes the connection of that learner.',
    fields: { learner, theirs: history, ours: history },
  },
  /** From now on no other server can lead in it. */
  epochEstablished: {
    description:
      'A quorum has accepted the epoch, and the leader has stored it as its current epoch. A learner may already be synchronised by then.',
    fields: { epoch, voters, zxid: zxidOfLeader },
  },
} as const satisfies Events;

export type DiscoveryObservation = ObservationOf<typeof discoveryEvents>;

export const syncModes = ['DIFF', 'TRUNC', 'SNAP'] as const;
export type SyncMode = (typeof syncModes)[number];

export const syncRules = [
  'equal',
  'peerAhead',
  'inCommittedLog',
  'onDisk',
  'otherEpoch', // The peer's zxid is within the committed log's range but not in it, and the next is of another epoch.
  'gap', // The log on disk has a gap before the committed log begins.
  'damaged', // A record that the leader would have to read from its log on disk is damaged.
  'tooOld',
  'epochOnly', // It has the zxid with which an epoch begins, and is ahead of all that is committed.
  'promoted', // The fix of `observer-acks-without-log`.
  'requested', // The fix of `trunc-after-snap`.
] as const;
/** Which case of `LearnerHandler.syncFollower` decided. */
export type SyncRule = (typeof syncRules)[number];

const mode = oneOf(syncModes, 'how the learner is synchronised');
const zxidOfPacket = transaction('the zxid in the packet');

export const synchronizationEvents = {
  syncDecided: {
    description: 'The leader has decided how to synchronise a learner: DIFF, TRUNC or SNAP.',
    fields: {
      learner,
      mode,
      rule: oneOf(syncRules, 'the case of `LearnerHandler.syncFollower` that chose the mode'),
      peerZxid: zxidOfLearner,
      minCommittedLog: transaction('the first transaction that the leader keeps in memory for learners'),
      maxCommittedLog: transaction('the last transaction that the leader keeps in memory for learners'),
      lastProcessedZxid: transaction('the last transaction that the leader has applied'),
      zxid: zxidOfPacket,
      committed: integer('how many committed transactions the leader sends after the packet'),
      outstanding: integer('how many uncommitted proposals the leader sends after the packet'),
    },
  },
  syncReceived: {
    description: 'A learner has received DIFF, TRUNC or SNAP.',
    fields: { leader, mode, zxid: zxidOfPacket },
  },
  truncated: {
    description: 'A learner has removed transactions from the end of its log.',
    fields: { zxid: transaction('the last transaction that is left'), removed: data<readonly Zxid[]>() },
  },
  databaseReplaced: {
    description: 'A learner has replaced its database, after SNAP or TRUNC.',
    fields: {
      mode: oneOf(['SNAP', 'TRUNC'], mode.meaning),
      zxid: transaction('the last transaction of the new database'),
      before: integer('number of transactions in the old database'),
      after: integer('number of transactions in the new database'),
      common: integer('length of the common prefix of the two databases, in transactions'),
    },
  },
  /** Paper: ACK-LD. What it must store depends on its release. */
  newLeaderAckSent: {
    description:
      'A learner acknowledges NEWLEADER. The ZooKeeper release determines what the learner has stored on disk by then.',
    fields: { leader, epoch, zxid: transaction(`${zxidOfPacket.meaning}: counter 0 of the new epoch`) },
  },
  /** Not counted: an observer's, of another epoch (ZOOKEEPER-4685), or after the quorum. */
  newLeaderAckReceived: {
    description: 'The leader has received the acknowledgement of NEWLEADER.',
    fields: { learner, zxid: zxidOfPacket, counted },
  },
  leaderEstablished: {
    description: "A quorum has the leader's history. The leader is established and accepts writes.",
    fields: {
      epoch,
      voters,
      /** 0 if it has none. */
      zxid: transaction("the last transaction of the leader's initial history"),
      historyLength,
      tookMs: integer('milliseconds since the server began to look for a leader'),
    },
  },
  learnerReady: {
    description: 'A learner is up to date and serves clients.',
    fields: { leader, epoch, historyLength },
  },
} as const satisfies Events;

export type SynchronizationObservation = ObservationOf<typeof synchronizationEvents>;
