/** What leaders have proposed, and what was on disks before the run. */
import { type ProcessStates, type SeenObservation, SharedLog } from '../../sim/index.ts';
import type { LogRecord } from '../server/database/record.ts';
import type { ZabObservation } from '../server/observation.ts';
import { asServer, type ZabProcess } from '../server/server.ts';
import { epochOf } from '../zxid.ts';
import { countUpTo, indexOfRecord, isForgotten } from './chain.ts';
import { treeOf } from './sequences.ts';

/** One server as leader of one epoch: the primary of the paper. A list, the newest first. */
export interface Primary {
  readonly leader: number;
  readonly epoch: number;
  /** No older one has a higher epoch than this. */
  readonly epochMax: number;
  /** In the order in which it proposed them. */
  readonly proposed: SharedLog<LogRecord>;
  readonly older: Primary | undefined;
}

export const PROPOSING = ['proposed', 'diskLoaded'] as const;

export interface Proposals {
  newest: Primary | undefined;
  /** What each server had when it started for the first time. Index: sid. */
  before: readonly (SharedLog<LogRecord> | undefined)[];
}

export const noProposals = (): Proposals => ({ newest: undefined, before: [] });

/** Takes note of `proposed`, and of the first `recovered` of each server. */
export function noteProposals(
  ghost: Proposals,
  { kind, process, data }: SeenObservation,
  states: ProcessStates<ZabProcess>,
): void {
  if (kind === 'diskLoaded' && ghost.before[process] === undefined) {
    const before = ghost.before.slice();
    while (before.length <= process) before.push(undefined);
    before[process] = treeOf(process, states)?.history ?? SharedLog.empty<LogRecord>();
    ghost.before = before;
  }
  if (kind !== 'proposed') return;
  const { record, epoch } = data as Extract<ZabObservation, { readonly kind: 'proposed' }>;
  const isAlone = asServer(states.stateOf(process))?.role.kind === 'standalone';
  notePrimary(ghost, process, isAlone ? epochOf(record.zxid) : epoch, record, isAlone);
}

function notePrimary(
  ghost: Proposals,
  leader: number,
  epoch: number,
  record: LogRecord,
  isAlone: boolean,
): void {
  const known = primaryOf(ghost.newest, leader, epoch);
  const before = known?.proposed ?? SharedLog.empty<LogRecord>();
  // A standalone server continues after the last transaction that a crash has left.
  const kept = isAlone ? before.truncate(countUpTo(before, record.zxid - 1, ({ zxid }) => zxid)) : before;
  const proposed = kept.append(record);
  const older = known === undefined ? ghost.newest : without(ghost.newest, known);
  ghost.newest = { leader, epoch, epochMax: Math.max(epoch, older?.epochMax ?? epoch), proposed, older };
}

function primaryOf(newest: Primary | undefined, leader: number, epoch: number): Primary | undefined {
  for (let one = newest; one !== undefined && one.epochMax >= epoch; one = one.older)
    if (one.leader === leader && one.epoch === epoch) return one;
  return undefined;
}

/** It is the newest, or near it: leaders of two epochs propose side by side only for a while. */
function without(newest: Primary | undefined, primary: Primary): Primary | undefined {
  if (newest === undefined || newest === primary) return newest?.older;
  const { leader, epoch, epochMax, proposed, older } = newest;
  return { leader, epoch, epochMax, proposed, older: without(older, primary) };
}

/** @returns Who proposed this very transaction, and as which of its proposals; null if no leader did. */
export function proposerOf(
  { newest }: Proposals,
  record: LogRecord,
): { readonly primary: Primary; readonly index: number } | null {
  for (let primary = newest; primary !== undefined; primary = primary.older) {
    const index = indexOfRecord(primary.proposed, record);
    if (index >= 0) return { primary, index };
  }
  return null;
}

/** @returns Whether it is no longer known what a leader has proposed at this zxid. */
export function isProposalForgotten({ newest }: Proposals, { zxid }: LogRecord): boolean {
  for (let primary = newest; primary !== undefined; primary = primary.older)
    if (primary.epoch === epochOf(zxid) && isForgotten(primary.proposed, zxid, (record) => record.zxid))
      return true;
  return false;
}

/** @returns Whether this very transaction was on some disk before the run. */
export const wasBefore = ({ before }: Proposals, record: LogRecord): boolean =>
  before.some((records) => records !== undefined && indexOfRecord(records, record) >= 0);
