/** The records of all properties, in the order in which they are checked and shown. */
import type { Property } from '../../sim/index.ts';
import type { ZabProcess } from '../server/server.ts';
import { acknowledgedIsSynced, historyBeforeNewLeader, historyBeforeServing } from './acknowledgements.ts';
import { agreement } from './agreement.ts';
import { appliedIsCommitted } from './appliedIsCommitted.ts';
import { eventsAsPredicted, repliesAsPredicted, writesInClientOrder } from './asPredicted.ts';
import { noBadState } from './badStates.ts';
import { noOlderState } from './clientOrder.ts';
import { connectionsEndForAReason } from './clientConnections.ts';
import { committedOnDisks } from './committedOnDisks.ts';
import {
  changeEnds,
  configurationNeverGoesBack,
  configurationsFormAChain,
  learnerHasConfiguration,
  noCommitAfterHandOver,
  noLeaderOfOldMembers,
  oneChangeAtATime,
  oneConfigurationAVersion,
} from './configurations.ts';
import { contiguity } from './contiguity.ts';
import { currentAnswers } from './currentAnswers.ts';
import { epochsNeverDecrease } from './epochs.ts';
import { equalTrees } from './equalTrees.ts';
import { eventFirst } from './eventFirst.ts';
import { historyConsistency } from './historyConsistency.ts';
import { honestTally } from './honestTally.ts';
import { integrity } from './integrity.ts';
import { leaderCompleteness } from './leaderCompleteness.ts';
import { leaderCountsItself } from './leaderCountsItself.ts';
import { leaderEstablished } from './leaderEstablished.ts';
import { leadershipUniqueness } from './leadershipUniqueness.ts';
import { liveSessionsStay } from './liveSessions.ts';
import { situationsOfElection } from './milestones.ts';
import { situationsOfHistory } from './milestonesOfHistory.ts';
import { newEpochIsLater } from './newEpoch.ts';
import { nothingAnsweredIsLost } from './nothingAnsweredIsLost.ts';
import { oneBackedLeader } from './oneBackedLeader.ts';
import { logMatching, onePayloadAZxid } from './onePayload.ts';
import { orderOfVotes } from './orderOfVotes.ts';
import { prefixConsistency } from './prefixConsistency.ts';
import { primaryIntegrity } from './primaryIntegrity.ts';
import { globalPrimaryOrder, localPrimaryOrder } from './primaryOrder.ts';
import { quorumBehindDecision } from './quorumBehindDecision.ts';
import { type RequiredProperty, type PropertyRecord, propertyOf, type Topic } from './record.ts';
import { restartEqualsMemory } from './restartEqualsMemory.ts';
import { onlyOpenSessionsResume } from './resumedSessions.ts';
import { leaderExpires, noOrphans, timeoutsRestart } from './sessionEnds.ts';
import { silentSessionsEnd } from './silentSessions.ts';
import { timeoutsKept } from './timeouts/timeoutsKept.ts';
import { totalOrder } from './totalOrder.ts';
import { treeUpkeep } from './treeUpkeep.ts';
import { truncationDurability } from './truncationDurability.ts';
import { watchFires } from './watchFires.ts';
import { writeAnswered } from './writeAnswered.ts';
import { writeReachesAll } from './writeReachesAll.ts';

const records = [
  // The Zab paper
  leadershipUniqueness,
  integrity,
  agreement,
  totalOrder,
  prefixConsistency,
  localPrimaryOrder,
  globalPrimaryOrder,
  primaryIntegrity,
  appliedIsCommitted,
  // Recovery
  nothingAnsweredIsLost,
  leaderCompleteness,
  truncationDurability,
  historyConsistency,
  onePayloadAZxid,
  logMatching,
  contiguity,
  restartEqualsMemory,
  epochsNeverDecrease,
  newEpochIsLater,
  acknowledgedIsSynced,
  committedOnDisks,
  historyBeforeNewLeader,
  historyBeforeServing,
  noBadState,
  // Election
  oneBackedLeader,
  honestTally,
  quorumBehindDecision,
  orderOfVotes,
  leaderCountsItself,
  // Znodes, sessions and watches
  equalTrees,
  noOrphans,
  liveSessionsStay,
  onlyOpenSessionsResume,
  leaderExpires,
  timeoutsRestart,
  noOlderState,
  eventFirst,
  currentAnswers,
  repliesAsPredicted,
  eventsAsPredicted,
  writesInClientOrder,
  connectionsEndForAReason,
  treeUpkeep,
  // Reconfiguration
  oneConfigurationAVersion,
  configurationNeverGoesBack,
  configurationsFormAChain,
  noLeaderOfOldMembers,
  learnerHasConfiguration,
  oneChangeAtATime,
  noCommitAfterHandOver,
  changeEnds,
  // Liveness
  leaderEstablished,
  writeAnswered,
  writeReachesAll,
  watchFires,
  silentSessionsEnd,
  timeoutsKept,
  ...situationsOfElection,
  ...situationsOfHistory,
] as const;

/** The type of each record as it is written: its translation is typed by it. */
export type WrittenRecord = (typeof records)[number];

export const propertyRecords: readonly PropertyRecord[] = records;

export const properties: readonly Property<ZabProcess>[] = propertyRecords.map(propertyOf);

/** @returns Undefined for a user's own property, or an assertion of the model. */
export const claimNamed = (name: string): RequiredProperty | undefined =>
  propertyRecords.find(
    (record): record is RequiredProperty => record.name === name && record.mood !== 'sometimes',
  );

export const isAbout = (name: string, topic: Topic): boolean =>
  claimNamed(name)?.about?.includes(topic) ?? false;
