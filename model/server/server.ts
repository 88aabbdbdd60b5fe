/** One server: what it keeps on disk, what it holds in memory, what part it plays, and whom it is connected to. */
import { type ConnectionId, SharedLog, type Ticket } from '../../sim/index.ts';
import type { DiskDamage } from '../../sim/disk/disk.ts';
import type { Client } from '../client/clientState.ts';
import type { Configuration } from '../configuration/configuration.ts';
import { type Database, emptyDatabase, type Snapshot, type StoredRecord } from './database/database.ts';
import { newSyncProcessor, type SyncProcessor } from './roles/logWriter.ts';
import { copyLeader, type LeaderRole } from './roles/leaderRole.ts';
import type { LearnerRole } from './roles/learnerRole.ts';
import { isMember } from '../configuration/membership.ts';
import { type ReconfigState, reconfigStateOf } from './roles/reconfigState.ts';
import type { Notification, ZabMessage } from './message.ts';
import { emptyPipeline, type Pipeline } from './pipeline.ts';
import { isVoter } from '../configuration/quorum.ts';
import { rulesOf } from '../bugs/ownRules.ts';
import { DEFAULT_RELEASE, type ReleaseRules } from '../release.ts';
import type { Identity } from '../znodes/requests/identity.ts';
import { noService, type ServiceState } from './sessions/serviceState.ts';
import type { ServerState, Vote } from './vote.ts';
import { UNTRUSTED_ZXID, type Zxid } from '../zxid.ts';
import type { OwnAddress } from '../../sim/actor.ts';
import { type Binding, newBinding } from './binding.ts';

/** A process of an ensemble's world: a server, or a client of it. */
export type ZabProcess = Server | Client;

/** What only this role knows lives inside the role. */
export type Role =
  | { readonly kind: 'looking'; readonly election: Election | null }
  | LearnerRole
  | LeaderRole
  /** A server alone: it serves from its start on, and knows no election. `hzxid`: the last zxid given out. */
  | { readonly kind: 'standalone'; readonly hzxid: Zxid; readonly servesFromUs: number };

/** One call of `FastLeaderElection.lookForLeader`. Null in the role until it begins: what arrives before waits, and counts. */
export interface Election {
  /** `recvset`: the votes of this round, one a voter, in the order of their sids. */
  readonly recvset: readonly RecordedVote[];
  /** `outofelection`: what servers that are not looking have said, of whatever round. */
  readonly outOfElection: readonly RecordedVote[];
  /** `notTimeout`: how long the next poll waits before it resends, in milliseconds. */
  readonly pollMs: number;
  /** The voters of the quorum seen, while the server waits a last time for a better vote; else null. */
  readonly finalizing: readonly number[] | null;
}

/** One entry of `recvset` or `outofelection`. */
export interface RecordedVote {
  readonly sid: number;
  readonly vote: Vote;
  readonly round: number;
  readonly state: ServerState;
  /** Message format version: 0 in `recvset`, which drops it, 2 in `outofelection`. Only equality of votes looks at it. */
  readonly version: 0 | 2;
}

/** What the connection manager keeps of one other server. */
export interface LinkTo {
  readonly sid: number;
  /** The connection whose workers run, or null: `senderWorkerMap`. */
  readonly connection: ConnectionId | null;
  /** The sending worker has not yet looked into its queue for the first time. */
  readonly isFresh: boolean;
  /** The dial in progress, or null: `inprogressConnections`. */
  readonly dialing: ConnectionId | null;
  /** Whether there is a queue for it yet: `queueSendMap` grows with use. */
  readonly hasQueue: boolean;
  /** The queue: room for one, the newest. */
  readonly queued: Notification | null;
  /** `lastMessageSent`. */
  readonly lastSent: Notification | null;
}

/** The thread that sends votes, the main thread when it redials all servers, or the listener after a won challenge. */
export type Dialler = 'sender' | 'main' | 'listener';

/** A thread that holds the lock of the connection manager, or waits for it. */
export interface TurnToDial {
  readonly peer: number;
  readonly dialler: Dialler;
}

/** A connection that the listener has accepted and not yet handled. */
export interface AcceptedConnection {
  readonly connection: ConnectionId;
  readonly peer: number;
  /** What lies in its socket: the handshake, then what the peer sent without waiting for an answer. */
  readonly unread: readonly ZabMessage[];
  /** The peer's end is closed; what it sent before can still be read. */
  readonly isClosed: boolean;
}

/** The vote that this server sends to others once it has decided (`QuorumPeer.currentVote`). */
export interface CurrentVote {
  readonly vote: Vote;
  /** Round in which it was decided; −1 at boot. */
  readonly round: number;
  /** The vote of the election, before it took the epoch of the leader (`QuorumPeer.bcVote`). */
  readonly elected?: Vote;
}

/** A client's connection here. */
export interface ClientConnection {
  readonly connection: ConnectionId;
  /** The client's process. */
  readonly client: number;
  /** Null until its session is open. */
  readonly session: string | null;
  /** Of a client whose session can expire and move; null of one that only writes and reads values. */
  readonly holder: SessionHolder | null;
}

interface SessionHolder {
  readonly timeoutMs: number;
  /** Who the client is: its address, and what it has proved. */
  readonly ids: readonly Identity[];
  /** Whether the client has the answer that its session is open. */
  readonly isOpen: boolean;
}

/** How a role ends, while its main thread leaves it. */
export interface Ending {
  /** Whether the server had begun to serve; otherwise nothing is replayed. */
  readonly wasRunning: boolean;
  readonly isLeader: boolean;
  /** A snapshot was received in part, or the log could not be written: memory is not to be trusted, the disk is. */
  readonly discardsDatabase: boolean;
  readonly reason: 'leaderLost' | 'steppedDown';
  readonly awaitsSnapshot?: true; // The main thread waits for the lock that a snapshot holds.
}

/** Handlers assign to these fields; what a field holds is replaced, never edited. */
export interface Server {
  readonly kind: 'server';
  readonly id: number;
  /** Its `zoo.cfg`, read at each start, with its active configuration. */
  config: Configuration;
  /** What its release does; set at each start. */
  release: ReleaseRules;
  reconfig: ReconfigState;
  acceptedEpoch: number; //             f.p, durable
  currentEpoch: number; //              f.a, durable
  log: SharedLog<StoredRecord>; //      h_f, as written to the file; durable once synced
  snapshots: readonly Snapshot[]; //    as written to their files, in the order of their zxids
  /** Volatile, as all that follows. Kept over an election. */
  database: Database;
  /** The database was empty at the start, and nothing says that this is right (ZOOKEEPER-261). */
  isUntrusted: boolean;
  /** It could not carry out a TRUNC: see `synchronization/truncAfterSnap.ts`. */
  needsSnapshot: boolean;
  syncProcessor: SyncProcessor;
  role: Role;
  /** Of a leader: see `roles/contacts.ts`. Edited in place, and copied with the server. */
  readonly contacts: number[];
  currentVote: CurrentVote;
  /** `logicalclock`: the round of election, 0 before the first. */
  logicalClock: number;
  /** `proposedLeader`, `proposedZxid`, `proposedEpoch`: the vote of the election under way. An observer's is null. */
  proposal: Vote | null;
  /** One for each server ever addressed or connected, in the order of their sids: the keys of `queueSendMap`. */
  links: readonly LinkTo[];
  /** Connections that the listener has accepted and not yet handled, oldest first. It reads one at a time. */
  accepted: readonly AcceptedConnection[];
  /** Messages in the connection manager's `recvQueue`, at most 100. */
  recvQueueLength: number;
  /** Threads that dial or wait to dial, in their order; empty in releases that dial in threads of their own. */
  turnsToDial: readonly TurnToDial[];
  /** How many at the head of the channel `receiver` were pushed out of the full `recvQueue` and will be skipped. */
  recvQueueOverwritten: number;
  /** A write to disk has failed that no thread waited for: the next sync that a thread waits for fails, too. */
  diskHasFailed: boolean;
  /** The last disk operation of its start; 0 if it has written nothing. */
  startTicket: Ticket;
  /** What is damaged on its disk at this input. Only a rule that reads files may look: see `database/damage.ts`. */
  damage: DiskDamage | null;
  /** Where its name leads at this input. Only a lookup may read it. */
  ownAddress: OwnAddress;
  binding: Binding;
  /** Null but while a role ends. */
  ending: Ending | null;
  clients: ClientConnection[];
  pipeline: Pipeline;
  service: ServiceState;
  /** How long it puts off a commit while it is a learner: see `processors/lag.ts`. */
  lagUs: number;
  /** Base of the session ids that this life of the process gives out, and how many it has given out. */
  nextSession: { readonly base: string; readonly count: number };
  /** The random word that is taken next: unsigned, 32 bits. */
  randomWord: number;
  /** The wall clock at this input, in microseconds. It follows jumps: for what ZooKeeper reads from `System.currentTimeMillis`. */
  clockUs: number;
  /** The monotonic clock at this input, in microseconds: for what ZooKeeper reads from `System.nanoTime`. */
  elapsedUs: number;
  /** When it last began to look for a leader, by `processTimeUs`. */
  lookingSinceUs: number;
  /** It reads its data: until the end of its startup time, or until it opens its ports if that is set apart. */
  isLoading: boolean;
}

/** One explicit literal: a spread in a chain of copies is ten times slower on today's engines. A test checks that no key is lost. */
export const copyServer = (server: Server): Server => ({
  kind: 'server',
  id: server.id,
  config: server.config,
  release: server.release,
  reconfig: server.reconfig,
  acceptedEpoch: server.acceptedEpoch,
  currentEpoch: server.currentEpoch,
  log: server.log,
  snapshots: server.snapshots,
  database: server.database,
  isUntrusted: server.isUntrusted,
  needsSnapshot: server.needsSnapshot,
  syncProcessor: server.syncProcessor,
  role: server.role.kind === 'leading' ? copyLeader(server.role) : server.role,
  contacts: server.contacts.slice(),
  currentVote: server.currentVote,
  logicalClock: server.logicalClock,
  proposal: server.proposal,
  links: server.links,
  accepted: server.accepted,
  turnsToDial: server.turnsToDial,
  recvQueueLength: server.recvQueueLength,
  recvQueueOverwritten: server.recvQueueOverwritten,
  diskHasFailed: server.diskHasFailed,
  startTicket: server.startTicket,
  damage: server.damage,
  ownAddress: server.ownAddress,
  binding: server.binding,
  ending: server.ending,
  clients: server.clients.slice(),
  pipeline: server.pipeline,
  service: server.service,
  lagUs: server.lagUs,
  nextSession: server.nextSession,
  randomWord: server.randomWord,
  clockUs: server.clockUs,
  elapsedUs: server.elapsedUs,
  lookingSinceUs: server.lookingSinceUs,
  isLoading: server.isLoading,
});

export function newServer(id: number, config: Configuration): Server {
  return {
    kind: 'server',
    id,
    config,
    release: rulesOf(DEFAULT_RELEASE),
    reconfig: reconfigStateOf(config.membership),
    acceptedEpoch: 0,
    currentEpoch: 0,
    log: SharedLog.empty<StoredRecord>(),
    snapshots: [],
    database: emptyDatabase(),
    isUntrusted: false,
    needsSnapshot: false,
    syncProcessor: newSyncProcessor,
    role: { kind: 'looking', election: null },
    contacts: [],
    currentVote: { vote: { leader: id, zxid: 0, peerEpoch: 0 }, round: -1 },
    logicalClock: 0,
    proposal: null,
    links: [],
    accepted: [],
    turnsToDial: [],
    recvQueueLength: 0,
    recvQueueOverwritten: 0,
    diskHasFailed: false,
    startTicket: 0,
    damage: null,
    ownAddress: 'good',
    binding: newBinding,
    ending: null,
    clients: [],
    pipeline: emptyPipeline,
    service: noService,
    lagUs: config.process.followerLagMs * 1_000,
    nextSession: { base: '', count: 0 },
    randomWord: 0,
    clockUs: 0,
    elapsedUs: 0,
    lookingSinceUs: 0,
    isLoading: true,
  };
}

/**
 * @returns The clock that the release measures its own waits by, in microseconds.
 *
 * Source: `Time.currentElapsedTime`; `System.currentTimeMillis` before it.
 */
export const processTimeUs = ({ release, clockUs, elapsedUs }: Readonly<Server>): number =>
  release.waitsByWallClock ? clockUs : elapsedUs;

/** @returns The state that goes on the wire and that the log shows; a server alone never looks for a leader. */
export function serverState(server: Readonly<Server>): ServerState {
  return stateOfRole[server.role.kind];
}

const stateOfRole = {
  looking: 'LOOKING',
  following: 'FOLLOWING',
  leading: 'LEADING',
  observing: 'OBSERVING',
  standalone: 'LEADING',
} as const;

/** A standalone server has no epochs and elects no leader. */
export const isStandalone = (state: Readonly<ZabProcess> | null): boolean =>
  asServer(state)?.role.kind === 'standalone';

/** @returns Whether it follows rather than observes. A server that is not a member follows, without a vote. */
export const isParticipant = ({ config, id }: Readonly<Server>): boolean => !config.observers.includes(id);

/** @returns Whether this server counts the votes of `sid` and lets others vote for it (`FastLeaderElection.validVoter`). */
export const isValidVoter = ({ config, reconfig }: Readonly<Server>, sid: number): boolean =>
  isVoter(config.quorum, sid) || isVoter(reconfig.seen.quorum, sid);

/** @returns Whether this server has an address for `sid` that leads there. */
export const canReach = ({ config, reconfig }: Readonly<Server>, sid: number): boolean =>
  !config.misaddressed.includes(sid) &&
  (isMember(config.membership, sid) || isMember(reconfig.seen, sid)) &&
  config.existing.includes(sid);

/**
 * @returns The zxid that votes and ACKEPOCH carry: how far memory has been applied, −1 where that is not to be trusted.
 *
 * Source: `QuorumPeer.getLastLoggedZxid`, which despite its name does not look at the log.
 */
export const votedZxid = (server: Readonly<Server>): Zxid =>
  server.isUntrusted ? UNTRUSTED_ZXID : server.database.lastProcessedZxid;

/** @returns The last zxid in its log on disk, synced or not; 0 of an empty log. */
export const lastLoggedZxid = (server: Readonly<Server>): Zxid => server.log.last()?.record.zxid ?? 0;

/** @returns The process as a server, or null: it is down, or a client. */
export const asServer = (process: Readonly<ZabProcess> | null): Readonly<Server> | null =>
  process?.kind === 'server' ? process : null;

/** A new copy of a record, which no fork shares yet. */
export type Editable<T> = { -readonly [Field in keyof T]: T[Field] };
