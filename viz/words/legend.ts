/** Words of the legend: English. */
export const legendInEnglish = {
  // Headings.
  servers: 'Servers',
  messages: 'Messages',
  others: 'Other signs',

  // Servers.
  elected: 'LEADING, open crown: elected, not yet established',
  established: 'LEADING, crown: established, serves clients',
  deserted: 'dashed crown: has lost its quorum',
  hollow: 'hollow: does not serve clients yet',
  disk: 'its disk is slow, full or failing',

  // Messages.
  vote: 'a vote; the number is the proposed leader',
  discovery: 'discovery: which epoch',
  sync: 'synchronisation: DIFF, TRUNC or SNAP',
  newLeader: 'NEWLEADER, UPTODATE',
  broadcast: 'PROPOSAL, ACK, COMMIT',
  client: 'client request or reply; forwarded request',
  quiet: 'ping, handshake',
  filled: 'filled: from the leader; hollow: to the leader',
  held: 'held in the network',
  stuck: 'blocked by a cut link',
  lost: 'lost',

  // Other signs.
  epochAndZxid: 'current epoch and last zxid (epoch.counter); from its disk while it is down',
  proposed: 'its last write, hollow: proposed',
  committed: 'its last write, solid: committed',
  session: 'a session: the ring drains while the leader hears nothing from the client',
  padlock: 'the client owns an ephemeral znode, such as a lock, or the first of a queue of sequential znodes',
  believed: 'the client has lost its session and its lock, and does not know it yet',
  watch: 'a watch on a znode',
  voters:
    'the voters in this server’s configuration; a solid line surrounds the voters in the leader’s configuration',
  pendingVoters:
    'dashed: the voters of a change that is not committed yet. A write needs a quorum of both the old and the new voters',
  ownVote: 'the vote of server 1, beside its candidate; votes up to the line are a quorum',
  waits: 'time left to wait for votes, for a quorum, or for its leader or followers',
  finalizes: 'finalize wait for a better vote; when the arc is gone, the server decides',
  follows: 'follows its leader; dashed until up to date',
  slow: 'slow link',
  cut: 'cut link',
  oneWay: 'cut one way: nothing passes in the direction of the arrow',
  wall: 'network partition',
  here: 'the current event happened here; the arrow is the message that was received',
  selected: 'selected',
  clientMark: 'a client: waiting, answered, no answer',
};
