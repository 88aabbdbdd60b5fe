/** The variants of elections, epochs and discovery. */
import type { VariantRecord } from './record.ts';

export const ofElection = {
  // Election.
  /*
   * Once two votes beat each other, a server that adopts one sends it to all, and is sent the other: the messages never end, in ZooKeeper as here.
   * Each change of mind is a message to every voter, so the queue of the election's sender, which has no bound, grows and grows. The pace is that
   * of the threads: with a `handOver` of 1 µs eight million events a second (recovery-by-epoch, seed 5), with 20 to 200 µs three hundred thousand.
   */
  'ZOOKEEPER-1419': {
    title: 'votes can beat each other in a circle',
    sentence:
      'Of two votes with the same zxid the higher server id wins, whatever their epochs, so two votes can beat each other and the election never ends.',
    history: { introduced: ['3.4.0'], fixed: ['3.4.4', '3.5.0'] },
    breaks: ['vote order is consistent'],
  },
  'ZOOKEEPER-975': {
    title: 'decides once all have voted, even if votes differ',
    sentence:
      'A server that has a vote from each voter decides for its own candidate, even if the votes differ.',
    history: { seenIn: '3.3.0', fixed: ['3.4.0'] },
    breaks: ['quorum behind a decision', 'one elected leader per round'],
  },
  'ZOOKEEPER-1514': {
    title: 'votes of an earlier round make a leader',
    sentence:
      'A server that hears that others follow it does not check the round of their votes. So votes of an earlier election can make it leader.',
    history: { seenIn: '3.4.0', fixed: ['3.4.4', '3.5.0'] },
    breaks: ['quorum behind a decision'],
  },
  'ZOOKEEPER-480': {
    title: 'an elected server waits for its own word',
    sentence:
      'A quorum already follows a server that is still in the election. That server waits for a confirmation from the leader, although it is itself the leader.',
    history: { seenIn: '3.2.0', fixed: ['3.2.1', '3.3.0'] },
    breaks: ['a leader counts itself'],
  },
  'half-is-a-quorum': {
    title: 'half of the voters count as a quorum',
    sentence: 'Half of the voters count as a quorum; an election rounds that half down.',
    breaks: ['quorum', 'quorum behind a decision', 'one elected leader per round'],
  },
  'decide-without-quorum': {
    title: 'one vote is enough to decide',
    sentence:
      'A server decides an election as soon as its candidate has one vote, even if that vote is its own.',
    breaks: ['one elected leader per round', 'quorum behind a decision'],
  },
  'count-any-round': {
    title: 'votes of earlier rounds are counted',
    sentence: 'Votes of earlier rounds are counted like those of the current round.',
    breaks: ['counted votes were cast'],
  },
  'never-change-vote': {
    title: 'a server never changes its vote',
    sentence: 'A server keeps voting for itself, whatever votes it receives.',
    breaks: ['timeouts are kept', 'a leader is established'],
  },
  'ignore-higher-rounds': {
    title: 'higher rounds are ignored',
    sentence: 'A server ignores a vote of a higher round instead of joining that round.',
    breaks: ['timeouts are kept', 'a leader is established'],
  },
  'no-finalize-wait': {
    title: 'no wait for a better vote',
    sentence: 'A server decides on the first quorum, without the 200 ms wait for a better vote.',
    never: 'last wait restarted',
  },
  'ignore-decided-servers': {
    title: 'votes of servers that follow or lead are ignored',
    sentence: 'A server that looks for a leader ignores the servers that already follow or lead.',
    breaks: ['timeouts are kept', 'a write reaches every server'],
  },
  'keep-every-connection': {
    title: 'duplicate election connections are kept',
    sentence:
      'Two servers that connect to each other at the same time keep both connections, instead of the one that the higher id opened.',
    never: 'connection left to the higher id',
  },

  // Epochs and discovery.
  'ZOOKEEPER-335': {
    title: 'accepted epochs are not remembered',
    sentence:
      'A leader derives its epoch from its last transaction, and servers do not remember which epoch they accepted, so two leaders can use the same epoch.',
    history: { seenIn: '3.3.0', fixed: ['3.4.0'] },
    ids: [1081, 1082],
    breaks: ['once', 'promise', 'zxid', 'a new epoch is higher', 'one transaction per zxid', 'log matching'],
  },
  'ZOOKEEPER-1343': {
    title: 'two leaders can propose the same epoch',
    sentence:
      'A new leader can propose an epoch that one of its followers has already accepted from another leader.',
    history: { introduced: ['3.4.0'], fixed: ['3.4.3', '3.5.0'] },
    breaks: ['once', 'a new epoch is higher'],
  },
  'ZOOKEEPER-1192': {
    title: 'leads although its epoch was not accepted',
    sentence: 'A new leader continues although its wait for a quorum to accept its epoch has timed out.',
    history: { introduced: ['3.4.0'], fixed: ['3.4.0'] },
    breaks: ['quorum', 'once', 'leadership uniqueness'],
  },
  'ZOOKEEPER-2959': {
    title: "observers count towards the epoch's quorum",
    sentence:
      'Observers count towards the quorums that choose and accept a new epoch, although they have no vote.',
    history: { introduced: ['3.4.0'], fixed: ['3.4.13', '3.5.4', '3.6.0'] },
    release: '3.4.9',
    needsObservers: true,
    fix: { order: 15, rules: ['observersJoinEpoch', 'observersAckHistory'] },
    breaks: [
      'quorum',
      'a leader is established',
      'committed is on a quorum of disks',
      'leadership uniqueness',
    ],
  },
  'ZOOKEEPER-1144': {
    title: "the leader's own ACK does not start it",
    sentence:
      'A leader does not begin to serve if its own acknowledgement of NEWLEADER is the one that completes the quorum.',
    history: { seenIn: '3.3.0', fixed: ['3.4.0'] },
    breaks: ['a leader counts itself'],
  },
  'ZOOKEEPER-1270': {
    title: 'the epoch is chosen without the leader',
    sentence:
      'Followers that connect early choose the new epoch without the leader, so they can choose an epoch that the leader has already accepted earlier.',
    history: { introduced: ['3.4.0'], fixed: ['3.4.0'] },
    breaks: ['once', 'a leader counts itself'],
  },
  'ZOOKEEPER-596': {
    title: 'a torn record counts as logged',
    sentence:
      'A server whose log ends with a half-written record votes with the zxid of that record, although it cannot load it.',
    history: { seenIn: '3.2.2', fixed: ['3.3.0'] },
    profile: 'disk',
    breaks: [
      'history',
      'history is synced before the ACK of NEWLEADER',
      'contiguity',
      'no protocol violation',
    ],
  },
  'forget-accepted-epoch': {
    title: 'the accepted epoch is not written to disk',
    sentence: 'A server does not write the epoch it accepted to disk.',
    ids: [1291],
    breaks: ['once', 'promise', 'epochs never decrease'],
  },
  'forget-current-epoch': {
    title: 'the current epoch is not written to disk',
    sentence: 'A server does not write the epoch of the leader it accepted to disk.',
    breaks: ['reported', 'epochs never decrease', 'history is synced before the ACK of NEWLEADER'],
  },
  'promise-twice': {
    title: 'an epoch is promised twice',
    sentence: 'A learner promises an epoch that it has already promised, so a second leader can count it.',
    breaks: ['once', 'epochs never decrease'],
  },
  'epoch-is-round': {
    title: 'the election round is used as the epoch',
    sentence: 'A leader uses the round of its election as its epoch, and learners accept any epoch.',
    breaks: [
      'once',
      'promise',
      'newest',
      'zxid',
      'a new epoch is higher',
      'leadership uniqueness',
      'global primary order',
    ],
  },
  'bump-zxid-before-quorum': {
    title: 'the zxid gets the new epoch too early',
    sentence:
      'A leader puts the new epoch into its last zxid before a quorum has accepted it, so its next vote beats servers that have more transactions.',
    history: { seenIn: '3.3.0', fixed: ['3.3.2', '3.4.0'] },
    ids: [790],
    breaks: ['history', 'history consistency', 'a leader is established', 'contiguity'],
  },
  'vote-ignores-zxid': {
    title: 'votes ignore the length of the history',
    sentence: 'Votes and leaders compare only the epoch of a history, not its last zxid.',
    breaks: ['newest', 'truncation durability', 'nothing answered is lost', 'leader completeness'],
  },
  'vote-by-id': {
    title: 'the highest id always wins',
    sentence: 'Votes compare server ids before epochs and zxids.',
    breaks: ['newest', 'a leader is established'],
  },
} as const satisfies Record<string, VariantRecord>;
