/** The shape of a step: one moment, one verb, and what goes with them. */
import { releases } from '../../../model/index.ts';
import { eventWords } from '../words/events.ts';
import { expectationShape } from './expectationShape.ts';
import { latencyOr } from './latencyShape.ts';
import { messageTypes } from '../words/messages.ts';
import { requestShapes } from './requestShape.ts';
import { serviceShapes } from './serviceShape.ts';
import {
  anyTime,
  data,
  either,
  integer,
  listOf,
  nothing,
  record,
  type Shape,
  text,
  time,
  timeAboveZero,
  word,
} from './shape.ts';
import {
  diskOperations,
  moments,
  passingFaults,
  SERVER_ID_MAX,
  STEPS_MAX,
  symbolicTargets,
  verbs,
  ZOO_CFG_MAX,
} from '../words/vocabulary.ts';
import { type FaultArgument, faultCatalogue, faultVerbs } from '../words/faults.ts';

/** No instant of a run has more. */
const EVENTS_OF_INSTANT_MAX = 1_000_000;

const serverId = integer(0, SERVER_ID_MAX);
const serverIds = listOf(serverId, 1, SERVER_ID_MAX);
const target = either(serverId, word('word', symbolicTargets));
const someTargets = listOf(target, 1, SERVER_ID_MAX);
const targets = either(serverId, word('word', [...symbolicTargets, 'all']), someTargets);
const allOrSome = either(word('word', ['all']), someTargets);
const pair = listOf(target, 2, 2);
const ways = word('word', ['both', 'one']);
const scalar: Shape = either({ kind: 'boolean' }, integer(Number.MIN_SAFE_INTEGER), data, nothing);

const when = record(
  { event: word('event', eventWords), by: serverId, nth: integer(1, 1_000_000) },
  ['event'],
  { others: scalar },
);

const message = record({ type: word('message', messageTypes) }, ['type'], { others: scalar });

const diskPlace = record(
  {
    record: integer(0, 1_000_000_000),
    cell: word('word', ['currentEpoch', 'acceptedEpoch', 'updatingEpoch']),
    file: text(64),
  },
  [],
  { oneOf: [{ role: 'diskPlace', keys: ['record', 'cell', 'file'] }] },
);

const momentShapes = {
  at: time,
  behind: integer(0, EVENTS_OF_INSTANT_MAX),
  // oxlint-disable-next-line unicorn/no-thenable -- a word of the format: text, never a function
  then: time,
  every: timeAboveZero,
  from: time,
  times: integer(1, STEPS_MAX),
  when,
  after: { kind: 'occurrence' },
  wait: time,
  for: timeAboveZero,
} as const;

const client = either(integer(1, 999_999), text(64));

const argumentShapes: Readonly<Record<FaultArgument, Shape>> = {
  servers: targets,
  ids: either(serverId, word('word', ['all']), serverIds),
  members: allOrSome,
  server: target,
  pair,
  pairOrAll: either(word('word', ['all']), pair),
  sides: listOf(listOf(target, 1), 1, SERVER_ID_MAX),
  name: { kind: 'name' },
  session: client,
  client,
};

const faultShapes = Object.fromEntries(
  faultVerbs.map((verb) => [verb, argumentShapes[faultCatalogue[verb].takes]]),
);

const processOptions = {
  apart: time,
  release: word('release', releases),
  startup: time,
  listening: time,
  zooCfg: either(text(ZOO_CFG_MAX, 0), serverId),
  members: serverIds,
  myid: serverId,
  unsynced: word('word', ['lost', 'prefix', 'torn']),
  rate: { kind: 'number', min: 0.001, max: 1_000 },
  jump: anyTime,
  upTo: time,
} as const;

const linkOptions = {
  among: allOrSome,
  down: timeAboveZero,
  up: timeAboveZero,
  latency: latencyOr('normal'),
  ways,
  port: word('word', ['election', 'quorum']),
  refuse: { kind: 'boolean' },
  message,
  nth: integer(1, 1_000_000),
  as: { kind: 'name' },
  percent: { kind: 'number', min: 0, max: 90 },
} as const;

const diskOptions = {
  operations: listOf(word('word', diskOperations), 1, diskOperations.length),
  failures: integer(1, 1_000_000),
  of: diskPlace,
} as const;

const clientOptions = {
  on: text(10_000),
  with: either(serverId, serverIds),
  expires: { kind: 'boolean' },
  to: either(serverId, word('word', symbolicTargets), serverIds),
} as const;

export const stepShape = record(
  {
    ...momentShapes,
    ...faultShapes,
    ...processOptions,
    ...linkOptions,
    ...diskOptions,
    ...clientOptions,
    ...requestShapes,
    ...serviceShapes,
    expect: expectationShape,
    optional: { kind: 'boolean' },
  },
  [],
  {
    oneOf: [
      { role: 'moment', keys: moments },
      { role: 'verb', keys: verbs },
    ],
    goesWith: {
      behind: ['at'],
      from: ['every'],
      times: ['every'],
      wait: ['when', 'after'],
      for: passingFaults,
      apart: ['start'],
      release: ['start', 'restart'],
      startup: ['start', 'restart'],
      listening: ['startup'],
      zooCfg: ['start', 'restart'],
      members: ['start', 'restart'],
      myid: ['start', 'restart'],
      port: ['cut', 'blockPort'],
      refuse: ['port', 'isolate'],
      on: verbs.filter((verb) => verb !== 'expect'),
      with: ['isolate'],
      expires: ['isolate'],
      to: ['moveClient'],
      unsynced: ['powerOff'],
      rate: ['clock'],
      jump: ['clock'],
      upTo: ['lag'],
      among: ['bridge'],
      down: ['flap'],
      up: ['flap'],
      latency: ['delay', 'slow', 'slowDisk'],
      ways: ['cut', 'delay', 'dropPackets'],
      percent: ['dropPackets'],
      message: ['hold'],
      nth: ['hold'],
      as: ['hold'],
      operations: ['slowDisk', 'failDisk'],
      failures: ['failDisk'],
      of: ['flipByte'],
    },
    demands: {
      every: ['times'],
      delay: ['latency'],
      slow: ['latency'],
      lag: ['upTo'],
      dropPackets: ['percent'],
      clock: ['rate', 'jump'],
      blockPort: ['port'],
      flap: ['down'],
      down: ['up'],
      slowDisk: ['latency'],
      flipByte: ['of'],
      moveClient: ['to'],
    },
  },
);
