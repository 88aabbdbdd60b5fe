/** Mistakes in single rules of the model, each with a short story and the property that must notice it. */
import { createHash } from 'node:crypto';
import type { ServiceRequest } from '../../model/index.ts';
import type { Fault } from '../../sim/index.ts';
import { CLIENT, type PlayedStory, type Step } from '../model/properties/playedStory.ts';
import { atMs, cuts, kill, parts, starts, story, writes } from '../model/properties/storyVerbs.ts';
import type { WrongRule } from '../support/mistakes.ts';

export interface Group {
  readonly property: string;
  readonly story: PlayedStory;
  readonly mistakes: Readonly<Record<string, WrongRule>>;
}

export const asks = (
  ms: number,
  client: number,
  server: number,
  ...requests: readonly ServiceRequest[]
): Step =>
  atMs(ms, {
    kind: 'command',
    process: CLIENT + client,
    about: server,
    command: { do: 'ask', requests, timeoutMs: 800 },
  });
const everyone = (perms: number) => ({ perms, scheme: 'world', id: 'anyone' });
export const create = (path: string, data = '', acl = [everyone(31)]) =>
  ({ type: 'create', path, data, acl, flags: 0 }) as const;
export const get = (path: string, watch = false) => ({ type: 'getData', path, watch }) as const;
export const set = (path: string) => ({ type: 'setData', path, data: 'new', version: -1 }) as const;
const pause = (process: number): Fault => ({ kind: 'pause', process });
const second = atMs(1, starts(CLIENT + 2));
const short = { untilMs: 4_000 };

const password = `a password that is longer than one block of the hash ${'.'.repeat(30)}`;
const ann = `ann:${createHash('sha1').update(`ann:${password}`).digest('base64')}`;

const weighted = [2, 1, 1].map((weight, index) => ({ id: index + 1, role: 'participant', weight }) as const);

const QUORUM = 'configuration/quorum.ts';
const ACCESS = 'znodes/requests/accessControl.ts';
const FROM_LEARNER = 'protocol/leading/packetsFromLearner.ts';
const SESSIONS = 'server/sessions/leaderSessions.ts';

const change = (joining: string | null, leaving: string) =>
  ({ type: 'reconfig', joining, leaving, members: null, from: -1, isSuperuser: true }) as const;
const twoObserves = 'server.2=localhost:2889:3889:observer;localhost:2182';

export const groups: readonly Group[] = [
  {
    property: 'replies match the reference',
    story: story(5, 0, [asks(1_000, 1, 3, change(twoObserves, '1'))], { ...short, reconfigEnabled: true }),
    mistakes: {
      'a server that leaves stays': ['znodes/requests/reconfig.ts', '!leavers.includes(id)', 'true'],
      'a joiner is refused': ['znodes/requests/reconfig.ts', 'line.client === null', 'true'],
    },
  },
  {
    property: 'quorum behind a decision',
    story: story(4, 0, [atMs(1, parts([1, 2], [3, 4]))], short),
    mistakes: {
      'half is a majority': [QUORUM, 'half(totalOfQuorum(system)) + 1', 'half(totalOfQuorum(system))'],
    },
  },
  {
    property: 'quorum behind a decision',
    story: story(3, 0, [atMs(1, parts([1], [2, 3]))], { ...short, servers: weighted }),
    mistakes: {
      'half of the weight wins a group': [
        QUORUM,
        'weight > half(weightOfGroup(group))',
        'weight >= half(weightOfGroup(group))',
      ],
    },
  },
  {
    property: 'counted votes were cast',
    story: story(3, 0, [], short),
    mistakes: {
      'a majority is one too large': [
        QUORUM,
        'half(totalOfQuorum(system)) + 1',
        'half(totalOfQuorum(system)) + 2',
      ],
      'a replaced vote stays': ['protocol/election/tally.ts', 'vote.sid !== added.sid', 'true'],
    },
  },
  {
    property: 'counted votes were cast',
    story: story(3, 0, [atMs(100, starts(3))], short),
    mistakes: {
      'the last wait ignores a better vote': [
        'protocol/election/decide.ts',
        "!compareWithOurs(self, { from, vote, round, state }, 'proposal', out).accepted",
        "compareWithOurs(self, { from, vote, round, state }, 'proposal', out) !== null",
      ],
    },
  },
  {
    property: 'epochs never decrease',
    story: story(3, 0, [], short),
    mistakes: {
      'a leader does not store its promise': [
        'protocol/leading/acknowledgements.ts',
        "writeAtomically('acceptedEpoch', promised, out)",
        'out.sync()',
      ],
    },
  },
  {
    property: 'epochs never decrease',
    story: story(3, 0, [atMs(500, starts(1))], {
      ...short,
      servers: [1, 2, 3].map((id) => ({
        id,
        role: 'participant',
        ...(id === 1 && { disk: { acceptedEpoch: 5, currentEpoch: 0, zxid: 0 } }),
      })),
    }),
    mistakes: {
      'a learner follows an epoch below its promise': [
        'protocol/learning/followLeader.ts',
        'const { acceptedEpoch, currentEpoch } = «self»',
        '({ acceptedEpoch: Math.min(epoch, self.acceptedEpoch), currentEpoch: self.currentEpoch })',
      ],
    },
  },
  {
    property: 'timeouts are kept',
    story: story(3, 0, [], { ...short, initLimit: 10 }),
    mistakes: {
      'the first election is in vain': [
        'protocol/election/decide.ts',
        'followLeader(self, «vote.leader»',
        '(round === 1 ? 3 - self.id : vote.leader)',
      ],
    },
  },
  {
    property: 'timeouts are kept',
    story: story(3, 1, [atMs(900, starts(1)), atMs(2_000, writes(2, 60))], short),
    mistakes: {
      'a proposal is dated wrongly': ['server/roles/contacts.ts', 'contacts[at + 1] = «elapsedUs»', '0'],
      'a late learner waits': [
        FROM_LEARNER,
        'counted: false });\n    return «resume(self, handler.connection, out)»',
        'armWait(self, handler, out)',
      ],
      'pings are not answered': [
        'protocol/learning/packetsFromLeader.ts',
        'out.send(role.connection, answerToPing(self, packet))',
        'undefined',
      ],
      'a leader overlooks its quorum once': [
        'protocol/leading/acknowledgements.ts',
        '!electing.includes(self.id)',
        'role.epoch === 1',
      ],
      'an observer is not told the leader': [
        'protocol/election/workerReceiver.ts',
        'isCurrent ? self.proposal : vote',
        'null',
      ],
    },
  },
  {
    property: 'timeouts are kept',
    story: story(3, 0, [atMs(1_000, cuts(1, 3))], short),
    mistakes: {
      'a leader waits initLimit for a silent follower': [
        FROM_LEARNER,
        "step === 'serving' ? «syncLimit»",
        'initLimit',
      ],
      'a follower waits too briefly': [
        'protocol/learning/packetsFromLeader.ts',
        'self.config[readLimitOf(self, stage)]',
        "(readLimitOf(self, stage) === 'syncLimit' ? 2 : self.config.initLimit)",
      ],
    },
  },
  {
    property: 'timeouts are kept',
    story: story(
      3,
      0,
      [
        atMs(1_000, { kind: 'command', process: 1, command: { do: 'stallLog', name: 'it', isOver: false } }),
        atMs(1_100, writes(2)),
        atMs(3_000, writes(2)),
      ],
      short,
    ),
    mistakes: {
      'a follower that logs nothing stays': [
        'protocol/leading/leaderLoop.ts',
        'self.elapsedUs - sinceUs >= limitUs',
        'false',
      ],
    },
  },
  {
    property: 'timeouts are kept',
    story: story(3, 0, [atMs(100, kill(1)), atMs(100, kill(2))], short),
    mistakes: {
      'a leader waits syncLimit for its quorum': [
        'protocol/leading/acknowledgements.ts',
        '=> «config.initLimit»',
        'config.syncLimit',
      ],
    },
  },
  {
    property: 'timeouts are kept',
    story: story(3, 0, [asks(1_000, 1, 3, get('/')), atMs(1_100, pause(CLIENT + 1))], short),
    mistakes: {
      'a session gets the longest timeout': ['server/sessions/connecting.ts', 'Math.max(«askedMs»', '1e9'],
      'sessions expire late': [
        'server/sessions/expiryQueue.ts',
        'nowMs + «timeoutMs»',
        'timeoutMs + queue.tickMs',
      ],
    },
  },
  {
    property: 'client connections end for a reason',
    story: story(3, 0, [atMs(1_000, writes(2, 2)), second, asks(1_000, 2, 1, get('/'))], short),
    mistakes: {
      'a write ends its connection': [
        'server/sessions/clientPort.ts',
        "operation.type === 'closeSession'",
        'true',
      ],
      'a read ends its connection': ['server/sessions/port.ts', 'if («closes»', 'true'],
    },
  },
  {
    property: 'replies match the reference',
    story: story(
      3,
      0,
      [
        second,
        atMs(500, { kind: 'clock', process: 3, jumpUs: 9_000_000 }),
        asks(
          1_000,
          1,
          1,
          { type: 'auth', scheme: 'digest', auth: `ann:${password}` },
          create('/ann', '', [{ perms: 31, scheme: 'digest', id: ann }]),
          create('/own', '', [{ perms: 31, scheme: 'auth', id: '' }, everyone(1)]),
          create('/near', '', [{ perms: 31, scheme: 'ip', id: '10.0.0.100/31' }]),
          create('/bad', '', [{ perms: 31, scheme: 'world', id: 'someone' }]),
          create('/open'),
          create('/open/..'),
          get('/ann'),
          get('/near'),
        ),
        asks(1_200, 2, 2, get('/ann'), get('/near'), set('/own'), create('/own/a'), {
          type: 'getACL',
          path: '/own',
        }),
        atMs(1_400, {
          kind: 'command',
          process: CLIENT + 2,
          about: 1,
          command: { do: 'read', path: '/open', session: 'own' },
        }),
      ],
      short,
    ),
    mistakes: {
      'a digest is computed wrongly': ['znodes/requests/sha1.ts', 'turned(b, 30)', 'b'],
      'an identity is forgotten': ['server/sessions/port.ts', 'if («ids !== null») changeClient', 'false'],
      'any permission is enough': [ACCESS, '(entry.perms & wanted) !== 0', 'true'],
      'each address matches': [ACCESS, 'isInRange(identity.id, id)', 'true'],
      'an invalid list is stored': ['znodes/requests/storedAcl.ts', '!isEveryone(entry)', 'false'],
      'digests are shown to all': ['znodes/requests/answerRead.ts', '= «isAdmin» ?', 'true'],
      'a plain read is refused': [
        'server/sessions/clientPort.ts',
        'isAllowed(znode.acl, permissions.read, [], settingsOf(self))',
        'false',
      ],
      'a path may end with dots': ['znodes/requests/path.ts', 'endsDots(path, index)', 'false'],
      'a znode gets the time since the start': [
        SESSIONS,
        'out);\n  const timeMs = Math.floor(«self.clockUs»',
        'self.elapsedUs',
      ],
      'a session belongs to the leader': [SESSIONS, 'withOwner(tracked, session, «owner»', 'OWN'],
    },
  },
  {
    property: 'events match the reference',
    story: story(
      3,
      0,
      [
        second,
        asks(1_000, 1, 1, create('/a', '', [everyone(30)]), { type: 'checkWatches', path: '/a', kind: 2 }),
        asks(1_200, 2, 2, { type: 'addWatch', path: '/a', mode: 0 }),
        asks(1_400, 1, 1, set('/a')),
      ],
      short,
    ),
    mistakes: {
      'checkWatches fails': ['znodes/requests/answerRead.ts', 'has === null', 'true'],
      'an event shows what may not be read': ['znodes/watches/watches.ts', 'if («mayHear»', 'true'],
    },
  },
  {
    property: 'the tree is kept in order',
    story: story(
      3,
      0,
      [
        asks(
          1_000,
          1,
          1,
          ...['/unused', '/used'].map(
            (path) => ({ ...create(path), type: 'createContainer', flags: 4 }) as const,
          ),
          create('/used/a'),
          { type: 'delete', path: '/used/a', version: -1 },
          create('/q', 'data'),
          create('/zookeeper/quota/q'),
          create('/zookeeper/quota/q/zookeeper_limits', 'count=5,bytes=-1'),
          create('/zookeeper/quota/q/zookeeper_stats'),
          create('/q/a', 'more'),
        ),
      ],
      { untilMs: 125_000, tickTime: 2_000 },
    ),
    mistakes: {
      'a deleted container stays listed': [
        'znodes/tree/dataTree.ts',
        'draft.containers.delete(path)',
        'draft.containers',
      ],
      'a quota counts no bytes': ['znodes/tree/quotas.ts', 'node.data?.length ?? 0', '0'],
      'an empty container stays': [
        'znodes/requests/checkWrite.ts',
        "if («znode.lifetime.type === 'ephemeral'»",
        'true',
      ],
      'an unused container is deleted': ['server/sessions/containers.ts', 'node.creations > 0', 'true'],
    },
  },
];
