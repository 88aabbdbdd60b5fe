/** What can be seen of one server after some row of the trace. */
import type { Phase, ServerState, Vote, VoteCompared, ZabObservation, Zxid } from '../../model/index.ts';
import type { ProcessId } from '../../sim/index.ts';
import type { Look } from '../look/palette.ts';
import { noZxids, type ZxidRanges } from './zxidRanges.ts';
import type { TimerView } from './timerView.ts';
import type { Membership } from '../../model/configuration/membership.ts';
import type { ZxidRange } from '../../scenarios/story/syntax/zxidText.ts';

export interface ServerView {
  readonly id: ProcessId;
  readonly isObserver: boolean;
  /** The voters of its last active configuration, or else those of the story. */
  readonly quorum: Membership['quorum'];
  /** Its last configurations, also while it is down. Absent: it has the list of the story. */
  readonly members?: { readonly active: Membership; readonly pending: Membership | null };
  /** False while a file has its pending configuration. Otherwise that ends with its process. */
  readonly forgetsPending?: boolean;
  /** The file of its configuration that it has last begun to write. */
  readonly lastFile?: string;
  /** It knows no election. */
  readonly isStandalone: boolean;
  readonly isUp: boolean;
  readonly isPaused: boolean;
  /** A killed process leaves its machine running. */
  readonly hasPower: boolean;
  readonly lives: number;
  /** As it has last started. */
  readonly release?: string;
  /** Null when it is down. */
  readonly state: ServerState | null;
  /** Null when it is down. */
  readonly phase: Phase | null;
  /** Whether it serves clients: of a leader, that it is established. */
  readonly isServing: boolean;
  /** Of a learner: it has the history of its leader, and has acknowledged NEWLEADER. */
  readonly isSynchronized: boolean;
  /** Its role has ended, and it has not begun to look for a leader yet. */
  readonly isLeaving: boolean;
  /** The leader that it has found, if only itself. */
  readonly leader: ProcessId | null;
  /** Of an established leader: the servers that have its history. */
  readonly supporters: readonly ProcessId[] | null;
  /** Of a leader: the learners that it has registered and not dropped, once for each connection. */
  readonly learners: readonly ProcessId[];
  readonly facts: Facts;
  readonly round: number;
  /** Whom it votes for now. */
  readonly vote: Vote | null;
  /** Its vote for itself, and the round, when it last began to look for a leader. Kept for the rest of the run. */
  readonly candidacy: { readonly row: number; readonly round: number; readonly vote: Vote | null } | null;
  /** Votes of this round that it has received: its `recvset`. */
  readonly heard: readonly HeardVote[];
  /** Whose votes decided, once it has decided; the tally until then is counted from `heard`. */
  readonly voters: readonly ProcessId[] | null;
  /** The voters of its active configuration at that decision. */
  readonly decidedBy?: Membership['quorum'] | undefined;
  /** Of a leader: the epoch that a quorum has promised it. Its phase changes later, when it has stored that epoch. */
  readonly ownedEpoch: number | null;
  /** It has a quorum and waits a little for a better vote. */
  readonly isFinalizing: boolean;
  readonly timers: readonly TimerView[];
  /** How fast its clock runs, in parts per million of true time. */
  readonly ratePpm: number;
  /** Votes of servers that have decided, in whatever round: its `outofelection`. */
  readonly outside: readonly OutsideVote[];
  /** The last comparison of its vote with another server's. Kept for the rest of the run. */
  readonly compared: Compared | null;
  /** How its leader has decided to bring it up to date. */
  readonly sync: Sync | null;
  /** What that has brought it. */
  readonly received: ZxidRange | null;
  /** What it had in its log, and has no longer. Kept for the rest of the run. */
  readonly cuts: readonly Cut[];
}

export interface Compared extends VoteCompared {
  readonly row: number;
}

export interface Sync extends Omit<Extract<ZabObservation, { kind: 'syncDecided' }>, 'kind'> {
  readonly row: number;
  readonly leader: ProcessId;
}

export interface Cut {
  readonly row: number;
  readonly zxids: ZxidRanges;
  /** `lost`: the power failed, or the disk did. */
  readonly why: 'TRUNC' | 'lost';
}

export interface HeardVote {
  readonly from: ProcessId;
  readonly vote: Vote;
}

export interface OutsideVote extends HeardVote {
  readonly round: number;
  readonly state: ServerState;
}

/** Numbers that change without a row of their own, read from the model after each event. */
export interface Facts {
  /** What it remembers; null when it is down. */
  readonly memory: {
    readonly currentEpoch: number;
    readonly acceptedEpoch: number;
    readonly lastProcessedZxid: Zxid;
  } | null;
  /** What is wrong with its disk, running or not. */
  readonly disk: readonly DiskTrouble[];
  /** The current epoch on its disk. */
  readonly storedEpoch: number;
  readonly log: LogFacts;
  readonly service: ServiceFacts;
  /** It leads, and would commit a write now. */
  readonly canCommit: boolean;
  /** With a bug, it takes this many servers for a quorum, whichever they are. */
  readonly enough?: number | undefined;
}

/** The first few of each. */
export interface ServiceFacts {
  /** `expiresUs`: when this server will end the session; null if it does not count its time. */
  readonly sessions: readonly {
    readonly session: string;
    readonly timeoutMs: number;
    readonly expiresUs: number | null;
  }[];
  readonly ephemerals: readonly { readonly session: string; readonly path: string }[];
  readonly watches: readonly { readonly session: string; readonly path: string }[];
}

export const noService: ServiceFacts = { sessions: [], ephemerals: [], watches: [] };

/** What a server has of the history, on disk and in memory. */
export interface LogFacts {
  /** In the log file, synced or not. */
  readonly logged: ZxidRanges;
  /** Where the log file ends; 0: it is empty. Older releases may log a transaction twice, so it need not be the highest. */
  readonly lastLogged: Zxid;
  /** It knows of them, and they would not outlive a power failure: in memory alone, or written and not synced. */
  readonly unsynced: ZxidRanges;
  /** In its tree, committed or not. */
  readonly applied: ZxidRanges;
  /** Up to where it has learnt of commits. */
  readonly committedTo: Zxid;
  /** Its newest snapshot; null: it has none. */
  readonly snapshot: Zxid | null;
  /** What that is made of. */
  readonly inSnapshot: ZxidRanges;
}

export type DiskTrouble = 'slow' | 'failing' | 'full';

export const noLog: LogFacts = {
  logged: noZxids,
  lastLogged: 0,
  unsynced: noZxids,
  applied: noZxids,
  committedTo: 0,
  snapshot: null,
  inSnapshot: noZxids,
};

export const noFacts: Facts = {
  memory: null,
  disk: [],
  storedEpoch: 0,
  log: noLog,
  service: noService,
  canCommit: false,
};

/** What a server knows of an election before it has heard of any vote. */
export const undecided = {
  round: 0,
  vote: null,
  heard: [],
  voters: null,
  ownedEpoch: null,
  isFinalizing: false,
  outside: [],
  sync: null,
  received: null,
} as const satisfies Partial<ServerView>;

/** What becomes of a server that has no part in anything. */
export const withoutRole = {
  ...undecided,
  state: null,
  phase: null,
  isServing: false,
  isSynchronized: false,
  isLeaving: false,
  leader: null,
  supporters: null,
  learners: [],
  timers: [],
} as const satisfies Partial<ServerView>;

export const notStarted = (
  member: Pick<ServerView, 'id' | 'isObserver' | 'isStandalone' | 'quorum'>,
): ServerView => ({
  ...member,
  isUp: false,
  isPaused: false,
  hasPower: true,
  lives: 0,
  facts: noFacts,
  compared: null,
  candidacy: null,
  cuts: [],
  ratePpm: 1_000_000,
  ...withoutRole,
});

export function lookOf(server: ServerView): Look {
  const { isUp, isPaused, isStandalone, lives, state } = server;
  if (!isUp) return lives === 0 ? 'ABSENT' : 'CRASHED';
  if (isPaused) return 'PAUSED';
  return isStandalone ? 'STANDALONE' : (state ?? 'ABSENT');
}

/** An observer that has found a leader keeps its vote in mind, but casts none. */
export const ballotCastBy = ({ isObserver, vote }: ServerView): Vote | null => (isObserver ? null : vote);

/** Of a leader. */
export type Standing = 'elected' | 'established' | 'deserted';

/** @param backed - Leaders that can commit writes now. */
export function standingOf(
  { id, isUp, isLeaving, state, supporters }: ServerView,
  backed: readonly ProcessId[],
): Standing | null {
  if (!isUp || isLeaving || state !== 'LEADING') return null;
  if (supporters === null) return 'elected';
  return backed.includes(id) ? 'established' : 'deserted';
}

/** From a row on a server has these facts. */
export interface FactsFrom {
  readonly row: number;
  readonly server: ProcessId;
  readonly facts: Facts;
}
