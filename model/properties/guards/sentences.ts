/** The headline of a violation, by the guard that was broken. `DamageSentence` describes the form. */

export const guardSentences = {
  firstVote: 'Server {server} begins an election in round {round}, after it has decided in round {last}',
  order: 'After a vote of {peer}, server {server} chooses {vote} instead of {expected}',
  answer:
    'Server {server} sends a needless answer to a vote of {peer} ({state}, round {round}); its own round is {ownRound}',
  backedOff: 'Server {server} sets its wait for votes to {found} ms instead of {expected} ms',
  round: 'After a vote of {peer}, server {server} is in round {round} instead of {expected}',
  counting: 'After a vote of {peer}, server {server} counts the votes of {voters} instead of {expected}',
  lastWait: 'In its finalize wait for {own}, server {server} overlooks the better vote of {peer} for {vote}',
  decision: 'Server {server} begins its finalize wait without a quorum (votes from: {voters})',
  joins:
    'Server {server} accepts a leader before it has both the votes of a quorum for it and its word that it is LEADING',
  staysOut: 'Server {server} keeps looking, although a quorum and its leader have answered',
  refusal: 'Server {server} refuses epoch {epoch} of {peer}, although it has promised no higher one',
  promised: 'Server {server} acknowledges epoch {epoch} of {peer}, although its {field} is {found}',
  promiseOnce: 'Server {server} promises epoch {epoch} a second time, to {peer}',
  ownHistory: 'Server {server} reports the {field} {found} to its leader, instead of {expected}',
  epochQuorum: 'Server {server} proposes epoch {epoch} before a quorum has connected (so far: {voters})',
  ahead:
    'Server {server} (epoch {ownEpoch}, zxid {ownZxid:zxid}) keeps learner {peer}, whose history is newer (epoch {epoch}, zxid {found:zxid})',
  drops: 'Server {server} drops learner {peer} for a reason that does not apply',
  keepsSlow: 'Server {server} keeps follower {peer}, which has not acknowledged a proposal within syncLimit',
  givesUp: 'Server {server} steps down for a reason that does not apply',
  pending: 'Server {server} replaces its pending configuration before it is established',
  oldPromise: 'Server {server} counts {peer} for epoch {epoch}, although its answer is no new promise',
  promiseQuorum: 'Server {server} begins epoch {epoch} before a quorum has promised it (so far: {voters})',
  historyQuorum:
    'Server {server} establishes epoch {epoch} before a quorum has acknowledged NEWLEADER (so far: {voters})',
  waits: 'Server {server} has {packet} from a quorum, and still waits',
  stepDown:
    'Server {server} keeps leading, although the servers that still answer ({voters}) are no quorum of {members}',
  syncMode:
    'Server {server} chooses {mode} for {peer}, which is at {found:zxid}, although the last transaction that they share is {shared:zxid}',
  syncContent:
    'As it synchronises {peer}, server {server} sends a wrong packet: expected {expected}, sent {found}',
  leftOver:
    'Server {server} acknowledges NEWLEADER with a history up to {expected:zxid}, but its disk ends at {found:zxid}',
  truncation:
    'Server {server} must truncate its log after {zxid}, but leaves a log that ends at {found:zxid}',
  ack: 'Server {server} miscounts the ACK of {peer} for {entry} (counted: {voters})',
  commit: 'Server {server} commits {entry} without a quorum (ACKs from: {voters})',
  unrefused: 'Leader {server} carries out a {request} request that it must refuse with {expected}',
  leaderServes: 'Leader {server} takes a request of its own client, although it has leaderServes=no',
  stored: 'After a disk error, the {part} in the memory of server {server} does not match its disk',
  staysDown: 'Server {server} does not start, and no fault explains that',
  effect: 'After {entry}, leader {server} has {got} for {path}, where a single server has {expected}',
  excuse: 'Server {server} leaves its leader for a reason that does not apply',
  // A guard with several conditions names the one that has failed in the value `what`.
  ownVote: 'Server {server} first votes for {vote} instead of {expected}',
  hidesLog:
    'Server {server} reports the zxid {found:zxid} to its leader, although its log goes up to {expected:zxid}',
  oldVotes: 'Server {server} begins round {round} with votes already counted',
  unsent: 'Server {server} does not send its current vote to all voters',
  unanswered: 'Server {server} does not answer a vote of {peer}',
  unread: 'Server {server} passes a vote of {peer} between its threads wrongly',
  wrongAnswer: 'Server {server} misreports its vote to {peer}: {vote}, round {round}, {state}',
  worseVote:
    'In its finalize wait for {own}, server {server} takes up the vote of {peer} for {vote}, which is not better',
  noLastWait: 'Server {server} ends its election without the finalize wait',
  otherVote: 'Server {server} decides for {vote}, but has voted for {expected}',
  earlyEpoch: 'Server {server} answers {peer} before it has stored its new epoch',
  oldEpoch: 'Server {server} leads epoch {epoch}, which is not its currentEpoch',
  newerConfiguration: 'Server {server} keeps learner {peer}, whose configuration is newer',
  earlyAnswer: 'Server {server} answers the ACK of NEWLEADER from {peer} before it serves',
  earlyAck: 'Server {server} counts an ACK of {peer} for {entry} before it serves',
  otherAck: 'Server {server} counts the ACK of {peer} for {found:zxid} as one for {zxid}',
  oldAck: 'Server {server} still counts an ACK for {entry} from an earlier connection of {peer}',
  overtakes: 'Server {server} commits {entry} while {found:zxid} is still outstanding',
  oldChange:
    'Server {server} acknowledges NEWLEADER with the pending configuration {version:zxid}, which its leader has not sent',
  unasked: 'Server {server} truncates its log after {zxid} without a TRUNC',
  exit: 'Server {server} exits, and no fault explains that',
  logUnreadable: 'Server {server} cannot read its log, and no fault explains that',
  diskLoaded: 'Server {server} does not trust its database, although it has a log',
  learnerReady: 'Server {server} serves, and still does not trust its database',
  // The value `why` chooses only the sentence.
  resent: 'Server {server} sends its vote again after a vote of {peer} for {vote}, which is no better',
  otherResult:
    'Leader {server} gives the write {zxid} of {path} the result {got}, where a single server gives {expected}',
  extraZnode: 'After {entry}, leader {server} has {path}, which a single server would not have',
  missingZnode: 'After {entry}, leader {server} lacks {path}, which a single server would have',
  voidVote:
    'In round {ownRound}, server {server} counts a vote of {peer} ({state}, round {round}) that it must ignore',
  uncounted:
    'In round {ownRound}, server {server} does not count the vote of {peer} for {vote} ({state}, round {round})',
  needlessSnap:
    'Server {server} chooses SNAP for {peer}, which is at {found:zxid}, although its log has all that {peer} lacks',
  promoted:
    'Server {server} chooses {mode} instead of SNAP for observer {peer}, which is about to become a voter',
  wrongCut:
    'Server {server} sends {peer}, which is at {found:zxid}, a TRUNC to {zxid}; the last transaction that they share is {shared:zxid}',
};

export type GuardName = keyof typeof guardSentences;
