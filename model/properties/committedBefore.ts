/**
 * What was committed before the run: transactions that the disks of a quorum hold as it begins, and those of epoch 0, which only a server
 * that ran alone writes. Clients have their answers to them, so no leader may lack them.
 */
import type { ProcessId, ProcessStates } from '../../sim/index.ts';
import { worldOf } from '../../sim/network/obstructions.ts';
import type { Tree } from '../server/database/tree.ts';
import { priorRecord } from '../server/initialDisk.ts';
import { isQuorum } from './reference/quorums.ts';
import { asServer, type ZabProcess } from '../server/server.ts';
import { epochOf, type Zxid } from '../zxid.ts';
import { isSameRecord } from './chain.ts';
import type { StoredRecord } from '../server/database/database.ts';

/** The last zxid of each kind, in rising order. */
export type CommittedBefore = readonly Zxid[];

/**
 * @param process - The first server that starts. A fault may have changed a disk before that, so the logs are those of the story.
 * @param emptyDisks - `held`: what may have been committed, if each empty disk had it before it was replaced.
 */
export function committedBefore(
  process: ProcessId,
  states: ProcessStates<ZabProcess>,
  emptyDisks: 'lacked' | 'held' = 'lacked',
): CommittedBefore {
  const quorum = asServer(states.stateOf(process))?.config.quorum;
  if (quorum === undefined) return [];
  const { actor } = worldOf(states).setting;
  const logs = quorum.voters.map((id) => ({
    id,
    zxids: (actor.initialDisk?.(id).log.toArray(0) ?? []).map(
      (stored) => (stored as StoredRecord).record.zxid,
    ),
  }));
  const alone = logs.flatMap(({ zxids }) => zxids.filter((zxid) => epochOf(zxid) === 0));
  const shared = logs
    .flatMap(({ zxids }) => zxids.slice(-1))
    .filter((last) =>
      isQuorum(
        quorum,
        logs
          .filter(({ zxids }) => zxids.includes(last) || (emptyDisks === 'held' && zxids.length === 0))
          .map(({ id }) => id),
      ),
    );
  return [alone, shared].flatMap((zxids) => (zxids.length === 0 ? [] : [Math.max(...zxids)]));
}

/** @returns The zxid of a transaction that a leader lacks; null if it lacks none. */
export const lackedOf = (before: CommittedBefore, { history }: Tree): Zxid | null =>
  before.find((zxid) => !reaches(history, zxid)) ?? null;

/**
 * A disk of a story may leave out what came before its last epoch: a later transaction from before the run stands for all before it. These
 * come first in each history.
 */
function reaches(history: Tree['history'], zxid: Zxid): boolean {
  if (history.start > 0) return true; // It is as the history of an earlier leader, which was judged.
  for (const record of history) {
    if (!isSameRecord(record, priorRecord(record.zxid))) return false;
    if (record.zxid >= zxid) return true;
  }
  return false;
}
