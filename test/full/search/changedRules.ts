/** Rules that are changed in a copy of the source, each with a story and with what `why` must say. */
import type { Scenario } from '../../../api/index.ts';
import type { Protected } from '../../../model/safetySteps.ts';
import { begin, rejoin, story, write } from '../../model/properties/brokenGuards.ts';
import type { WrongRule } from '../../support/mistakes.ts';

export interface ChangedRule {
  readonly name: string;
  readonly rule: WrongRule;
  readonly story: Scenario;
  /** Of the first false step. */
  readonly fails: Protected;
  readonly server: number;
  /** What that step and its origins say of the decision. */
  readonly says: readonly RegExp[];
}

const FOLLOW = 'protocol/learning/followLeader.ts';
const READ = 'protocol/learning/packetsFromLeader.ts';
const COMMIT = 'protocol/processors/commitProcessor.ts';

const disks = (...zxids: readonly string[]) => ({
  servers: zxids.map((zxid, index) => ({ id: index + 1, zxid })),
});
const asks = (at: string, verb: string, more: object) => ({ at, [verb]: { by: 1, ...more }, optional: true });
const writes = story({}, [begin, write('1s', 1), write('1.5s', 1)]);
const catchesUp = story({}, [begin, write('0.5s'), { at: '1s', kill: 1, for: '1s' }, write('1.5s')]);
const joinsLater = story(disks('1.1', '1.3', '1.3'), [
  { at: '0s', start: [2, 3] },
  { at: '1s', start: 1 },
]);
const znodes = story({}, [
  begin,
  asks('1s', 'create', { path: '/a', data: 'old', through: 1 }),
  asks('1.2s', 'get', { path: '/a', watch: true }),
  asks('1.4s', 'set', { path: '/a', data: 'new', version: 7 }),
  asks('1.6s', 'set', { path: '/a', data: 'new' }),
  asks('1.8s', 'get', { path: '/a' }),
  { at: '2s', restart: 2 },
]);

export const changedRules: readonly ChangedRule[] = [
  {
    name: 'half of the voters are a quorum',
    rule: ['configuration/quorum.ts', 'half(totalOfQuorum(system)) + 1', 'half(totalOfQuorum(system))'],
    story: story({ servers: 4 }, [
      {
        at: '0s',
        partition: [
          [1, 2],
          [3, 4],
        ],
      },
      begin,
    ]),
    fails: 'progress',
    server: 1,
    says: [/finalize wait without a quorum \(votes from: 1 and 2\)/, /a quorum is 3 of the voters/],
  },
  {
    name: 'the lower zxid wins a vote',
    rule: [
      'protocol/election/voteOrder.ts',
      'higher(theirs.zxid, mine.zxid)',
      'higher(mine.zxid, theirs.zxid)',
    ],
    story: story(disks('1.3', '1.1', '1.1'), [begin]),
    fails: 'newest',
    server: 1,
    says: [/chooses 2 \(epoch 1, zxid 1\.1\) instead of 1 \(epoch 1, zxid 1\.3\)/],
  },
  {
    name: 'an epoch is promised twice',
    rule: [FOLLOW, 'epoch === acceptedEpoch', 'false'],
    story: rejoin,
    fails: 'once',
    server: 1,
    says: [/promises epoch 1 a second time/, /had promised epoch 1 to 3 at 0\.\d+ s/],
  },
  {
    name: 'a DIFF leaves out a transaction',
    rule: ['protocol/synchronization/syncFollower.ts', 'of «decision.records»', 'decision.records.slice(1)'],
    story: catchesUp,
    fails: 'synchronisation',
    server: 3,
    says: [/expected PROPOSAL 1\.4, sent PROPOSAL 1\.5/, /chose DIFF for 1/],
  },
  {
    name: 'the epoch is stored before the history',
    rule: [
      'protocol/synchronization/newLeader.ts',
      'return «release.newLeaderSteps»;',
      "['snapshotIfNeeded', 'epoch', 'logCommitted', 'ack']",
    ],
    story: joinsLater,
    fails: 'history',
    server: 1,
    says: [/stores the currentEpoch 2 while its disk ends at 1\.1/],
  },
  {
    name: 'a follower applies a proposal before its commit',
    rule: [READ, "isOn(self.config, 'deliver-at-proposal')", 'true'],
    story: story({}, [begin, { at: '0.9s', slowDisk: 'all', latency: '100ms' }, write('1s', 1)]),
    fails: 'commit',
    server: 2,
    says: [/must apply and answer only committed/, /applies 1\.1 .* committed only up to 1\.0/],
  },
  {
    name: 'a follower does not log a proposal',
    rule: [
      READ,
      'const pendingTxns = «logRequest(self, stage.pendingTxns, record, out)»',
      '(self.id === 1 && record.zxid % 8 === 2 ? stage.pendingTxns.push(record) : logRequest(self, stage.pendingTxns, record, out))',
    ],
    story: writes,
    fails: 'synchronisation',
    server: 1,
    says: [/1 received the PROPOSAL of 1\.2 .* but its log lacks it/],
  },
  {
    name: 'a follower does not apply a commit',
    rule: [COMMIT, "!isOn(self.config, 'deliver-at-proposal')", '(self.id !== 2 || zxid % 8 !== 2)'],
    story: writes,
    fails: 'history',
    server: 2,
    says: [/received the COMMIT of it .* but its data lack it/],
  },
  {
    name: 'a leader sends one follower no COMMIT',
    rule: ['protocol/leading/commit.ts', '!handler.isForwarding', '(handler.sid === 2 && zxid % 8 === 2)'],
    story: writes,
    fails: 'history',
    server: 3,
    says: [/Leader 3 committed 1\.2 at .* has told 1, but not 2/],
  },
  {
    name: 'a snapshot is named after the last logged transaction',
    rule: [
      'server/database/snapshots.ts',
      'lastProcessedZxid: zxid } = «self.database»',
      '{ ...self.database, lastProcessedZxid: Math.max(self.database.lastProcessedZxid, self.log.last()?.record.zxid ?? 0) }',
    ],
    story: story({ snapCount: 4 }, [begin, ...['1s', '1.2s', '1.4s'].map((at) => write(at))]),
    fails: 'kept',
    server: 2,
    says: [/would restart without 1\.3/, /snapshot under the zxid 1\.3, when it had applied only up to 1\.2/],
  },
  {
    name: 'the end of a role leaves the log unapplied',
    rule: ['protocol/endRole.ts', "if («isOn(self.config, 'ZOOKEEPER-2845')») return true;", 'true'],
    story: story({}, [begin, write('1s'), { after: 'ackSent by 2', kill: 3 }]),
    fails: 'synchronisation',
    server: 1,
    says: [/1 left its last role at .* with 1\.1 in its log, and did not apply it/],
  },
  {
    name: 'a leader ignores the version of a write',
    rule: ['znodes/requests/checkWrite.ts', '!isExpected(compared.version, version)', 'false'],
    story: znodes,
    fails: 'clients',
    server: 3,
    says: [/the result OK, where a single server gives BADVERSION/],
  },
  {
    name: 'a server sends no event',
    rule: ['server/sessions/applied.ts', 'of «deliveries»', '[]'],
    story: znodes,
    fails: 'clients',
    server: 1,
    says: [/expected NodeDataChanged \/a/, /\/a last changed on 1 at/],
  },
  {
    name: 'a follower stamps znodes with its own time',
    rule: [COMMIT, "!isOn(self.config, 'clock-of-each-server')", 'self.id !== 2'],
    story: znodes,
    fails: 'replay',
    server: 2,
    says: [/For \/a, 2 has ctimeMs 1033 .* 3 has ctimeMs 1020/],
  },
  {
    name: 'a follower reports no session',
    rule: [READ, 'touched.size === 0', 'true'],
    story: story({}, [begin, asks('1s', 'create', { path: '/a', through: 1, timeout: '1s' })], {
      until: '6s',
    }),
    fails: 'clients',
    server: 1,
    says: [/1 last heard from the client/, /No learner has reported the session/],
  },
  {
    name: 'a follower answers a read before an earlier write',
    rule: [COMMIT, 'queue.length === 0 && !waitsItself(self, request)', '!waitsItself(self, request)'],
    story: story({}, [
      begin,
      asks('1s', 'create', { path: '/a', through: 1 }),
      asks('2s', 'set', { path: '/a', data: 'new' }),
      asks('2s', 'get', { path: '/a' }),
    ]),
    fails: 'clients',
    server: 1,
    says: [/asserts that answers come in the order/, /received setData \/a .* has not answered it/],
  },
  {
    name: 'a follower drops the answer to a sync',
    rule: [READ, 'return «onSync(self, out)»', 'undefined'],
    story: story({}, [begin, { at: '2s', sync: { through: 1 } }], { until: '30s' }),
    fails: 'progress',
    server: 1,
    says: [/was SYNC, which 1 received from 3/],
  },
  {
    name: 'a leader steps down although it has a quorum',
    rule: ['protocol/leading/leaderLoop.ts', '!isQuorumToServe(self, synced)', 'true'],
    story: writes,
    fails: 'progress',
    server: 3,
    says: [/steps down for a reason that does not apply/, /3 last heard from/],
  },
  {
    name: 'a server without data votes',
    rule: ['protocol/boot.ts', '!config.dbAutocreate', 'false'],
    story: story({ servers: [1, 2, 3].map((id) => ({ id, log: '1.1-1.2' })), dbAutocreate: false }, [
      begin,
      { at: '1s', kill: 1 },
      write('1.5s'),
      { at: '2s', kill: [2, 3] },
      { at: '2s', loseDisk: 2 },
      { at: '2.5s', start: [1, 2] },
    ]),
    fails: 'newest',
    server: 2,
    says: [/must not vote, but 2 started empty/],
  },
  {
    name: 'a power failure takes a synced record',
    rule: [
      '../sim/disk/disk.ts',
      'const survived = survivors.reduce(applyOperation, «disk.durable»)',
      '{ ...disk.durable, log: disk.durable.log.truncate(Math.max(0, disk.durable.log.length - 1)) }',
    ],
    story: story({}, [begin, write('1s', 1), { at: '1.5s', powerOff: 2 }]),
    fails: 'disk',
    server: 2,
    says: [/a disk keeps what it has synced\. Broken at 1\.500 s/, /when its power failed/],
  },
  {
    name: 'a start takes the currentEpoch from the log',
    rule: ['protocol/boot.ts', "epochCell(disk, 'currentEpoch') ?? epochOfLog", 'epochOfLog'],
    story: story({ servers: 1 }, [begin, { at: '1s', restart: 1 }]),
    fails: 'promise',
    server: 1,
    says: [/the currentEpoch of server 1 goes back from 1 to 0/, /The file currentEpoch of 1 has 1/],
  },
  {
    name: 'a learner answers no PING',
    rule: [READ, 'return «out.send(role.connection, answerToPing(self, packet))»', 'undefined'],
    story: { ...story({ servers: 2 }, [begin]), until: '12s' },
    fails: 'progress',
    server: 1,
    says: [/1 received PING from 2 at .* but has sent 2 nothing since/],
  },
  {
    name: 'a learner keeps its tree at a SNAP',
    rule: [
      'protocol/synchronization/syncWithLeader.ts',
      '{ tree, lastProcessedZxid: zxid, committedLog: committedLogOf() }',
      '{ tree: before.tree, lastProcessedZxid: zxid, committedLog: committedLogOf() }',
    ],
    story: story({}, [{ at: '0s', start: [2, 3] }, write('1s', 3), { at: '1.5s', start: 1 }]),
    fails: 'synchronisation',
    server: 1,
    says: [/[Tt]he snapshot that 1 received at .* had 1\.1|1 received a snapshot with 1\.1/],
  },
  {
    name: 'a learner keeps its tree after a TRUNC',
    rule: [
      'protocol/synchronization/syncWithLeader.ts',
      'withLastProcessed(«restored(self.snapshots, self.log, self)», zxid)',
      'before',
    ],
    story: story(disks('1.4', '1.3', '1.3'), [
      { at: '0s', start: [2, 3] },
      { at: '1s', start: 1 },
    ]),
    fails: 'synchronisation',
    server: 1,
    says: [/TRUNC to 1\.3/, /1\.4/],
  },
  {
    name: 'a rule throws a TypeError',
    rule: [READ, 'return commitPending(self, «packet.zxid», out)', 'packet.zxid()'],
    story: story({ servers: 2 }, [begin, write('1s', 1)]),
    fails: 'progress',
    server: 1,
    says: [/a rule of server 1 throws TypeError/, /COMMIT 1\.1, which 1 received from 2/],
  },
];
