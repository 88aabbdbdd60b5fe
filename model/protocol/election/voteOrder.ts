/**
 * The order of votes, which makes all servers prefer the same candidate.
 *
 * Source: `FastLeaderElection.totalOrderPredicate`.
 */
import { isOn, type Variants } from '../../bugs/variants.ts';
import { type QuorumSystem, weightOf } from '../../configuration/quorum.ts';
import type { DecidingRung, Vote } from '../../server/vote.ts';

/** How two votes compare: who is preferred, and the reason. */
export interface Comparison {
  readonly isBetter: boolean;
  readonly decidedBy: DecidingRung;
}

/** The higher epoch wins, then the higher zxid, then the higher server id. */
function inOrder(theirs: Vote, mine: Vote): Comparison {
  if (theirs.peerEpoch !== mine.peerEpoch) return higher(theirs.peerEpoch, mine.peerEpoch).peerEpoch;
  if (theirs.zxid !== mine.zxid) return higher(theirs.zxid, mine.zxid).zxid;
  if (theirs.leader !== mine.leader) return higher(theirs.leader, mine.leader).sid;
  return worse.none;
}

/** @returns Null if no bug changes the order of these votes. */
function withBugs(theirs: Vote, mine: Vote, context: { readonly variants: Variants }): Comparison | null {
  if (isOn(context, 'ZOOKEEPER-1419') && theirs.zxid === mine.zxid && theirs.leader > mine.leader)
    return better.sid;
  if (isOn(context, 'vote-by-id') && theirs.leader !== mine.leader)
    return higher(theirs.leader, mine.leader).sid;
  return isOn(context, 'vote-ignores-zxid') ? inOrder({ ...theirs, zxid: mine.zxid }, mine) : null;
}

/**
 * Whether `theirs` succeeds `mine`: the higher epoch, then the higher zxid, then the higher sid. Strict: an equal vote is not better.
 * The round is not part of the order; it is looked at before.
 */
export function compareVotes(
  theirs: Vote,
  mine: Vote | null,
  context: { readonly quorum: QuorumSystem; readonly variants: Variants },
): Comparison {
  if (weightOf(context.quorum, theirs.leader) === 0) return worse.weight0;
  if (mine === null) return better.peerEpoch; // An observer's epoch is Long.MIN_VALUE.
  return withBugs(theirs, mine, context) ?? inOrder(theirs, mine);
}

const comparisons = (isBetter: boolean): Readonly<Record<DecidingRung, Comparison>> => ({
  peerEpoch: { isBetter, decidedBy: 'peerEpoch' },
  zxid: { isBetter, decidedBy: 'zxid' },
  sid: { isBetter, decidedBy: 'sid' },
  weight0: { isBetter, decidedBy: 'weight0' },
  none: { isBetter, decidedBy: 'none' },
});
const better = comparisons(true);
const worse = comparisons(false);
const higher = (theirs: number, mine: number) => (theirs > mine ? better : worse);
