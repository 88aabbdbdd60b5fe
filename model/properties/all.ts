/** The checks of the properties in `catalogue.ts`, in its order. Written by `npm run properties`. */
import type { Property } from '../../sim/index.ts';
import type { ZabProcess } from '../server/server.ts';
import { acknowledgedIsSynced, historyBeforeNewLeader, historyBeforeServing } from './acknowledgements.ts';
import { agreement } from './agreement.ts';
import { eventsAsPredicted, repliesAsPredicted, writesInClientOrder } from './asPredicted.ts';
import { noBadState } from './badStates.ts';
import { noOlderState } from './clientOrder.ts';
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
import {
  challengeLost,
  counterRolledOver,
  electedInVain,
  finalizeWaitBroken,
  finalizeWaitRenewed,
  joinedRunningEnsemble,
  roundAdopted,
  steppedDown,
  twoEstablished,
  twoLeading,
  voteChanged,
} from './milestones.ts';
import {
  deliveredBeforeSynced,
  epochRefused,
  fastForwarded,
  joinedUnderLoad,
  learnerAhead,
  newLeaderAckMistaken,
  observerSynced,
  proposalLost,
  proposalSurvives,
  slowFollowerDropped,
  snapshotByCount,
  syncedByDiff,
  syncedBySnap,
  syncedFromDisk,
  truncated,
} from './milestonesOfHistory.ts';
import { newEpochIsLater } from './newEpoch.ts';
import { nothingAnsweredIsLost } from './nothingAnsweredIsLost.ts';
import { oneBackedLeader } from './oneBackedLeader.ts';
import { logMatching, onePayloadAZxid } from './onePayload.ts';
import { orderOfVotes } from './orderOfVotes.ts';
import { prefixConsistency } from './prefixConsistency.ts';
import { primaryIntegrity } from './primaryIntegrity.ts';
import { globalPrimaryOrder, localPrimaryOrder } from './primaryOrder.ts';
import { quorumBehindDecision } from './quorumBehindDecision.ts';
import { restartEqualsMemory } from './restartEqualsMemory.ts';
import { onlyOpenSessionsResume } from './resumedSessions.ts';
import { leaderExpires, noOrphans, timeoutsRestart } from './sessionEnds.ts';
import { silentSessionsEnd } from './silentSessions.ts';
import { totalOrder } from './totalOrder.ts';
import { truncationDurability } from './truncationDurability.ts';
import { watchFires } from './watchFires.ts';
import { writeAnswered } from './writeAnswered.ts';
import { writeReachesAll } from './writeReachesAll.ts';

export const properties: readonly Property<ZabProcess>[] = [
  leadershipUniqueness,
  integrity,
  agreement,
  totalOrder,
  prefixConsistency,
  localPrimaryOrder,
  globalPrimaryOrder,
  primaryIntegrity,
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
  oneBackedLeader,
  honestTally,
  quorumBehindDecision,
  orderOfVotes,
  leaderCountsItself,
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
  oneConfigurationAVersion,
  configurationNeverGoesBack,
  configurationsFormAChain,
  noLeaderOfOldMembers,
  learnerHasConfiguration,
  oneChangeAtATime,
  noCommitAfterHandOver,
  changeEnds,
  leaderEstablished,
  writeAnswered,
  writeReachesAll,
  watchFires,
  silentSessionsEnd,
  voteChanged,
  roundAdopted,
  finalizeWaitRenewed,
  finalizeWaitBroken,
  joinedRunningEnsemble,
  challengeLost,
  electedInVain,
  steppedDown,
  counterRolledOver,
  twoLeading,
  twoEstablished,
  epochRefused,
  learnerAhead,
  syncedByDiff,
  syncedFromDisk,
  syncedBySnap,
  truncated,
  joinedUnderLoad,
  observerSynced,
  newLeaderAckMistaken,
  fastForwarded,
  deliveredBeforeSynced,
  snapshotByCount,
  slowFollowerDropped,
  proposalSurvives,
  proposalLost,
];
