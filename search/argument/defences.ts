/**
 * ZAB assumes that a disk keeps what it has synced, but a server can notice some losses as it starts. If it had to notice this one, the wrong
 * decision is its own, and the disk is not to blame.
 */
import { epochOf, type StoredRecord } from '../../model/index.ts';
import { isQuorum } from '../../model/properties/reference/quorums.ts';
import { newestSnapshotOn } from '../../model/properties/reference/snapshots.ts';
import type { ProcessId } from '../../sim/index.ts';
import type { Frame, Past, Row } from './past.ts';
import { type Argument, brokenRule, stated } from './step.ts';
import type { SignOfLoss } from './words.ts';

/** @returns The argument, with the defence that has failed in place of a false step that blames a disk. */
export const withDefences = (past: Past, argument: Argument): Argument =>
  argument.flatMap((step) => {
    const [server] = step.servers;
    if (step.fails !== 'disk' || server === undefined || step.fact === undefined) return step;
    const lossRow = Math.min(...step.rows);
    const failed = past
      .all('diskLoaded')
      .filter(({ node, i }) => node === server && i >= lossRow)
      .map((start) => [...votedWhileEmpty(past, start), ...startedDespiteLoss(past, start)])
      .find(({ length }) => length > 0);
    if (failed === undefined) return step;
    const loss = { ...stated('fact', { fact: step.fact }), rows: step.rows };
    return failed.map((defence) => ({ ...defence, origins: [loss] }));
  });

/** Until a leader has synchronised it, such a server takes no part in an election. */
function votedWhileEmpty(past: Past, start: Row<'diskLoaded'>): Argument {
  const { node: server, i } = start;
  const { log, files } = past.before(server, i).contents;
  const isFirstStart = past.last('diskLoaded', server, i - 1) === undefined;
  const isEmpty = log.length === 0 && Object.keys(files).length === 0;
  if (!isEmpty || isFirstStart || past.after(server, i).memory?.checksAtStart.emptyDatabase !== true)
    return [];
  const end = past.all('syncReceived').find((sync) => sync.node === server && sync.i > i)?.i ?? Infinity;
  const victory = past
    .all('stateChanged')
    .find((row) => row.i > i && row.i < end && row.data.to === 'LEADING' && needsVote(past, row, server));
  if (victory === undefined) return [];
  const fact = stated('votedWhileEmpty', { server, start, victory }, start, victory);
  return brokenRule('newest', 'emptyMustNotVote', [server, victory.node], fact);
}

function needsVote(
  past: Past,
  { node, i, data: { voters } }: Row<'stateChanged'>,
  voter: ProcessId,
): boolean {
  const quorum = past.after(node, i).memory?.voters.active;
  const others = voters.filter((id) => id !== voter);
  return quorum !== undefined && voters.includes(voter) && !isQuorum(quorum, others);
}

function startedDespiteLoss(past: Past, start: Row<'diskLoaded'>): Argument {
  const { node: server, i } = start;
  const { memory } = past.after(server, i);
  const sign = memory && signOfLoss(past.before(server, i), memory.checksAtStart);
  if (!sign) return [];
  return brokenRule(
    'history',
    'mustNotStart',
    [server],
    stated('startedWith', { server, start, sign }, start),
  );
}

function signOfLoss(
  { contents }: Frame,
  checks: NonNullable<Frame['memory']>['checksAtStart'],
): SignOfLoss | null {
  const { log, files, cells, unreadableRecords } = contents;
  const snapshot = newestSnapshotOn(contents);
  if (snapshot === null && Object.keys(files).length > 0) return 'damagedSnapshots';
  if (snapshot === null && log.length > 0 && checks.missingSnapshot) return 'noSnapshot';
  const zxidAt = (index: number): number => (log.at(index) as StoredRecord | undefined)?.record.zxid ?? 0;
  if (unreadableRecords.some((index) => index < log.length && zxidAt(index) > (snapshot?.zxid ?? 0)))
    return 'damagedLog';
  const { currentEpoch } = cells;
  // The epoch of a snapshot may still be on its way to its file.
  const isHalfStored = cells['updatingEpoch'] === 1 || cells['currentEpoch.tmp'] !== undefined;
  const ofLog = log.length === 0 ? 0 : epochOf(zxidAt(log.length - 1));
  return checks.epochs && !isHalfStored && typeof currentEpoch === 'number' && currentEpoch < ofLog
    ? 'oldEpoch'
    : null;
}
