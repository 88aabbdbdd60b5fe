/**
 * Mutations of guards that the default search seldom or never finds, by their ids in `bench/score/survivors.json`. With the mutation,
 * its story breaks a guard, misses an expectation or a step, or throws.
 */
import { readFileSync } from 'node:fs';
import { readStory } from '../../../api/index.ts';
import { begin, type brokenGuards, story, write } from './brokenGuards.ts';

const LEAD = 'protocol/leading/lead.ts';
const LOOP = 'protocol/leading/leaderLoop.ts';
const HANDLER = 'protocol/leading/packetsFromLearner.ts';
const LOSE = 'protocol/learning/loseLeader.ts';
const READ = 'protocol/learning/packetsFromLeader.ts';
const NEW_LEADER = 'protocol/synchronization/newLeader.ts';
const SYNC = 'protocol/synchronization/syncWithLeader.ts';

const disks = (...zxids: readonly string[]) => ({
  servers: zxids.map((zxid, index) => ({ id: index + 1, zxid })),
});
const two = { at: '0s', start: [2, 3] };
const joins = { at: '1s', start: 1 };
const happens = (after: string) => ({ after, kill: 'all' });
const kept = { path: '/a', value: 1, through: 4, client: 2, session: 'kept' };

const writeDuringChange = (fault: object) =>
  story({ servers: 4, tickTime: 1_000 }, [
    { at: '0s', start: [2, 3, 4] },
    { at: '1s', write: kept },
    { at: '1.3s', reconfig: { remove: [1], observers: [2], through: 4 } },
    {
      after: 'configurationSeen by 2 with source proposal',
      hold: [4, 2],
      message: { type: 'proposal' },
      as: 'write',
    },
    { after: 'configurationSeen by 2 with source proposal', write: kept },
    { at: '1.5s', ...fault },
  ]);

const damagedAtTrunc = (damage: readonly object[], event: string) =>
  story(disks('1.3', '1.2', '1.2'), [
    two,
    joins,
    ...damage.map((of) => ({ after: 'ackEpochSent by 1', flipByte: 1, of })),
    happens(event),
  ]);

const failsAtNewLeader = (operation: string, event: string) =>
  story({}, [
    two,
    joins,
    { after: 'syncReceived by 1', failDisk: 1, operations: [operation], failures: 1 },
    happens(event),
  ]);

export const rareGuards: typeof brokenGuards = [
  [
    story(disks('1.3', '1.3', '1.3'), [
      two,
      { at: '100ms', flipByte: 3, of: { record: 2 } },
      happens('leaderEstablished by 3'),
    ]),
    {
      '4bf30343: reads its log after each election': [
        'step',
        'protocol/election/decide.ts',
        'if («wasReadOnly»',
        'true',
      ],
      'ec86b300: reads its log as it leads': ['step', LEAD, 'self.release.loadsAsItLeads', 'true'],
    },
  ],
  [
    story({ maxTimeToWaitForEpoch: 0 }, [
      two,
      { at: '100ms', kill: 2, for: '300ms' },
      happens('steppedDown with reason voterLooking'),
    ]),
    { '67f5690a: takes a limit of 0 for none': ['step', LEAD, 'config.maxTimeToWaitForEpoch < 0', 'true'] },
  ],
  [
    writeDuringChange({ restart: 2 }),
    {
      '4be1fa54: counts an observer for the old quorum': [
        'stepDown',
        LOOP,
        "=> «handler.learnerType === 'participant'»",
        'true',
      ],
    },
  ],
  [
    writeDuringChange({ pause: 2 }),
    {
      '9a01da29: counts a silent follower for the old quorum': [
        'stepDown',
        LOOP,
        '«hasAnswered(self, handler, tick)»,',
        'true',
      ],
    },
  ],
  [
    story({ servers: 5, tickTime: 2_000 }, [
      begin,
      { at: '1.3s', powerOff: 1, for: '10ms' },
      { at: '2s', kill: [2, 3, 4] },
    ]),
    {
      '01b9f5e9: counts both connections of a follower': ['stepDown', LOOP, '!synced.includes(sid)', 'true'],
    },
  ],
  [
    damagedAtTrunc([{ file: 'snapshot.0' }], 'logUnreadable by 1'),
    {
      'bd4632da: keeps its database after a failed TRUNC': [
        'step',
        LOSE,
        '«isUnsound» ||',
        "reason === 'internalError'",
      ],
    },
  ],
  [
    damagedAtTrunc([{ record: 1 }], 'exit by 1 with code 13'),
    { 'b8adfae3: cuts after a damaged record': ['step', SYNC, 'zxid) <= «index»', 'index - 1'] },
  ],
  [
    readStory(readFileSync(new URL('../../search/lowerSnap.yaml', import.meta.url), 'utf8')).scenario,
    {
      '2f7726f4: keeps a record that an earlier snapshot has hidden': [
        'restart preserves acknowledged state',
        NEW_LEADER,
        'uncoversLog(self)',
        'false',
      ],
    },
  ],
  [
    failsAtNewLeader('write', 'learnerReady by 1'),
    { '5de691ab: exits if it cannot write its epoch': ['step', READ, 'isSnapshotStep(self, stage)', 'true'] },
  ],
  [
    story({}, [
      begin,
      write('0.5s'),
      { at: '1s', kill: 1, for: '500ms' },
      write('1.2s'),
      { at: '1.5s', hold: [3, 1], message: { type: 'newLeader' }, as: 'late', for: '800ms' },
      { at: '2.2s', expect: { mode: { 1: 'looking' } } },
    ]),
    {
      'fddb65d0: waits syncLimit for its history': [
        'excuse',
        'server/roles/learnerState.ts',
        'stage.newLeaderStep >= 0',
        'true',
      ],
    },
  ],
  [
    story({ snapshotSizeFactor: 0 }, [
      begin,
      write('0.5s'),
      { at: '0.7s', kill: 1 },
      write('0.8s'),
      { at: '1s', restart: [2, 3] },
      { at: '1.5s', restart: [2, 3] },
      { at: '2s', flipByte: 3, of: { record: 1 } },
      { at: '2s', start: 1 },
      happens('learnerDropped with reason logCorrupt'),
    ]),
    {
      '16aa7afe: reads from a learner that it has dropped': [
        'throws',
        HANDLER,
        '«handler === undefined» || handler.unread',
        'false',
      ],
    },
  ],
  // The connection of the learner waits behind a timer of the paused leader.
  [
    story({}, [two, { at: '100ms', pause: 2, for: '2s' }, { at: '500ms', pause: 3, for: '2s' }]),
    {
      'ca1ef2c4: accepts a learner after it has stepped down': [
        'throws',
        HANDLER,
        "«role.kind !== 'leading'» || role.step",
        'false',
      ],
    },
  ],
  [
    story({}, [
      two,
      { at: '0.9s', slowDisk: 3, latency: '1.5s' },
      write('0.9s'),
      joins,
      { at: '1007ms', pause: 1, for: '150ms' },
      { at: '1009ms', kill: 2 },
      { at: '1009ms', pause: 3, for: '800ms' },
      happens('leaderLost by 1 with reason closed'),
    ]),
    {
      '17b2d2c2: accepts a learner while it steps down': [
        'step',
        HANDLER,
        "|| «role.step === 'closing'»",
        'false',
      ],
    },
  ],
  [
    story({ snapshotTrustEmpty: true, ...disks('1.3', '1.3', '1.3') }, [
      { at: '0s', loseDisk: 1, part: 'snapshots' },
      begin,
      happens('snapshotTaken by 1 with reason newLeader'),
    ]),
    { '14b199ad: stays without a snapshot': ['step', SYNC, 'self.release.snapshotAfterTrustEmpty', 'false'] },
  ],
  [
    story({ snapshotSizeFactor: 0, snapshotTrustEmpty: true, ...disks('1.3', '1.3', '1.3') }, [
      { at: '0s', loseDisk: 1, part: 'snapshots' },
      two,
      write('0.5s'),
      joins,
      { at: '1.2s', kill: 2 },
      write('1.3s'),
      { at: '1.5s', kill: 3 },
      { at: '1.5s', restart: [1, 2] },
      happens('2nd learnerReady by 2'),
    ]),
    {
      'forgets that its log lacks the DIFF in its first snapshot': [
        'syncMode',
        NEW_LEADER,
        "stage.mode === 'DIFF'",
        'false',
      ],
    },
  ],
  [
    story(
      { servers: 1, spare: [2, 3, 4], standaloneEnabled: false, reconfigEnabled: true, syncLimit: 5 },
      [
        { at: '0s', start: 1 },
        { at: '500ms', start: [3, 4] },
        { at: '500ms', reconfig: { observers: [4], through: 1 } },
        { at: '1s', reconfig: { add: [3, 4], through: 1 } },
        { after: '12th configurationWritten by 1', powerOff: 1, for: '1ms' },
        happens('2nd leaderEstablished'),
      ],
      { disk: { sync: '1ms' } },
    ),
    {
      'leaves a voter with an older configuration unanswered': [
        'step',
        'protocol/election/workerReceiver.ts',
        '!hasMissedChange',
        'true',
      ],
    },
  ],
  [
    {
      zablab: 3,
      ensemble: { servers: 3, tickTime: 200 },
      network: { latency: '1ms' },
      disk: { sync: '10ms' },
      steps: [
        { at: '0s', start: 'all' },
        { at: '500ms', reconfig: { remove: [1, 3], through: 3, by: 2 } },
        { at: '610ms', kill: 3, for: '360ms' },
        { at: '1s', settle: [1, 3] },
      ],
      until: '2s',
    },
    {
      'bbe2d7c4: takes a joining follower for timed out': [
        'givesUp',
        'protocol/leading/leaderLoop.ts',
        "«handler.step === 'serving'» && leftUs",
        'true',
      ],
    },
  ],
  [
    {
      zablab: 3,
      ensemble: { servers: 2, spare: [3, 4], standaloneEnabled: false, tickTime: 200 },
      network: { latency: '1ms' },
      disk: { sync: '1ms' },
      steps: [
        { at: '0s', start: [1, 2, 3, 4] },
        { at: '500ms', reconfig: { add: [3, 4], through: 2, by: 3 } },
        { at: '750ms', reconfig: { remove: [1, 2, 4], through: 1, by: 2 } },
        { at: '500ms', settle: [1, 2, 3] },
        { at: '1s', heal: 'all' },
        { at: '1s', reconfig: { add: [1, 2, 4], remove: [3], through: 3, by: 1 } },
        { at: '1.01s', kill: 3 },
      ],
      until: '1.5s',
    },
    {
      '5a232c3d: ignores a decided vote for a pending voter': [
        'counting',
        'protocol/election/mainLoop.ts',
        "const vote = «state === 'LOOKING'»",
        'true',
      ],
    },
  ],
  [
    {
      zablab: 3,
      ensemble: { servers: 3, spare: [4] },
      network: { latency: '1ms' },
      disk: { sync: '10ms' },
      steps: [
        { at: '0s', start: 'all' },
        { at: '500ms', restart: 1 },
        { at: '600ms', reconfig: { add: [4], remove: [3], through: 3, by: 2 } },
        { at: '600ms', write: { through: 1, path: '/x', value: '1' } },
        { at: '620ms', restart: 1 },
      ],
      until: '700ms',
    },
    {
      'b6c12333: sends a committed transaction twice': [
        'syncContent',
        'protocol/synchronization/syncFollower.ts',
        '«record.zxid > seen») queueCommittedRecord',
        'record.zxid >= seen',
      ],
    },
  ],
];
