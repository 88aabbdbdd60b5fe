/** The stories that come with zablab, in the order in which to read them. Written by `npm run pin`. */
import type { Story } from './story.ts';
import { standalone } from './standalone.ts';
import { freshFive } from './freshFive.ts';
import { allAtOnce } from './allAtOnce.ts';
import { lateBetterId } from './lateBetterId.ts';
import { twoOfFive } from './twoOfFive.ts';
import { healedPartition } from './healedPartition.ts';
import { electedNotEstablished } from './electedNotEstablished.ts';
import { recoveryByClock } from './recoveryByClock.ts';
import { recoveryByEpoch } from './recoveryByEpoch.ts';
import { recoveryByZxid } from './recoveryByZxid.ts';
import { recoveryById } from './recoveryById.ts';
import { epochOverLog } from './epochOverLog.ts';
import { oneWrite } from './oneWrite.ts';
import { leaderCrashBeforeQuorum } from './leaderCrashBeforeQuorum.ts';
import { leaderCrashAfterQuorum } from './leaderCrashAfterQuorum.ts';
import { oldLeaderTruncated } from './oldLeaderTruncated.ts';
import { oldLeaderSnapshot } from './oldLeaderSnapshot.ts';
import { socketSurvives } from './socketSurvives.ts';
import { resyncDiff } from './resyncDiff.ts';
import { resyncTrunc } from './resyncTrunc.ts';
import { observers } from './observers.ts';
import { resyncSnap } from './resyncSnap.ts';
import { resyncDisk } from './resyncDisk.ts';
import { deadClient } from './deadClient.ts';
import { failedWrite } from './failedWrite.ts';
import { observerReads } from './observerReads.ts';
import { pausedClient } from './pausedClient.ts';
import { sessionMoves } from './sessionMoves.ts';
import { sessionSurvives } from './sessionSurvives.ts';
import { staleRead } from './staleRead.ts';
import { watchMisses } from './watchMisses.ts';
import { watchOnce } from './watchOnce.ts';
import { containers } from './containers.ts';
import { cutOffMaster } from './cutOffMaster.ts';
import { herd } from './herd.ts';
import { lostCreate } from './lostCreate.ts';
import { twoHolders } from './twoHolders.ts';
import { majorityLost } from './majorityLost.ts';
import { splitBrain } from './splitBrain.ts';
import { fourServers } from './fourServers.ts';
import { weights } from './weights.ts';
import { halfIsAQuorum } from './halfIsAQuorum.ts';
import { whyAQuorum } from './whyAQuorum.ts';
import { pausedLeader } from './pausedLeader.ts';
import { oneWayLink } from './oneWayLink.ts';
import { flappingLink } from './flappingLink.ts';
import { fiveElections } from './fiveElections.ts';
import { lostDisk } from './lostDisk.ts';
import { rollingRestart } from './rollingRestart.ts';
import { rollingUpgrade } from './rollingUpgrade.ts';
import { replaceDeadServer } from './replaceDeadServer.ts';
import { scaleDownAndUp } from './scaleDownAndUp.ts';
import { threeToFive } from './threeToFive.ts';
import { ackOvertakesNewleader } from './ackOvertakesNewleader.ts';
import { ackOutlivesLog } from './ackOutlivesLog.ts';

export const stories: readonly Story[] = [
  standalone,
  freshFive,
  allAtOnce,
  lateBetterId,
  twoOfFive,
  healedPartition,
  electedNotEstablished,
  recoveryByClock,
  recoveryByEpoch,
  recoveryByZxid,
  recoveryById,
  epochOverLog,
  oneWrite,
  leaderCrashBeforeQuorum,
  leaderCrashAfterQuorum,
  oldLeaderTruncated,
  oldLeaderSnapshot,
  socketSurvives,
  resyncDiff,
  resyncTrunc,
  observers,
  resyncSnap,
  resyncDisk,
  deadClient,
  failedWrite,
  observerReads,
  pausedClient,
  sessionMoves,
  sessionSurvives,
  staleRead,
  watchMisses,
  watchOnce,
  containers,
  cutOffMaster,
  herd,
  lostCreate,
  twoHolders,
  majorityLost,
  splitBrain,
  fourServers,
  weights,
  halfIsAQuorum,
  whyAQuorum,
  pausedLeader,
  oneWayLink,
  flappingLink,
  fiveElections,
  lostDisk,
  rollingRestart,
  rollingUpgrade,
  replaceDeadServer,
  scaleDownAndUp,
  threeToFive,
  ackOvertakesNewleader,
  ackOutlivesLog,
];

export const storyNamed = (name: string): Story | undefined => stories.find((story) => story.name === name);
