/** The shape of an expectation. */
import { situationWords, propertyNames } from '../words/propertyNames.ts';
import {
  byServer,
  data,
  either,
  integer,
  listOf,
  nothing,
  record,
  type Shape,
  time,
  word,
  zxid,
  znode,
  text,
  version,
} from './shape.ts';
import { FRAME_BYTES_MAX } from '../../../model/configuration/processSettings.ts';
import { expectedRoles } from '../words/roles.ts';
import { localText } from './textShape.ts';
import { expectationKeys, modes, SERVER_ID_MAX, states, syncModes, syncRules } from '../words/vocabulary.ts';

const serverId = integer(0, SERVER_ID_MAX);
const epoch = integer(0, 2_097_151);
const zxids = listOf(zxid, 1, 1_000);
const written = either(word('word', ['all']), listOf(znode, 1, 1_000));

const groups = ['running', ...expectedRoles];
const ofServers = (of: Shape): Shape => byServer(of, groups);
const atLeastOne = (keys: Readonly<Record<string, Shape>>): Shape =>
  record(keys, [], { someOf: Object.keys(keys) });

const nodeShape = record(
  {
    path: znode,
    at: either(integer(0, SERVER_ID_MAX), word('word', groups)),
    exists: { kind: 'boolean' },
    data,
    version,
    children: listOf(text(FRAME_BYTES_MAX), 0, 1_000),
  },
  ['path'],
);

export const expectationShape = record(
  {
    leader: either(serverId, word('word', ['none', 'any', 'first quorum'])),
    state: ofServers(word('state', states)),
    followers: either(
      listOf(serverId, 1, SERVER_ID_MAX),
      word('word', ['everyone else', 'the rest', 'rest']),
    ),
    established: either(serverId, word('word', ['none', 'any'])),
    mode: ofServers(word('mode', modes)),
    value: record(
      {
        at: either(serverId, word('word', groups)),
        path: znode,
        is: either(data, integer(Number.MIN_SAFE_INTEGER), nothing),
      },
      ['at', 'path', 'is'],
    ),
    zxid: ofServers(zxid),
    epoch: ofServers(either(epoch, atLeastOne({ current: epoch, accepted: epoch }))),
    log: ofServers(either(zxid, atLeastOne({ endsAt: zxid, holds: zxids, lacks: zxids }))),
    sync: record(
      {
        learner: serverId,
        mode: word('word', syncModes),
        rule: word('word', syncRules),
      },
      ['learner', 'mode'],
    ),
    answered: written,
    unanswered: written,
    outage: atLeastOne({ atMost: time, atLeast: time }),
    node: nodeShape,
    session: {
      kind: 'byClient',
      of: word('state', ['connected', 'disconnected', 'expired', 'closed']),
    },
    reached: listOf(word('property', situationWords), 1, 100),
    breaks: listOf(word('property', propertyNames), 1, 100),
    holds: listOf(word('property', propertyNames), 1, 100),
    unless: word('word', ['a quorum has started']),
    text: localText,
  },
  [],
  { oneOf: [{ role: 'expectation', keys: expectationKeys }] },
);
