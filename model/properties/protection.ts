/** What a violated rule protects. A property can check several rules, so its finding may say more than its record. */
import type { Protected } from '../safetySteps.ts';
import type { Vote } from '../server/vote.ts';
import { claimNamed } from './all.ts';
import type { GuardName } from './guards/sentences.ts';

type Values = Readonly<Record<string, unknown>>;

/** @returns The names of the broken rule, the most exact one first: that of a guard, or of a property, and before it those of its conditions. */
export function ruleNamesOf(property: string, { guard, what, why }: Values): readonly string[] {
  const conditions = [why, what].filter((name) => typeof name === 'string');
  if (typeof guard === 'string') return [...conditions, guard];
  return [...conditions.toReversed().map((condition) => `${property}: ${condition}`), property];
}

/** A guard that is not listed protects what its property does. */
const ofGuards: { readonly [Guard in GuardName]?: Protected } = {
  ownVote: 'newest',
  order: 'newest',
  answer: 'zookeeper',
  resent: 'progress',
  unsent: 'progress',
  unanswered: 'progress',
  unread: 'progress',
  wrongAnswer: 'progress',
  backedOff: 'zookeeper',
  refusal: 'progress',
  promiseOnce: 'once',
  ownHistory: 'reported',
  epochQuorum: 'quorum',
  earlyEpoch: 'promise',
  ahead: 'newest',
  newerConfiguration: 'overlap',
  pending: 'overlap',
  oldPromise: 'once',
  promiseQuorum: 'quorum',
  historyQuorum: 'quorum',
  oldEpoch: 'reported',
  earlyAnswer: 'commit',
  waits: 'progress',
  needlessSnap: 'zookeeper',
  leftOver: 'synced',
  oldChange: 'overlap',
  overtakes: 'history',
  excuse: 'progress',
  leaderServes: 'zookeeper',
  stored: 'synced',
};

const ofConditions: Readonly<Record<string, Protected>> = {
  'a leader counts itself: epochProposed': 'once',
  'no protocol violation: proposalGap': 'history',
  'no protocol violation: commitMismatch': 'history',
  'no protocol violation: commitWithoutProposal': 'history',
  'no protocol violation: committedLogGap': 'history',
  'no protocol violation: truncToUnknown': 'synchronisation',
  'history is synced before the ACK of NEWLEADER: epochFirst': 'history',
  'leadership uniqueness: sideBySide': 'overlap',
  'restart preserves acknowledged state: diskLost': 'disk',
  'timeouts are kept: granted': 'clients',
  'timeouts are kept: expiry': 'clients',
  'timeouts are kept: leftOver': 'zookeeper',
  'timeouts are kept: wrongLength': 'zookeeper',
  'the tree is kept in order: hash': 'zookeeper',
};

/** The ids of servers only break a tie. */
function differOnlyInIds({ vote, expected }: Values): boolean {
  const [found, due] = [vote, expected] as readonly (Vote | null | undefined)[];
  return found?.peerEpoch === due?.peerEpoch && found?.zxid === due?.zxid;
}

/** @param values - Of the finding. @returns Undefined unless the property is built in. */
export function protectedBy(property: string, values: Values): Protected | undefined {
  const table: Partial<Record<string, Protected>> = 'guard' in values ? ofGuards : ofConditions;
  const own = ruleNamesOf(property, values).flatMap((name) => table[name] ?? [])[0];
  if (own === 'newest' && 'vote' in values && differOnlyInIds(values)) return 'progress';
  if (own === 'reported' && values['field'] === 'learnerType') return 'progress';
  return own ?? claimNamed(property)?.protects;
}
