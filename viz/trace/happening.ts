/** The events of a run that get a caption, with the messages that bring them about. `motions.ts` makes steps of them. */
import type { Line } from '../../scenarios/run/narration/line.ts';
import type { LocalText } from '../../scenarios/text/language.ts';
import type { Vote } from '../../model/server/vote.ts';
import type { ProcessId } from '../../sim/index.ts';
import type { Operation } from './clientView.ts';
import type { SideStanding } from './members.ts';

export interface Sent {
  /** The row that sent it. */
  readonly send: number;
  readonly from: ProcessId;
  readonly to: ProcessId;
}

export type HappeningKind =
  /** A line of the narration, as `zablab run` prints it. */
  | 'line'
  /** A line that the terminal shows only with all others. It gets no sentence, but the step before it shows its effect. */
  | 'minor'
  | 'request'
  | 'forward'
  | 'proposal'
  | 'commit'
  /** The leader informs its learners of a commit. */
  | 'announcement';

/** Some servers, and whether they are a quorum. */
export interface Share extends SideStanding {
  readonly servers: readonly ProcessId[];
  /** Groups decide, and not the number. */
  readonly hasGroups: boolean;
}

export interface Happening {
  readonly kind: HappeningKind;
  readonly row: number;
  readonly node: ProcessId;
  readonly sent: readonly Sent[];
  /** Null for a row that only sends a message. */
  readonly line: Line | null;
  /** Of a proposal, its commit and its announcement. */
  readonly zxid?: number;
  /** Of a request, also when it is forwarded. */
  readonly operation?: Operation;
  /**
   * Counted at its row. Of a vote: who votes for that candidate. Of a proposal: whom it can reach. Of a commit: who has acknowledged it. Of a crash:
   * who still runs. Of a partition: each side.
   */
  readonly shares?: readonly Share[];
  /** Of a forwarded request: its link is cut. */
  readonly isBlocked?: boolean;
  /** Of a promise: a quorum has given its own already. */
  readonly isLate?: boolean;
  /** Of an ignored vote: its round, and that of its receiver. */
  readonly rounds?: { readonly theirs: number; readonly own: number };
  /** Of a repaired network: the leaders that can commit, if there are several. */
  readonly leaders?: readonly ProcessId[];
  /** It is a step of its own then. */
  readonly findings?: readonly Finding[];
}

/** A row at which a bug acts, a property or an expectation is violated, or harm is done; or one that the safety argument names. */
export interface Finding {
  readonly role: 'bug' | 'violation' | 'unmet' | 'harm' | 'argument';
  readonly row: number;
  /** What a server does in that row, if that is part of the finding. */
  readonly line?: Line | undefined;
  readonly texts: readonly (LocalText | Line)[];
}

export const ofKind = (parts: readonly Happening[], kind: HappeningKind): readonly Happening[] =>
  parts.filter((one) => one.kind === kind);

/** A voter gives up its vote for a better one. */
export interface Adoption {
  /** What it was compared with. */
  readonly before: Vote;
  readonly after: Vote;
  /** `sidAlone`: a variant compares ids before the data. */
  readonly reason: 'peerEpoch' | 'zxid' | 'sid' | 'sidAlone';
}

/** @returns Null for any other line, and for a vote that changes for another reason. */
export function adoptionIn(line: Line | null): Adoption | null {
  if (line?.id !== 'line.voteChanged') return null;
  const { beaten: before = null, after, decidedBy, isObserver } = line.params;
  if (before === null || after === null || isObserver) return null;
  if (decidedBy === 'peerEpoch' || decidedBy === 'zxid') return { before, after, reason: decidedBy };
  const isSameData = before.peerEpoch === after.peerEpoch && before.zxid === after.zxid;
  return decidedBy === 'sid' ? { before, after, reason: isSameData ? 'sid' : 'sidAlone' } : null;
}
