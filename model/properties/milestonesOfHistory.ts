/** Places of synchronisation, broadcast and recovery that a search must reach. */
import { type Property, property } from '../../sim/index.ts';
import type { StoredRecord } from '../server/database/database.ts';
import type { ZabObservation } from '../server/observation.ts';
import { asServer, type ZabProcess } from '../server/server.ts';
import { counterOf } from '../zxid.ts';
import { COMMITTING } from './committed.ts';
import { type Course, course } from './course.ts';
import { linksUpTo } from './chain.ts';
import { reached } from './reached.ts';

export const epochRefused = reached('epoch refused', 'epochRefused');

export const learnerAhead = reached('learner ahead', 'learnerAhead');

export const syncedByDiff = reached(
  'synchronised by DIFF',
  'syncDecided',
  ({ mode, committed }) => mode === 'DIFF' && committed > 0,
);

export const syncedFromDisk = reached(
  'synchronised from disk',
  'syncDecided',
  ({ rule }) => rule === 'onDisk',
);

export const syncedBySnap = reached('synchronised by SNAP', 'syncReceived', ({ mode }) => mode === 'SNAP');

export const truncated = reached('history truncated', 'truncated', ({ removed }) => removed.length > 0);

export const joinedUnderLoad = reached(
  'joined under load',
  'syncDecided',
  ({ outstanding }) => outstanding > 0,
);

export const observerSynced = reached(
  'observer up to date',
  'learnerActive',
  (_observation, process, states) => asServer(states.stateOf(process))?.role.kind === 'observing',
);

export const newLeaderAckMistaken = reached(
  'ACK of NEWLEADER mistaken',
  'newLeaderAcked',
  ({ counted, zxid }) => !counted && counterOf(zxid) > 0,
);

export const fastForwarded = reached('logged transactions applied', 'fastForwarded');

export const deliveredBeforeSynced = reached(
  'delivered before synced',
  'delivered',
  ({ zxid }, process, states) => {
    const stored = states.diskOf(process).durable.log.last() as StoredRecord | undefined;
    return asServer(states.stateOf(process))?.role.kind !== 'looking' && (stored?.record.zxid ?? 0) < zxid;
  },
);

export const snapshotByCount = reached(
  'snapshot by count',
  'snapshotTaken',
  ({ reason }) => reason === 'snapCount',
);

export const slowFollowerDropped = reached(
  'slow follower dropped',
  'learnerDropped',
  ({ reason }) => reason === 'proposalTimeout',
);

/** Source: Zab's initial history: whatever the new leader has logged, a quorum takes over. */
export const proposalSurvives = property<null, ZabProcess, Course>({
  name: 'a proposal survives its leader',
  mood: 'sometimes',
  watches: COMMITTING,
  init: () => null,
  copy: () => null,
  knows: course,
  observe(_ghost, seen, _states, { committed: { committed }, committedBefore }) {
    const isFirst = committedBefore === 0;
    if (seen.kind !== 'leaderActive' || isFirst || committed.length === committedBefore) return null;
    return { rows: [seen.row], values: { server: seen.process, zxid: committed.last()?.record.zxid } };
  },
});

/** Source: it was on fewer disks than a quorum, so no client can have an answer to it. */
export const proposalLost = property<null, ZabProcess, Course>({
  name: 'a proposal is lost',
  mood: 'sometimes',
  watches: [...COMMITTING, 'truncated', 'databaseReplaced'],
  init: () => null,
  copy: () => null,
  knows: course,
  observe(_ghost, seen, _states, { committed: { committed } }): ReturnType<Property<ZabProcess>['observe']> {
    const observation = seen.data as ZabObservation;
    const found = { rows: [seen.row], values: { server: seen.process } };
    if (observation.kind === 'databaseReplaced')
      return observation.mode === 'SNAP' && observation.common < observation.before ? found : null;
    if (observation.kind !== 'truncated') return null;
    const isCommitted = (zxid: number): boolean =>
      committed.at(linksUpTo(committed, zxid) - 1)?.record.zxid === zxid;
    return observation.removed.some((zxid) => !isCommitted(zxid)) ? found : null;
  },
});
