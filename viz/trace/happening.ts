/** What is worth a caption in a run, with the messages that bring it about. `motions.ts` groups these. */
import type { Line } from '../../api/index.ts';
import type { ProcessId } from '../../sim/index.ts';
import type { Operation } from './clientView.ts';

export interface Sent {
  /** The row that sent it. */
  readonly send: number;
  readonly from: ProcessId;
  readonly to: ProcessId;
}

export type HappeningKind =
  | 'start'
  | 'loss'
  | 'round'
  | 'vote'
  | 'join'
  | 'elected'
  | 'established'
  | 'sync'
  /** A learner removes entries. */
  | 'removal'
  /** Belongs to what came before it, and needs no sentence: a follower decides, or starts to serve. */
  | 'sequel'
  | 'request'
  | 'forward'
  | 'proposal'
  | 'commit'
  /** The leader informs its learners of a commit. */
  | 'announcement'
  | 'reply'
  /** The row at which the bug of a failure acts. */
  | 'bug'
  | 'other';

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
}

type ParamsOf<Id> = Extract<Line, { readonly id: Id }>['params'];

/** @returns The values of those that have this line. */
export const paramsIn = <Id extends Line['id']>(
  parts: readonly Happening[],
  id: Id,
): readonly ParamsOf<Id>[] =>
  parts.flatMap(({ line }) => (line?.id === id ? [line.params as ParamsOf<Id>] : []));

export const ofKind = (
  parts: readonly Happening[],
  ...kinds: readonly HappeningKind[]
): readonly Happening[] => parts.filter(({ kind }) => kinds.includes(kind));
