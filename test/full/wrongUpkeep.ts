/** As `wrongRules.ts`: mistakes in timers, hashes and limits, which seldom change what a run does. */
import { CLIENT } from '../model/properties/playedStory.ts';
import { atMs, cuts, heal, kill, parts, starts, story, writes } from '../model/properties/storyVerbs.ts';
import { asks, create, get, type Group, set } from './wrongRules.ts';

const short = { untilMs: 4_000 };
const second = atMs(1, starts(CLIENT + 2));
const TREE = 'server/database/tree.ts';
const RECORD = 'server/database/record.ts';
const HASH = 'znodes/tree/stateHash.ts';
const DECIDE = 'protocol/election/decide.ts';

const ownSession = (ms: number) =>
  atMs(ms, {
    kind: 'command',
    process: CLIENT + 1,
    about: 1,
    command: { do: 'write', path: '/a', value: `${ms}`, count: 1, window: 1, session: 'own' },
  });

export const upkeepGroups: readonly Group[] = [
  {
    property: 'timeouts are kept',
    story: story(3, 0, [asks(1_000, 1, 1, get('/')), atMs(1_200, parts([1, 2], [3]))], {
      untilMs: 6_000,
      readOnlyMode: true,
    }),
    mistakes: {
      'the last wait is skipped': [DECIDE, "isOn(self.config, 'no-finalize-wait')", 'true'],
      'a vote does not renew the last wait': [
        DECIDE,
        "'discarded', out);\n    «out.setTimer('finalize', FINALIZE_WAIT_MS * 1_000)»",
        'undefined',
      ],
      'the timer of containers outlives the role': [
        'server/sessions/serviceState.ts',
        'out.cancelTimer(CONTAINERS)',
        'undefined',
      ],
      'a new connection has no timeout': [
        'protocol/leading/packetsFromLearner.ts',
        "if («step === 'info'») armRead",
        'false',
      ],
      'a new connection has no deadline': [
        'protocol/leading/packetsFromLearner.ts',
        'beginContact(self, handler, tick + initLimit + syncLimit)',
        'undefined',
      ],
      'a server becomes read-only too late': ['server/sessions/readOnly.ts', 'Math.max(«WAIT_MS»', '3_000'],
      'a session leaves the queue of expiries': [
        'server/sessions/expiryQueue.ts',
        'expiries.set(session, expiryMs)',
        'expiries',
      ],
    },
  },
  {
    property: 'timeouts are kept',
    story: story(3, 0, [asks(1_000, 1, 1, get('/'))], { ...short, localSessionsEnabled: true }),
    mistakes: {
      'local sessions never expire': ['server/sessions/localSessions.ts', 'if («isFirst»', 'false'],
    },
  },
  {
    property: 'timeouts are kept',
    story: story(
      3,
      0,
      [
        atMs(900, writes(3)),
        atMs(1_000, cuts(1, 3)),
        atMs(1_000, cuts(2, 3)),
        atMs(1_001, writes(3)),
        atMs(1_100, kill(3)),
        atMs(4_000, heal),
        atMs(4_001, starts(3)),
      ],
      { untilMs: 8_000 },
    ),
    mistakes: {
      'a learner refuses each TRUNC': [
        'protocol/synchronization/syncWithLeader.ts',
        '&& «cannotTruncate(self, zxid)»',
        'true',
      ],
    },
  },
  {
    property: 'counted votes were cast',
    story: story(3, 0, [atMs(1_000, kill(3)), atMs(1_000, kill(2)), atMs(1_500, starts(2))], short),
    mistakes: {
      'a new round keeps the old votes': [
        'protocol/election/receivedVote.ts',
        'election, «[]», received',
        'election.recvset',
      ],
    },
  },
  {
    property: 'the tree is kept in order',
    story: story(3, 0, [1_000, 1_100, 1_200, 1_300, 1_400].map(ownSession), short),
    mistakes: {
      'a closed session stays': [TREE, 'sessions.delete(txn.session)', 'sessions'],
      'an old value stays in the hash': [TREE, 'old !== undefined && old.data !== null', 'false'],
      'the hash of a transaction lacks its value': [RECORD, 'txn.path), «txn.value»', "''"],
    },
  },
  {
    property: 'the tree is kept in order',
    story: story(
      3,
      0,
      [
        asks(1_000, 1, 1, create('/a'), { ...create('/own'), flags: 1 }),
        ...Array.from({ length: 10 }, (_, index) => asks(1_100 + 30 * index, 1, 1, set('/a'))),
        asks(1_500, 1, 1, { type: 'delete', path: '/own', version: -1 }, { type: 'closeSession' }),
      ],
      short,
    ),
    mistakes: {
      'a replaced znode stays in the hash': [
        'znodes/tree/dataTree.ts',
        'minus(draft.hash, znodeHash(old))',
        'draft.hash',
      ],
      'the hash of a tree lacks its znodes': [TREE, 'const after = «applied.tree.hash»', 'before.hash'],
      'the hash of a znode lacks its version': [HASH, 'digest.word(node.version)', 'undefined'],
      'the hash of a session lacks its timeout': [HASH, 'digest.integer(timeoutMs)', 'undefined'],
      'the hash of a transaction lacks its time': [RECORD, 'digest.integer(txn.timeMs)', 'undefined'],
      'the end of a session lists a deleted znode': [
        'znodes/requests/prepare.ts',
        'paths.delete(path)',
        'undefined',
      ],
    },
  },
  {
    property: 'client connections end for a reason',
    story: story(3, 0, [second, asks(1_000, 1, 1, get('/')), asks(1_100, 2, 1, get('/'))], {
      ...short,
      maxClientCnxns: 1,
      clientHosts: [[CLIENT + 1, CLIENT + 2]],
    }),
    mistakes: {
      'a machine has too many connections': ['server/sessions/limits.ts', '!isOneTooMany(open, max)', 'true'],
    },
  },
  {
    property: 'client connections end for a reason',
    story: story(3, 0, [asks(1_000, 1, 1, create('/large', 'x'.repeat(2_048)))], {
      ...short,
      juteMaxBuffer: 2_048,
    }),
    mistakes: {
      'a large write is accepted': [
        'server/sessions/port.ts',
        'refusesRequest(self, client.client, request, out)',
        'false',
      ],
    },
  },
];
