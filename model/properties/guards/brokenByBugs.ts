/**
 * The guards that an open bug breaks by its nature, often without harm. A release that has such a bug is not judged by that guard, but by all
 * others, so that a new mistake cannot hide behind the known ones.
 */
import { isOn, type VariantName, type Variants } from '../../bugs/variants.ts';
import type { GuardName } from './sentences.ts';

const brokenBy: { readonly [Guard in GuardName]?: readonly VariantName[] } = {
  order: ['joiner-ahead-blocks', 'vote-for-removed-server'],
  round: ['joiner-round-ignored'],
  counting: ['vote-for-removed-server'],
  unanswered: ['late-voter-unanswered'],
  wrongAnswer: ['stale-vote-for-joiner'],
  staysOut: ['pending-blocks-joining'],
  epochQuorum: ['epoch-by-old-quorum'],
  promiseQuorum: ['epoch-by-old-quorum'],
  earlyEpoch: ['leads-without-epoch'],
  waits: ['leads-without-epoch'],
  stepDown: ['observer-keeps-leader', 'old-quorum-still-needed'],
  syncMode: ['observer-acks-without-log', 'trunc-of-committed', 'ZOOKEEPER-5094'],
  syncContent: ['snap-keeps-log', 'ZOOKEEPER-2099'],
  truncation: ['trunc-keeps-next'],
  leftOver: ['ZOOKEEPER-4882', 'ZOOKEEPER-5094'],
  oldAck: ['ack-outlives-log'],
  stored: ['config-write-may-fail', 'deleted-log-stays-open', 'ZOOKEEPER-4882'],
  staysDown: ['leads-without-epoch', 'ZOOKEEPER-4882', 'ZOOKEEPER-5094'],
};

export const isBrokenByBug = (config: { readonly variants: Variants }, guard: GuardName): boolean =>
  brokenBy[guard]?.some((bug) => isOn(config, bug)) === true;
