/** Places of synchronisation, broadcast and recovery that a search must reach. */
import type { Finding } from '../../sim/index.ts';
import type { StoredRecord } from '../server/database/database.ts';
import type { ZabObservation } from '../server/observation.ts';
import { asServer } from '../server/server.ts';
import { counterOf } from '../zxid.ts';
import { COMMITTING } from './committed.ts';
import { type Course, course } from './course.ts';
import { linksUpTo } from './chain.ts';
import { reached, situation } from './reached.ts';
import { type PropertyRecord, statelessCheck } from './record.ts';

export const situationsOfHistory = [
  {
    name: 'epoch refused',
    sentence: 'A server has accepted a newer epoch than the leader that it connects to.',
    ...situation,
    check: reached('epochRefused'),
  },
  {
    name: 'server ahead of its leader',
    sentence: 'A leader drops a server whose history is newer than its own.',
    ...situation,
    check: reached('learnerAhead'),
  },
  {
    name: 'synchronised by DIFF',
    sentence: 'A learner gets the transactions that it lacks.',
    ...situation,
    check: reached('syncDecided', ({ mode, committed }) => mode === 'DIFF' && committed > 0),
  },
  {
    name: 'synchronised from disk',
    sentence: "A learner gets transactions that only the leader's log on disk still has.",
    ...situation,
    check: reached('syncDecided', ({ rule }) => rule === 'onDisk'),
  },
  {
    name: 'synchronised by SNAP',
    sentence: 'A learner gets the whole database.',
    ...situation,
    check: reached('syncReceived', ({ mode }) => mode === 'SNAP'),
  },
  {
    name: 'history truncated',
    sentence: 'A learner removes uncommitted transactions from its log.',
    ...situation,
    check: reached('truncated', ({ removed }) => removed.length > 0),
  },
  {
    name: 'joined under load',
    sentence: 'A learner joins while clients write, and gets uncommitted proposals before NEWLEADER.',
    ...situation,
    check: reached('syncDecided', ({ outstanding }) => outstanding > 0),
  },
  {
    name: 'observer up to date',
    sentence: 'An observer is synchronised and serves clients.',
    ...situation,
    check: reached(
      'learnerReady',
      (_observation, process, states) => asServer(states.stateOf(process))?.role.kind === 'observing',
    ),
  },
  {
    name: 'late NEWLEADER ACK not counted',
    sentence:
      'A leader expects the ACK of NEWLEADER from a follower, but first gets the ACK of a proposal. So the leader does not count that follower towards its quorum (ZOOKEEPER-4685).',
    ...situation,
    onlyWith: 'ZOOKEEPER-4685',
    check: reached('newLeaderAckReceived', ({ counted, zxid }) => !counted && counterOf(zxid) > 0),
  },
  {
    name: 'logged transactions applied',
    sentence: 'A server that stops leading or following applies everything in its log, committed or not.',
    ...situation,
    check: reached('fastForwarded'),
  },
  {
    name: 'applied before synced',
    sentence: 'A server applies a transaction that is on the disks of others but not yet on its own.',
    ...situation,
    check: reached('applied', ({ zxid }, process, states) => {
      const stored = states.diskOf(process).durable.log.last() as StoredRecord | undefined;
      return asServer(states.stateOf(process))?.role.kind !== 'looking' && (stored?.record.zxid ?? 0) < zxid;
    }),
  },
  {
    name: 'snapshot after snapCount transactions',
    sentence: 'A server has logged enough transactions to take a snapshot and start a new log file.',
    ...situation,
    check: reached('snapshotTaken', ({ reason }) => reason === 'snapCount'),
  },
  {
    name: 'slow follower dropped',
    sentence: 'A leader drops a follower that answers pings but acknowledges a proposal too late.',
    ...situation,
    check: reached('learnerDropped', ({ reason }) => reason === 'proposalTimeout'),
  },
  /** Source: Zab's initial history: whatever the new leader has logged, a quorum takes over. */
  {
    name: 'a proposal survives its leader',
    sentence: 'A transaction that an old leader proposed but did not commit is committed by a new leader.',
    ...situation,
    check: statelessCheck<Course>({
      watches: COMMITTING,
      knows: course,
      observe(_ghost, seen, _states, { committed: { committed }, committedBefore }) {
        const isFirst = committedBefore === 0;
        if (seen.kind !== 'leaderEstablished' || isFirst || committed.length === committedBefore) return null;
        return { rows: [seen.row], values: { server: seen.process, zxid: committed.last()?.record.zxid } };
      },
    }),
  },
  /** Source: it was on fewer disks than a quorum, so no client can have an answer to it. */
  {
    name: 'a proposal is lost',
    sentence:
      'A transaction that an old leader proposed but did not commit is removed from the log or the memory of a server.',
    ...situation,
    check: statelessCheck<Course>({
      watches: [...COMMITTING, 'truncated', 'databaseReplaced'],
      knows: course,
      observe(_ghost, seen, _states, { committed: { committed } }): Finding | null {
        const observation = seen.data as ZabObservation;
        const found = { rows: [seen.row], values: { server: seen.process } };
        if (observation.kind === 'databaseReplaced')
          return observation.mode === 'SNAP' && observation.common < observation.before ? found : null;
        if (observation.kind !== 'truncated') return null;
        const isCommitted = (zxid: number): boolean =>
          committed.at(linksUpTo(committed, zxid) - 1)?.record.zxid === zxid;
        return observation.removed.some((zxid) => !isCommitted(zxid)) ? found : null;
      },
    }),
  },
] as const satisfies readonly PropertyRecord[];
