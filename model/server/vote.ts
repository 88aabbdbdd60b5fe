/** Votes: whom a server would follow. Their order is in `election/voteOrder.ts`. Source: `Vote`. */
import type { Zxid } from '../zxid.ts';

/** A candidate, and what it is chosen for. An observer votes for no server: its vote is null. */
export interface Vote {
  readonly leader: number;
  /** Last transaction in the candidate's log. */
  readonly zxid: Zxid;
  /** The candidate's current epoch. */
  readonly peerEpoch: number;
}

export const serverStates = ['LOOKING', 'FOLLOWING', 'LEADING', 'OBSERVING'] as const;
/** State of a server in the words that go on the wire (`QuorumPeer.ServerState`). */
export type ServerState = (typeof serverStates)[number];

export const decidingRungs = ['peerEpoch', 'zxid', 'sid', 'weight0', 'none'] as const;
/** Where two votes first differ on the ladder epoch, zxid, sid; `weight0`: no vote for that server counts; `none`: they are equal. */
export type DecidingRung = (typeof decidingRungs)[number];

export const isSameVote = (a: Vote | null, b: Vote | null): boolean =>
  a === b ||
  (a !== null && b !== null && a.leader === b.leader && a.zxid === b.zxid && a.peerEpoch === b.peerEpoch);
