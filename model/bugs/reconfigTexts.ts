/** The part of `texts.ts` about changes of membership. */
export const reconfigTexts = {
  'restart-forgets-pending': [
    'a second restart forgets a pending reconfiguration',
    'A server deletes zoo.cfg.dynamic.next as it starts. After another restart it can lead the old members, although the new ones have taken over.',
  ],
  'pending-blocks-joining': [
    'a failed reconfiguration keeps a server out',
    'A server that has seen a change which was never committed joins a running leader only if a quorum of that configuration follows the leader too.',
  ],
  'activated-before-commit': [
    'a learner activates a configuration that is not committed',
    'A learner that joins a leader during a reconfiguration activates the pending configuration at UPTODATE.',
  ],
  'old-quorum-still-needed': [
    'a write waits for servers that were removed',
    'A write that was proposed during a reconfiguration still needs a quorum of the old members after the change is committed. If they are gone, the leader stays and commits nothing.',
  ],
  'config-write-may-fail': [
    'a configuration file that cannot be written is ignored',
    'A server that cannot write one of its configuration files continues as if it had.',
  ],
  'observer-keeps-leader': [
    'a leader waits for an observer that is being promoted',
    'A leader counts an observer as a live voter of the pending configuration, although it gets no proposals. So the leader neither commits nor steps down.',
  ],
  'stale-vote-for-joiner': [
    'a joiner brings back the vote for a dead server',
    'A server in an election answers a non-member with its last decision. If others count that server as a pending voter, they elect the same dead candidate again and again.',
  ],
  'epoch-by-old-quorum': [
    'the old and the new members choose the same epoch',
    'A new leader with a pending configuration chooses its epoch with a quorum of the old members alone. The new members can give that epoch to another leader.',
  ],
  'joiner-round-ignored': [
    'a joiner in a later round blocks the election',
    'A pending voter proposes no candidate, so its messages are ignored with their round. If its round is higher, it ignores the others too, and an election that needs it never ends.',
  ],
  'joiner-ahead-blocks': [
    'a joiner with a longer log blocks the election',
    'A pending voter cannot be a candidate, and votes for no server whose log is shorter than its own. An election that needs it never ends.',
  ],
  'late-voter-unanswered': [
    'a voter that comes late never hears the best vote',
    'A server in an election does not answer a worse vote of the same round, and each such vote puts off its own resend. An election that needs the late voter never ends.',
  ],
  'observer-acks-without-log': [
    'an observer that is being promoted acknowledges what it has not logged',
    'A new leader counts the ACK of an observer that is a pending voter. The observer has not logged its DIFF, and drops it when it changes its role.',
  ],
  'ZOOKEEPER-1699': [
    'a leader stays without the new quorum',
    'During a reconfiguration a leader checks only the old quorum, so it stays although it can commit nothing.',
  ],
  'ZOOKEEPER-1783': [
    'the first configuration gets no version',
    'The first leader leaves its configuration at version 0, so a joiner keeps its own list.',
  ],
  'ZOOKEEPER-1807': [
    'an election counts only the old quorum',
    'A server with a pending configuration ends its election with a quorum of the active one.',
  ],
  'ZOOKEEPER-2172': [
    'a synchronising learner misses a reconfiguration',
    'A learner takes COMMITANDACTIVATE before UPTODATE for a COMMIT, and keeps the old configuration.',
  ],
  'ZOOKEEPER-2212': [
    'a vote changes the configuration of a learner',
    'A server that already follows or observes activates the configuration of a vote, and keeps a role that it no longer has.',
  ],
  'ZOOKEEPER-2819': [
    'an edited list of servers is replaced by the old one',
    'With reconfiguration off, a server that restarts with an edited list still takes the configuration of its peers.',
  ],
  'commit-with-old-quorum': [
    'a reconfiguration needs only the old quorum',
    'While a change is pending, the leader commits with a quorum of the old members alone.',
  ],
  'commit-with-new-quorum': [
    'a reconfiguration needs only the new quorum',
    'While a change is pending, the leader commits with a quorum of the new members alone.',
  ],
  'establish-with-old-quorum': [
    'a new leader completes a change without the new quorum',
    'A leader with a pending configuration activates it when a quorum of the old members has its history.',
  ],
  'commit-after-hand-over': [
    'a leader commits after it has handed over',
    'A leader that has designated its successor still commits what a quorum has logged.',
  ],
  'two-changes-at-once': [
    'two reconfigurations can be pending',
    'A leader accepts a reconfig while another one is pending.',
  ],
  'version-counts-up': [
    'the version of a configuration is a counter',
    'A new configuration gets the version after that of the old one, and not its zxid, so two leaders can give one version to different members.',
  ],
  'activate-older': [
    'a server activates an older configuration',
    'A server activates each configuration that a vote or its leader brings, even if it has a newer one.',
  ],
  'pending-not-stored': [
    'a pending configuration is kept in memory only',
    'A server does not write zoo.cfg.dynamic.next, so a restart forgets the change that it has acknowledged.',
  ],
} as const;
