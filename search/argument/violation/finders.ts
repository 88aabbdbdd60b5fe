/** Where to look for the origin of a wrong value, by the names that `ruleNamesOf` gives. */
import { differentZnode, proposal, session, unanswered, watch, znode } from './ofClients.ts';
import {
  comparison,
  configuration,
  earlier,
  failedWrite,
  fallenEpoch,
  heard,
  input,
  lastEnds,
  lastExchange,
  pendingVoters,
  promise,
  reason,
  role,
  sender,
  tally,
  timerBehind,
  toObserver,
  unansweredPackets,
  lastValue,
  voters,
} from './ofDecisions.ts';
import { misnamedAck, stalledProposal, unactivated } from './ofStalls.ts';
import {
  acks,
  keptInTree,
  lastStart,
  misplaced,
  snapshot,
  synchronisation,
  unacknowledged,
  unservedCommit,
  unappliedLog,
  way,
} from './ofTransactions.ts';
import type { Finder } from './scene.ts';

/** For a rule that is not listed: what the decision contradicts, and what has led to it. */
export const usualFinders: readonly Finder[] = [earlier, input];

/** The reply that shows an event to be missing may be to any request, so that request explains nothing. */
const inputOfEvent: Finder = (scene) => (scene.values['got'] === 'a reply' ? [] : input(scene));

const groups: readonly (readonly [rules: readonly string[], finders: readonly Finder[]])[] = [
  [['ownVote'], [lastValue('currentEpoch'), lastValue('zxid')]],
  [
    ['counting', 'joins', 'staysOut', 'counted votes were cast'],
    [input, tally],
  ],
  [
    ['decision', 'quorum behind a decision'],
    [voters, tally, input],
  ],
  [
    ['refusal', 'promiseOnce'],
    [promise, lastValue('acceptedEpoch'), input],
  ],
  [['epochs never decrease'], [fallenEpoch, input]],
  [
    ['promised', 'ownHistory'],
    [lastValue(), input],
  ],
  [
    ['epochQuorum', 'promiseQuorum', 'historyQuorum', 'waits', 'a leader counts itself'],
    [voters, input],
  ],
  [
    ['leadership uniqueness', 'one elected leader per round'],
    [earlier, voters],
  ],
  [['syncMode', 'syncContent', 'truncation'], [synchronisation]],
  [['leftOver'], [way('synced', 'expected'), synchronisation]],
  [['history is synced before the ACK of NEWLEADER'], [way('synced', 'zxid'), synchronisation]],
  [['history is applied before serving'], [way('applied', 'zxid'), synchronisation]],
  [['history consistency'], [unappliedLog, misplaced('logged')]],
  [['restart preserves acknowledged state'], [snapshot, lastStart, misplaced('logged')]],
  [
    ['restart preserves acknowledged state: unloadable', 'restart preserves acknowledged state: diskLost'],
    [snapshot, lastStart, way('synced', 'lacks', 'acked'), earlier],
  ],
  [['applied is committed'], [way(undefined, 'zxid'), acks]],
  [['applied is committed: serves'], [keptInTree, way(undefined, 'zxid'), synchronisation]],
  [['hidesLog'], [unappliedLog, way(undefined, 'expected'), lastValue('zxid')]],
  [['ack'], [acks, input]],
  [
    ['commit', 'committed is on a quorum of disks'],
    [voters, acks],
  ],
  [['proposals are synced before their ACK'], [failedWrite, way('synced', 'zxid')]],
  [['integrity'], [way(undefined, 'zxid'), synchronisation]],
  [
    [
      'agreement',
      'total order',
      'prefix consistency',
      'local primary order',
      'global primary order',
      'contiguity',
    ],
    [misplaced('applied')],
  ],
  [['no protocol violation'], [sender, synchronisation]],
  [
    ['no protocol violation: proposalGap', 'no protocol violation: commitMismatch'],
    [way('applied', 'expected'), unservedCommit, way(undefined, 'zxid'), sender],
  ],
  [['no protocol violation: commitWithoutProposal'], [toObserver, way('logged', 'zxid'), sender]],
  [['no protocol violation: committedLogGap'], [misplaced('applied')]],
  [['stored'], [failedWrite, input]],
  [
    ['staysDown', 'exit', 'logUnreadable'],
    [reason, input],
  ],
  [
    ['drops', 'givesUp', 'excuse', 'timeouts are kept: early'],
    [reason, heard, input],
  ],
  [['timeouts are kept: needless'], [reason, misnamedAck, unansweredPackets, heard, input]],
  [
    ['order', 'lastWait'],
    [comparison, input],
  ],
  [['answer'], [input, role]],
  [['stepDown', 'keepsSlow'], [heard]],
  [['timeouts are kept: late'], [reason, heard]],
  [['timeouts are kept: slow'], [timerBehind, tally]],
  [['timeouts are kept: secondAttempt'], [reason, lastExchange]],
  [['a leader is established'], [lastEnds, lastExchange]],
  [['unrefused'], [pendingVoters, input]],
  [['a change ends'], [stalledProposal, configuration, lastExchange]],
  [['a request is answered'], [misnamedAck, unanswered]],
  [['a request is answered: uncommitted'], [misnamedAck, acks, unacknowledged]],
  [['a write reaches every server'], [way('applied', 'zxid'), lastEnds]],
  [['equal trees'], [differentZnode]],
  [
    ['effect', 'no ephemeral outlives its session', 'writes keep their client order'],
    [proposal, znode],
  ],
  [['the tree is kept in order'], [znode, input]],
  [
    ['replies match the reference', 'answers are current'],
    [unactivated, proposal, znode],
  ],
  [
    ['events match the reference', 'an event comes before the data', 'a watch fires'],
    [watch, inputOfEvent],
  ],
  [['a live session does not expire'], [reason, session]],
  [['a silent session expires'], [stalledProposal, session]],
  [
    [
      'one configuration per version',
      'configuration never goes back',
      'configurations form a chain',
      'no leader under an older configuration',
      'a learner follows its configuration',
    ],
    [unactivated, earlier, configuration, input],
  ],
];

export const findersByRule: ReadonlyMap<string, readonly Finder[]> = new Map(
  groups.flatMap(([rules, finders]) => rules.map((rule) => [rule, finders] as const)),
);
