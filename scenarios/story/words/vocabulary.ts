/** The closed word lists of the format. */
import { targetNames } from '../../../model/index.ts';
import type { ServerState } from '../../../model/index.ts';
import type { DiskOperationKind } from '../../../sim/index.ts';
import { targetSpellings } from './roles.ts';
import type { AuthoredMode } from '../authored/authoredExpectation.ts';

export const FORMAT_VERSION = 3;

/** What a server can be when the moment comes, instead of its id. */
export const symbolicTargets: readonly string[] = [
  ...targetNames,
  'the rest',
  ...Object.keys(targetSpellings),
];

export const states = ['LOOKING', 'FOLLOWING', 'LEADING', 'OBSERVING', 'down'] as const satisfies readonly (
  | ServerState
  | 'down'
)[];

export const modes = [
  'leader',
  'follower',
  'observer',
  'standalone',
  'looking',
  'down',
] as const satisfies readonly AuthoredMode[];

export { syncModes, syncRules } from './eventTables.ts';

export const diskOperations = [
  'append',
  'truncate',
  'write',
  'save',
  'remove',
  'sync',
] as const satisfies readonly DiskOperationKind[];

export const moments = ['at', 'then', 'every', 'when', 'after'] as const;

export const expectationKeys = [
  'leader',
  'state',
  'followers',
  'established',
  'mode',
  'value',
  'zxid',
  'epoch',
  'log',
  'sync',
  'answered',
  'unanswered',
  'outage',
  'node',
  'session',
  'reached',
  'breaks',
  'holds',
] as const;

/** More would be a campaign, not a story. */
export const STEPS_MAX = 10_000;
/** Each server of a roll makes three plain steps, and often an election. */
export const ROLLS_MAX = 1_000;
/** Znodes that a story creates: more would take minutes and gigabytes. */
export const ZNODES_MAX = 100_000;
/** Server ids are what ZooKeeper's `myid` allows. */
export const SERVER_ID_MAX = 255;

/** Characters of a `zoo.cfg`. */
export const ZOO_CFG_MAX = 100_000;
export const CLIENTS_MAX = 255;

/** What a wait asks of a server, from the most to the least. */
export const gates = ['serving', 'srvr', 'ruok', 'port', 'none'] as const;
export type Gate = (typeof gates)[number];

export const rollOrders = ['by id', 'followers first', 'highest first'] as const;
export type RollOrder = (typeof rollOrders)[number];
