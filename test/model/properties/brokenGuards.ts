/** Mistakes in the guards of `docs/internals/protocol.md`, each with a story and with the guard or property that must notice it. */
import type { Scenario } from '../../../api/index.ts';
import type { WrongRule } from '../../support/mistakes.ts';

const DECIDE = 'protocol/election/decide.ts';
const MAIN = 'protocol/election/mainLoop.ts';
const RECEIVED = 'protocol/election/receivedVote.ts';
const ACKS = 'protocol/leading/acknowledgements.ts';
const COMMIT = 'protocol/leading/commit.ts';
const LOOP = 'protocol/leading/leaderLoop.ts';
const HANDLER = 'protocol/leading/packetsFromLearner.ts';
const FOLLOW = 'protocol/learning/followLeader.ts';
const LOG = 'protocol/processors/syncProcessor.ts';
const REPLIES = 'replies match the reference';
const SEND = 'protocol/synchronization/syncFollower.ts';
const SYNC = 'protocol/synchronization/syncWithLeader.ts';

export const story = (ensemble: object, steps: readonly object[], more = {}) =>
  ({
    zablab: 3,
    ensemble: {
      servers: 3,
      tickTime: 200,
      initLimit: 5,
      syncLimit: 2,
      cnxTimeout: 200,
      maxNotificationInterval: 400,
      ...ensemble,
    },
    network: { latency: '1ms' },
    disk: { sync: '10ms' },
    steps,
    until: '4s',
    ...more,
  }) as Scenario;
export const begin = { at: '0s', start: 'all' };
export const write = (at: string, through = 3) => ({ at, write: { through, path: '/x', value: at } });

export const rejoin = story({}, [begin, { at: '1s', restart: 1 }, write('2s')]);

/** 1 comes while the leader still waits for the slow disk of 2. */
const lateWith = (zxid: string, ensemble = {}) =>
  story(
    {
      servers: [1, 2, 3].map((id) => ({ id, zxid: id === 1 ? zxid : '1.1', acceptedEpoch: 2 })),
      ...ensemble,
    },
    [
      { at: '0s', start: [2, 3] },
      { at: '100ms', slowDisk: 2, latency: '800ms', for: '1s' },
      { at: '400ms', start: 1 },
    ],
  );

export const echoedPings: WrongRule = [
  HANDLER,
  'packet.touched === undefined ? «undefined»',
  '(queuePacket(handler, packet, out), queuePacket(handler, packet, out))',
];

type Mistakes = Readonly<Record<string, readonly [guard: string, ...WrongRule]>>;

const QUOTA = '/zookeeper/quota/q';
const creates = (at: string, path: string, more = {}) => ({
  at,
  create: { path, by: 'alice', ...more },
  optional: true,
});

export const brokenGuards: readonly (readonly [Scenario, Mistakes])[] = [
  [
    story({ snapCount: 4 }, [
      begin,
      { at: '1s', failDisk: 1, operations: ['save'] },
      ...['2s', '2.2s', '2.4s'].map((at) => write(at)),
    ]),
    {
      'goes on without its snapshot': [
        'stored',
        LOG,
        "  if («failed») return exitFor('snapshotNotWritten'",
        'false',
      ],
    },
  ],
  [
    story({}, [
      begin,
      write('1s'),
      { at: '1.5s', failDisk: 1, operations: ['append'], for: '600ms' },
      write('2s'),
    ]),
    {
      'keeps records that it could not write': [
        'stored',
        'protocol/processors/logFile.ts',
        'length <= soundLength',
        'true',
      ],
    },
  ],
  [
    story({}, [
      begin,
      write('1s', 1),
      { at: '2s', failDisk: 3, operations: ['append'], for: '100ms' },
      { ...write('2s', 1), optional: true },
    ]),
    {
      'votes with what it could not write': [
        'stored',
        'protocol/endRole.ts',
        'restored(self.snapshots, self.log, self)',
        'self.database',
      ],
    },
  ],
  [
    story({}, [begin, write('1s'), { at: '2s', restart: 1 }]),
    {
      'sees a gap in a sound log': [
        'staysDown',
        'protocol/boot.ts',
        'self.release, first) !== «null»',
        '(self.log.length > 0 ? undefined : null)',
      ],
    },
  ],
  [
    story({ enforceQuota: true }, [
      begin,
      { at: '1s', create: { path: '/q', container: true, by: 'alice' } },
      creates('1.2s', QUOTA),
      creates('1.4s', `${QUOTA}/zookeeper_limits`, { data: 'countHardLimit=2' }),
      creates('1.6s', `${QUOTA}/zookeeper_stats`),
      creates('2s', '/q/a'),
      creates('2.5s', '/q/b'),
    ]),
    {
      'a container is an ordinary znode': [
        'effect',
        'znodes/tree/applyTransaction.ts',
        "{ type: 'container' }",
        "{ type: 'persistent' }",
      ],
      'a quota is not enforced': [REPLIES, 'znodes/requests/quotaCheck.ts', '!enforceQuota', 'true'],
      'a quota is enforced too early': [
        REPLIES,
        'znodes/requests/quotaCheck.ts',
        'quotaValue(now, key) + «growth»',
        'growth + 1',
      ],
      'a write below /zookeeper is answered with another path': [
        REPLIES,
        'znodes/requests/reply.ts',
        "answer(zxid, stat === undefined ? null : «{ type: 'created', path, stat }»",
        "{ type: 'created', path: path.replace('zookeeper', ''), stat }",
      ],
    },
  ],
  [
    rejoin,
    {
      'votes with another epoch': [
        'firstVote',
        'protocol/election/lookForLeader.ts',
        'return { leader: self.id, zxid: votedZxid(self), peerEpoch: «self.currentEpoch»',
        '0',
      ],
      'an equal vote is better': ['order', 'protocol/election/voteOrder.ts', 'worse.none', 'better.none'],
      'answers a vote of its own round': [
        'answer',
        'protocol/election/workerReceiver.ts',
        'notification.round >= self.logicalClock',
        'false',
      ],
      'forgets the earlier votes': ['counting', RECEIVED, 'election, «election.recvset», received', '[]'],
      'decides without a quorum': ['decision', RECEIVED, 'if («!isQuorum(self, voters)») return;', 'false'],
      'any vote ends the last wait': [
        'lastWait',
        DECIDE,
        "!compareWithOurs(self, { from, vote, round, state }, 'proposal', out).accepted",
        'false',
      ],
      'joins without a quorum': [
        'joins',
        RECEIVED,
        "if («joinIfConfirmed(self, recvset, checkedIn, recorded, 'recvset', out)»",
        "(decide(self, { vote, round, voters: [from], reason: 'joinedLeader' }, out), true)",
      ],
      'never joins': ['staysOut', RECEIVED, 'doubt !== null', 'true'],
      'keeps a wrong round': ['round', RECEIVED, '= «round»; // Which', '7'],
      'refuses the promised epoch': ['refusal', FOLLOW, 'epoch < acceptedEpoch', 'epoch <= acceptedEpoch'],
      'promises an epoch twice': ['promiseOnce', FOLLOW, 'epoch === acceptedEpoch', 'false'],
      'forgets its promise': ['promised', FOLLOW, 'self.acceptedEpoch = «stage.epoch»', '0'],
      'hides its last zxid': ['ownHistory', FOLLOW, 'zxid: «votedZxid(self)»', '0'],
      'chooses the epoch alone': ['epochQuorum', ACKS, '!isQuorumForEpoch(self, connecting)', 'false'],
      'begins the epoch alone': ['promiseQuorum', ACKS, '!isQuorumForEpoch(self, electing)', 'false'],
      'waits for all promises': ['waits', ACKS, '!electing.includes(self.id)', 'electing.length < 3'],
      'serves alone': ['historyQuorum', ACKS, 'isQuorumToLead(self, newLeaderAcks)', 'true'],
      'commits alone': ['committed is on a quorum of disks', COMMIT, 'isQuorumToServe(self, acks)', 'true'],
      'counts an ACK twice': [
        'ack',
        COMMIT,
        'before.acks.toSpliced(before.acks.length, 0, sid)',
        '[...before.acks, sid, sid]',
      ],
      'drops each learner at a ping': [
        'drops',
        LOOP,
        'sinceUs !== null && self.elapsedUs - sinceUs >= limitUs',
        'true',
      ],
      'steps down with a quorum': ['givesUp', LOOP, '!isQuorumToServe(self, synced)', 'true'],
      'always sends a snapshot': ['syncMode', SEND, 'return «isPromoted(self, handler)»', 'true'],
      'leaves at a ping': [
        'excuse',
        'protocol/learning/packetsFromLeader.ts',
        'out.send(role.connection, answerToPing(self, packet))',
        "loseLeader(self, 'closed', out)",
      ],
      'exits with a sound disk': [
        'excuse',
        'protocol/leading/lead.ts',
        'if («failed») return exitFor',
        'true',
      ],
      'refuses to start with sound epochs': [
        'staysDown',
        'protocol/boot.ts',
        '«epochOfLog <= self.currentEpoch» &&',
        'false',
      ],
    },
  ],
  [
    story({}, [begin, { at: '1s', kill: [1, 2] }]),
    {
      'leads alone': ['stepDown', LOOP, "!isOn(self.config, 'no-step-down')", 'false'],
      'backs off without a limit': ['backedOff', MAIN, 'self.config.maxNotificationInterval', '60_000'],
    },
  ],
  [
    story({}, [begin, { at: '1s', slowDisk: 1, latency: '2s' }, write('1.1s')]),
    {
      'keeps a follower that logs nothing': ['keepsSlow', LOOP, 'self.release.dropsSlowFollowers', 'false'],
    },
  ],
  [
    lateWith('2.1'),
    {
      'keeps a follower of a later epoch': [
        'ahead',
        HANDLER,
        'currentEpoch > stateSummary.currentEpoch',
        'false',
      ],
    },
  ],
  [
    lateWith('1.2'),
    {
      'keeps a follower with a later zxid': ['ahead', HANDLER, 'zxid > stateSummary.zxid', 'false'],
      'counts a repeated promise': ['oldPromise', ACKS, '(currentEpoch ?? -1) !== -1', 'true'],
    },
  ],
  [
    story(
      {
        servers: [
          { id: 1, zxid: '1.3' },
          { id: 2, zxid: '1.1' },
          { id: 3, zxid: '1.1' },
        ],
      },
      [
        { at: '0s', start: [2, 3] },
        { at: '1s', start: 1 },
      ],
    ),
    {
      'keeps a record beyond a TRUNC': ['truncation', SYNC, 'keepsFirst ? «index + 1»', 'index + 2'],
    },
  ],
  [
    story({}, [begin, { at: '0.9s', slowDisk: 3, latency: '100ms' }, write('1s')]),
    {
      'commits at the first ACK, when two disks have the proposal': [
        'commit',
        COMMIT,
        'isQuorumToServe(self, acks)',
        'true',
      ],
    },
  ],
  [
    lateWith('1.2', { reconfigEnabled: true }),
    {
      'takes a voter that is ahead for a joiner': ['ahead', HANDLER, '!counts(self, handler.sid)', 'true'],
    },
  ],
  [
    story({}, [begin, write('0.5s'), { at: '1s', kill: 1, for: '1s' }, write('1.5s')]),
    {
      'takes a logged DIFF for unsynced': [
        'leftOver',
        'protocol/synchronization/newLeader.ts',
        "step === 'logCommitted'",
        'false',
      ],
      'leaves a record out of a DIFF': [
        'syncContent',
        SEND,
        'of «decision.records»',
        'decision.records.slice(1)',
      ],
    },
  ],
  [
    story({ reconfigEnabled: true }, [begin, { after: 'epochEstablished', kill: [1, 2], for: '2s' }]),
    {
      'a new leader replaces its pending configuration': [
        'pending',
        'protocol/leading/lead.ts',
        'self.reconfig.seen.version === 0',
        'true',
      ],
    },
  ],
];
