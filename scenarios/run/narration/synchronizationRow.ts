/** Lines about synchronisation: how each learner catches up, and what it loses. */
import type { SynchronizationObservation } from '../../../model/index.ts';
import { countEstablishing } from './counts.ts';
import { keyIf, type Narration, type Narrators, notesOf } from './narration.ts';
import { isKnownCommitted, isProposedHere, mayBeSeen } from './noteRow.ts';
import type { RemarksOfThePast } from '../../text/narration/words.ts';

/** Of each transaction that a TRUNC removes. Whether one was committed before the run began is unknown. */
const predicates: Readonly<Record<RemarksOfThePast, (narration: Narration, zxid: number) => boolean>> = {
  neverCommitted: (narration, zxid) => isProposedHere(narration, zxid) && !isKnownCommitted(narration, zxid),
  neverSeen: (narration, zxid) => !mayBeSeen(narration, zxid),
};

const remarksOnCut = (narration: Narration, removed: readonly number[]): readonly RemarksOfThePast[] =>
  (Object.keys(predicates) as RemarksOfThePast[]).filter((name) =>
    removed.every((zxid) => predicates[name](narration, zxid)),
  );

export const ofSynchronization: Narrators<SynchronizationObservation> = {
  syncDecided: 'key',
  syncReceived: 'detail',
  truncated(seen, server, narration) {
    const { removed } = seen;
    const committed = removed.filter((zxid) => isKnownCommitted(narration, zxid));
    const { leader } = notesOf(narration, server);
    const params = { server, ...seen, committed, holds: remarksOnCut(narration, removed), leader };
    return [keyIf(removed.length > 0), { id: 'line.truncated', params }];
  },
  databaseReplaced(seen, server, narration) {
    // What a TRUNC removes has its own line.
    const isLoss = seen.mode === 'SNAP' && seen.before > seen.common;
    const { leader } = notesOf(narration, server);
    return [keyIf(isLoss), { id: 'line.databaseReplaced', params: { server, leader, ...seen } }];
  },
  newLeaderAckSent: 'detail',
  newLeaderAckReceived: 'detail',
  leaderEstablished({ epoch, voters, zxid, historyLength, tookMs }, server, narration) {
    const { joining, ofLargerId } = narration.opening;
    const isForItsId = joining.includes(server) && ofLargerId.includes(server);
    const counted = countEstablishing(narration, server, voters);
    const params = { ...counted, server, epoch, zxid, historyLength, tookMs, isForItsId };
    return ['key', { id: 'line.leaderEstablished', params }];
  },
  // A learner that lacked nothing was counted in the line about its leader.
  learnerReady: ({ leader }, server, narration) =>
    keyIf(!notesOf(narration, leader).emptyDiffs.includes(server)),
};
