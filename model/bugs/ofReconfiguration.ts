/** The variants of changes of membership. */
import type { VariantRecord } from './record.ts';

export const ofReconfiguration = {
  'restart-forgets-pending': {
    title: 'a second restart forgets a pending reconfiguration',
    sentence:
      'A server deletes the file of a pending reconfiguration (zoo.cfg.dynamic.next) as it starts, so after a second restart it can lead the old members while another server leads the new members.',
    isOpen: true,
    profile: 'reconfig',
    breaks: ['overlap', 'one elected leader per round', 'no leader under an older configuration'],
  },
  'pending-blocks-joining': {
    title: 'a failed reconfiguration keeps a server out',
    sentence:
      'A server that has seen a reconfiguration which was never committed joins a running leader only if a quorum of that uncommitted configuration follows the leader too.',
    isOpen: true,
    profile: 'reconfig',
    breaks: ['a write reaches every server'],
  },
  'activated-before-commit': {
    title: 'a learner activates a configuration that is not committed',
    sentence:
      'A server that joins a leader during a reconfiguration can activate the new configuration before it is committed, or keep the old one afterwards.',
    isOpen: true,
    profile: 'reconfig',
    breaks: ['commit', 'overlap', 'configurations form a chain', 'a learner follows its configuration'],
  },
  'old-quorum-still-needed': {
    title: 'a write waits for servers that were removed',
    sentence:
      'A write that was proposed during a reconfiguration still needs a quorum of the old members after the change is committed. If the old members are gone, the leader keeps leading but commits nothing.',
    isOpen: true,
    profile: 'reconfig',
    breaks: ['a request is answered'],
  },
  'config-write-may-fail': {
    title: 'a configuration file that cannot be written is ignored',
    sentence:
      'A server that fails to write one of its configuration files continues as if the write had succeeded.',
    isOpen: true,
    profile: 'reconfig',
    breaks: ['overlap', 'configuration never goes back'],
  },
  'observer-keeps-leader': {
    title: 'a leader waits for an observer that is being promoted',
    sentence:
      'A leader counts an observer as a live voter of the pending configuration, although the observer gets no proposals. So the leader neither commits nor steps down.',
    isOpen: true,
    profile: 'reconfig',
    breaks: ['a change ends'],
  },
  'stale-vote-for-joiner': {
    title: 'a joiner brings back the vote for a dead server',
    sentence:
      'During an election, a server answers a non-member with the winner of the previous election, and the non-member adopts that outdated vote. Servers that count the non-member as a pending voter then elect the same dead candidate again and again.',
    isOpen: true,
    profile: 'reconfig',
    breaks: ['a leader is established'],
  },
  'epoch-by-old-quorum': {
    title: 'the old and the new members choose the same epoch',
    sentence:
      'A new leader with a pending configuration chooses its epoch with a quorum of the old members alone. The new members can give that epoch to another leader.',
    isOpen: true,
    needs: 'pending-blocks-joining',
    profile: 'reconfig',
    breaks: ['quorum', 'leadership uniqueness'],
  },
  'joiner-round-ignored': {
    title: 'a joiner in a later round blocks the election',
    sentence:
      'A voter that is still being added proposes no candidate, so other servers ignore its messages and never learn its round. If the new voter is in a higher round, it ignores their votes too, and an election that needs its vote never ends.',
    isOpen: true,
    profile: 'reconfig',
    breaks: ['a leader is established'],
  },
  'joiner-ahead-blocks': {
    title: 'a joiner with a longer log blocks the election',
    sentence:
      'A voter that is still being added cannot be a candidate, and votes for no server whose log is shorter than its own. An election that needs its vote never ends.',
    isOpen: true,
    profile: 'reconfig',
    breaks: ['a leader is established'],
  },
  'vote-for-removed-server': {
    title: 'a vote for a removed server blocks the election',
    sentence:
      'A server adopts a vote for a removed server that its pending configuration would add again. Voters that do not know that configuration then ignore the messages of the adopting server, and an election that needs this server never ends.',
    isOpen: true,
    profile: 'reconfig',
    breaks: ['a leader is established'],
  },
  'late-voter-unanswered': {
    title: 'a voter that comes late never hears the best vote',
    sentence:
      'During an election, a server that receives a worse vote of the same round does not reply, and postpones resending its own vote. So the sender never learns the better vote, and an election that needs the sender never ends.',
    isOpen: true,
    profile: 'reconfig',
    breaks: ['a leader is established'],
  },
  'observer-acks-without-log': {
    title: 'an observer that is being promoted acknowledges what it has not logged',
    sentence:
      'While an observer is being promoted to a voter, a new leader counts it towards the quorum that has stored the history. But the observer has not logged that history, and loses the history when it becomes a voter.',
    isOpen: true,
    profile: 'reconfig',
    breaks: ['synced', 'leader completeness', 'nothing answered is lost'],
  },
  'proposal-replaces-config': {
    title: 'a proposed configuration replaces a committed one',
    sentence:
      'A synchronising learner keeps a committed configuration only as pending, and forgets it when the leader proposes the next one. The learner can then lead without a quorum of the committed configuration.',
    isOpen: true,
    profile: 'reconfig',
    breaks: ['overlap', 'leadership uniqueness', 'configurations form a chain'],
  },
  'ZOOKEEPER-1699': {
    title: 'a leader stays without the new quorum',
    sentence:
      'During a reconfiguration a leader checks only the old quorum, so it keeps leading although it can commit nothing.',
    history: { introduced: ['3.5.0'], fixed: ['3.5.0'] },
    profile: 'reconfig',
    breaks: ['a change ends'],
  },
  'ZOOKEEPER-1783': {
    title: 'the first configuration gets no version',
    sentence:
      'The first leader leaves its configuration at version 0, so a joining server keeps its own list of members.',
    history: { introduced: ['3.5.0'], fixed: ['3.5.0'] },
    profile: 'reconfig',
    breaks: ['overlap', 'a learner follows its configuration'],
  },
  'ZOOKEEPER-1807': {
    title: 'an election counts only the old quorum',
    sentence: 'During a reconfiguration a server ends its election with a quorum of the old members alone.',
    history: { introduced: ['3.5.0'], fixed: ['3.5.0'] },
    profile: 'reconfig',
    breaks: ['quorum behind a decision'],
  },
  'ZOOKEEPER-2172': {
    title: 'a synchronising learner misses a reconfiguration',
    sentence:
      'A joining follower keeps the old configuration if a reconfiguration is committed while it synchronises.',
    history: { introduced: ['3.5.0'], fixed: ['3.5.3', '3.6.0'] },
    profile: 'reconfig',
    breaks: ['overlap', 'a learner follows its configuration'],
  },
  'ZOOKEEPER-2212': {
    title: 'a vote changes the configuration of a learner',
    sentence:
      'A follower or observer activates a newer configuration that arrives with a vote, but keeps its old role even if that configuration gives it another.',
    history: { introduced: ['3.5.0'], fixed: ['3.5.1', '3.6.0'] },
    profile: 'reconfig',
    breaks: ['a learner follows its configuration'],
  },
  'ZOOKEEPER-2819': {
    title: 'an edited list of servers is replaced by the old one',
    sentence:
      'With reconfiguration off, a server that restarts with an edited list still takes the configuration of its peers.',
    history: { introduced: ['3.5.3'], fixed: ['3.5.4', '3.6.0'] },
    profile: 'reconfig',
    breaks: ['overlap', 'configurations form a chain'],
  },
  'commit-with-old-quorum': {
    title: 'a reconfiguration needs only the old quorum',
    sentence: 'While a change is pending, the leader commits with a quorum of the old members alone.',
    profile: 'reconfig',
    breaks: ['quorum', 'configurations form a chain', 'committed is on a quorum of disks'],
  },
  'commit-with-new-quorum': {
    title: 'a reconfiguration needs only the new quorum',
    sentence: 'While a change is pending, the leader commits with a quorum of the new members alone.',
    profile: 'reconfig',
    breaks: ['quorum', 'configurations form a chain'],
  },
  'establish-with-old-quorum': {
    title: 'a new leader completes a change without the new quorum',
    sentence:
      'A new leader activates a pending configuration once a quorum of the old members is synchronised, without waiting for a quorum of the new members.',
    profile: 'reconfig',
    breaks: ['quorum', 'configurations form a chain'],
  },
  'commit-after-hand-over': {
    title: 'a leader commits after it has handed over',
    sentence: 'A leader that has designated its successor still commits what a quorum has logged.',
    profile: 'reconfig',
    breaks: ['no commit after a hand-over'],
  },
  'two-changes-at-once': {
    title: 'two reconfigurations can be pending',
    sentence: 'A leader accepts a reconfig while another one is pending.',
    profile: 'reconfig',
    breaks: ['overlap', 'one change at a time'],
  },
  'version-counts-up': {
    title: 'the version of a configuration is a counter',
    sentence:
      'A leader numbers a new configuration by adding 1 to the old version, instead of using the zxid of the change. So two leaders can give the same version to different configurations.',
    profile: 'reconfig',
    breaks: [
      'overlap',
      'one configuration per version',
      'committed is on a quorum of disks',
      'a learner follows its configuration',
    ],
  },
  'activate-older': {
    title: 'a server activates an older configuration',
    sentence:
      'A server activates any configuration that it receives in a vote or from its leader, even if its own configuration is newer.',
    profile: 'reconfig',
    breaks: ['overlap', 'configuration never goes back'],
  },
  'pending-not-stored': {
    title: 'a pending configuration is kept in memory only',
    sentence:
      'A server does not write zoo.cfg.dynamic.next, so a restart forgets the change that it has acknowledged.',
    profile: 'reconfig',
    breaks: ['overlap', 'no leader under an older configuration'],
  },
} as const satisfies Record<string, VariantRecord>;
