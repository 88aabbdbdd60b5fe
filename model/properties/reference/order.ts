/**
 * The order of writes, with the state of the reference server after each. A write is executed when the current leader proposes it; the next
 * leader takes back what is not in its history. Replaced, never edited.
 */
import { Backlog } from '../../../sim/data/backlog.ts';
import type { LogRecord } from '../../server/database/record.ts';
import {
  hasMalformedPath,
  isPredictable,
  mayBeRefused,
  mayOverflow,
  refusalIn,
  writeOf,
} from './abstentions.ts';
import type { Applied } from './quotas.ts';
import { initialState, type State } from './state.ts';
import type { Asker } from './permissions.ts';
import { type Effect, type Expected, execute, type LastVersion, refusal, type Write } from './writes.ts';

export interface Step {
  /** That of its record, or the one with which an epoch begins. */
  readonly zxid: number;
  /** The length of the history up to here, and its last record. */
  readonly length: number;
  readonly record: LogRecord | null;
  readonly state: State;
  /** Null: the reply must only agree with the transaction. */
  readonly reply: Expected | null;
  readonly changes: readonly Effect[];
  /** Whether it succeeds after a write that its client sent later. */
  readonly isOvertaken: boolean;
}

/** In the order of their zxids. */
export type Steps = Backlog<Step>;

/** Nothing is predicted for a server that is further behind the leader's last proposal. */
const STEPS_KEPT = 2_000;

const NO_CHANGES: readonly Effect[] = [];

const unchanged = (
  { length, state }: Pick<Step, 'length' | 'state'>,
  zxid: number,
  record: Step['record'],
): Step => ({
  zxid,
  length,
  record,
  state,
  reply: null,
  changes: NO_CHANGES,
  isOvertaken: false,
});

export const firstSteps = (): Steps => Backlog.from([unchanged({ length: 0, state: initialState }, 0, null)]);

/** @returns The index of the first step beyond a zxid. */
export function indexAfter(steps: Steps, zxid: number): number {
  const guess = steps.length - ((steps.last()?.zxid ?? 0) - zxid);
  if (guess > 0 && guess <= steps.length && steps.at(guess - 1)?.zxid === zxid) return guess;
  let low = 0;
  for (let high = steps.length; low < high;) {
    const middle = (low + high) >> 1;
    if ((steps.at(middle) as Step).zxid <= zxid) low = middle + 1;
    else high = middle;
  }
  return low;
}

export function stepAt(steps: Steps, zxid: number): Step | null {
  const step = steps.at(indexAfter(steps, zxid) - 1);
  return step?.zxid === zxid ? step : null;
}

/** @returns The steps of a leader with a history of this length, whose replies have `zxid` until its first commit. */
export function takenOver(steps: Steps, length: number, zxid: number): Steps {
  const isAllKept = (steps.last() as Step).length <= length;
  const kept = isAllKept ? steps : steps.filter((step) => step.length <= length);
  const last = kept.last() as Step;
  return zxid > last.zxid ? pushed(kept, unchanged(last, zxid, last.record)) : kept;
}

const pushed = (steps: Steps, step: Step): Steps =>
  (steps.length < STEPS_KEPT ? steps : steps.rest()).push(step);

/** What a client has asked for. */
export interface Asked {
  readonly write: Write;
  /** `unsure`: it may be a local session, or one whose expiry is decided and not yet proposed. */
  readonly session: 'global' | 'unsure';
  /** Whether the numbers of its client's requests rise across connections. */
  readonly isNumbered: boolean;
  /** Null if it is not known who the client is. */
  readonly asker: Asker | null;
  /** Whether the leader has applied all writes before this one. */
  readonly isSettled: boolean;
  readonly applied?: Applied;
}

/** @param asked - Null if no client asked, or the request is unknown. */
export function withProposal(
  steps: Steps,
  record: LogRecord,
  asked: Asked | null,
  lastVersion: LastVersion = -1,
): Steps {
  const last = steps.last() as Step;
  const { zxid, cxid, txn } = record;
  const length = last.length + 1;
  const skipped = unchanged({ length, state: last.state }, zxid, record);
  if (txn.type !== 'set' && txn.type !== 'service') return pushed(steps, skipped);
  const { session, body, timeMs = 0 } = txn;
  const known = last.state.sessions.get(session);
  const error = body === undefined ? null : refusalIn(body);
  const isDecided = asked !== null && decides(last.state, asked, error, session);
  if (isDecided && asked.session === 'global' && known === undefined)
    return pushed(steps, { ...skipped, reply: refusal('SESSIONEXPIRED') });
  if (!isDecided && asked !== null && error === null && hasMalformedPath(asked.write))
    return pushed(steps, { ...skipped, reply: refusal('BADARGUMENTS') });
  const stamp = { zxid, timeMs };
  const own = isDecided ? execute(last.state, asked.write, session, stamp, asked, lastVersion) : null;
  const executed =
    own?.isUnsure === false || body === undefined
      ? own
      : execute(last.state, writeOf(body), session, stamp, 'leader', lastVersion);
  if (executed === null) return pushed(steps, skipped);
  const { state, reply, changes } = executed;
  const isNumbered = asked?.isNumbered === true && known !== undefined && changes.length > 0;
  return pushed(steps, {
    zxid,
    length,
    record,
    state: isNumbered ? withXid(state, session, cxid) : state,
    reply: executed === own ? reply : null,
    changes,
    isOvertaken: isNumbered && cxid <= known.xid,
  });
}

function decides(state: State, asked: Asked, error: Expected['error'] | null, session: string): boolean {
  const { write } = asked;
  if (!isPredictable(write) || mayOverflow(state, write)) return false;
  if (error === 'SESSIONEXPIRED')
    return asked.session === 'global' && state.sessions.get(session) !== undefined;
  return error === null || !mayBeRefused(state, write, session, error, asked.asker?.rules ?? null);
}

function withXid(state: State, session: string, xid: number): State {
  const { nodes, sessions, isRestricted } = state;
  const known = sessions.get(session);
  if (known === undefined) return state;
  const { timeoutMs, ephemerals } = known;
  return { nodes, sessions: sessions.replace(session, { timeoutMs, ephemerals, xid }), isRestricted };
}
