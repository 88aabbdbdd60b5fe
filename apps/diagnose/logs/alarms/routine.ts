/** Errors and warnings that need no report of their own, as long as the exception below them is routine, too. All others are quoted. */

export const routineMessages: readonly string[] = [
  // `messages.ts` makes events of these. The report says what came of them.
  'Cannot open channel to',
  'Connection broken for id',
  'Exception when following the leader',
  'Exception when observing the leader',
  'Unexpected exception causing shutdown',
  'Unexpected exception in LearnerHandler',
  '* GOODBYE ',
  'Unexpected exception, tries=',
  'exceeded. tries=',
  'Truncating log to get in sync',
  'Got zxid 0x',
  'fsync-ing the write ahead log',
  'Detected pause in JVM',
  'is from a different epoch',
  'in standalone mode',
  // A role or a connection between servers ends.
  'PeerState set to LOOKING',
  'Send worker leaving thread',
  'Interrupting SendWorker',
  'Interrupted while waiting',
  'Interrupted while wating',
  'Interrupted Exception while waiting for new',
  'Exception when using channel',
  'Failed to send last message',
  'Exception while shutting down acceptor',
  'Exception while accepting follower',
  'Closing connection to leader, exception during',
  'Exception while sending packets in LearnerHandler',
  'Exception handling connection, addr',
  'Exception while connecting, id',
  'Exception while submitting quorum connection',
  'Unexpected exception at',
  'Unexpected interruption',
  'Ignoring unexpected exception',
  'Ignoring exception',
  'Ignoring error closing',
  'Error closing socket',
  'Exception reading or writing challenge',
  'exception reading or writing challenge',
  'timestamps for messages',
  'Restarting Leader Election',
  'designated leader',
  'Suggested leader',
  'Clobbering already-set QuorumCnxManager',
  'Ignoring proposal',
  'Ignoring commit',
  'for the election accepted and it timed out',
  // A learner is synchronised.
  'Unable to find proposals from txnlog',
  'Unhandled scenario for peer sid',
  'Unhandled proposal scenario',
  'Cannot send TRUNC to peer',
  // A client goes away, or a probe connects.
  'Close of session',
  'causing close of session',
  'caught end of stream exception',
  'Closing session 0x',
  'Closing connection to /',
  'Connection request from old client',
  'Ignoring NoNodeException for path',
  'Missing session 0x',
  'Error sending data synchronously',
  'Error closing a command socket',
  'trying to do i/o on a null socket',
  'Incoming connection has no data',
  'Destruction averted',
  // A start.
  'maxCnxns is not configured',
  'consider an odd number of servers',
  'Invalid autopurge.snapRetainCount',
  'is relative. Prepend',
  'register with JMX',
  'register MBean',
  'Unable to register log4j JMX',
  'Unable to load jetty',
  'Defaulting to servers list',
  'configuration znode missing',
  'reading an older snapshot',
  'Using DIGEST-MD5 for quorum',
  'eystore not specified',
  'ruststore not specified',
  'Store.location not specified',
  'Not able to get the',
  'This should only be allowed during upgrading',
  // Java, Jetty, and the scripts of images.
  'llegal reflective access',
  'Please consider reporting this',
  '--illegal-access',
  'All illegal access operations',
  'contextPath ends with',
  'Empty contextPath',
  'has uncovered http methods',
  'has uncovered HTTP methods',
  'ALLOW_ANONYMOUS_LOGIN',
];

/** The first proposal of an epoch is never the expected one. A jump within an epoch is not routine. */
export const SKIPPED_PROPOSAL = /Got zxid 0x([0-9a-f]+)[0-9a-f]{8} expected 0x\1[0-9a-f]{8}\b/;

/** A peer that refuses a certificate closes the connection, and the reason may be in its log alone. */
export const CLOSED_HANDSHAKE =
  /writing challenge(?!.*(?:EOFException|Connection reset|timed out|Broken pipe|Socket closed))/s;

/** These messages say nothing, so the exception decides alone. */
export const BARE_MESSAGE = /^Unexpected [Ee]xception:?$|^Exception caught\b/;

/** A connection has ended or failed, a thread was told to stop, or `messages.ts` has the text as an event or a reason. */
export const ROUTINE_EXCEPTION = new RegExp(
  [
    '(?:EOF|EndOfStream|Socket|SocketTimeout|Connect|NoRouteToHost|UnknownHost|UnresolvedAddress|Interrupted|CancelledKey|InstanceAlreadyExists)Exception',
    '(?:ClosedChannel|AsynchronousClose|ClosedByInterrupt|ClosedSelector|RejectedExecution)Exception',
    'Connection reset|Broken pipe|Connection timed out|Channel eof|Failed connect to|exceeded on retries',
    'forcibly closed by the remote host|aborted by the software in your host',
    'java.lang.Exception: shutdown|changes proposed in reconfig|rolled over|voter changed mind',
  ].join('|'),
);
