/**
 * What a server holds in memory: the tree, how far it has been applied, and the last committed transactions. It is kept over an
 * election (ZOOKEEPER-2678).
 *
 * Source: `ZKDatabase`, `FileTxnSnapLog.restore`, `fastForwardFromEdits`.
 */
import type { SharedLog } from '../../../sim/index.ts';
import type { ReleaseRules } from '../../release.ts';
import { type Zxid, zxidAsHex } from '../../zxid.ts';
import {
  addCommitted,
  type CommittedLog,
  committedLogOf,
  isEmptyCommittedLog,
  isGap,
  maxCommittedLog,
} from './committedLog.ts';
import type { LogRecord } from './record.ts';
import { applyToTree, emptyTree, isSameTree, type Tree, withTransaction } from './tree.ts';
import { isOn, type Variants } from '../../bugs/variants.ts';

export interface Database {
  readonly tree: Tree;
  /** `DataTree.lastProcessedZxid`; that of an established leader begins with `epoch << 32`. */
  readonly lastProcessedZxid: Zxid;
  readonly committedLog: CommittedLog;
}

/** One entry of the log on disk, and whether it is the first of its file `log.<zxid>`. */
export interface StoredRecord {
  readonly type: 'stored';
  readonly record: LogRecord;
  readonly opensFile: boolean;
  /** Whether this is not what came next after the record before: a snapshot brought what lies between, or has left out the record before. */
  readonly followsGap: boolean;
  /** Whether this file, up to here, holds a zxid that is not above the one before it. */
  readonly repeats: boolean;
}

/** What is written to disk of a database, whole: `snapshot.<zxid>`. */
export interface Snapshot {
  readonly type: 'snapshot';
  readonly zxid: Zxid;
  readonly tree: Tree;
  /** Some of its znodes are newer than its zxid. */
  readonly isFuzzy?: true;
}

/** @returns Name of the file that a snapshot is written to. */
export const snapshotFile = (zxid: Zxid): string => `snapshot.${zxidAsHex(zxid).replace('0x', '')}`;

export const emptyDatabase = (): Database => ({
  tree: emptyTree(),
  lastProcessedZxid: 0,
  committedLog: committedLogOf(),
});

/** What `applied` needs to know of the server. */
export interface ApplyRules {
  readonly release: ReleaseRules;
  readonly config: { readonly commitLogCount: number; readonly variants: Variants };
}

function treeAfter(tree: Tree, record: LogRecord, { release, config }: ApplyRules): Tree {
  if (record.txn.type !== 'service') return applyToTree(tree, record);
  const losesChildren = release.findsOrphans && isOn(config, 'child-lost-in-replay');
  const skipsParent = isOn(config, 'ZOOKEEPER-3125');
  return losesChildren || skipsParent
    ? withTransaction(tree, record, { losesChildren, skipsParent })
    : applyToTree(tree, record);
}

/** @returns The database with one more transaction, which also counts as committed. Source: `ZooKeeperServer.processTxn`. */
export function applied(database: Database, record: LogRecord, rules: ApplyRules): Database {
  return {
    tree: treeAfter(database.tree, record, rules),
    lastProcessedZxid: Math.max(database.lastProcessedZxid, record.zxid),
    committedLog: addCommitted(database.committedLog, record, rules.config.commitLogCount, rules.release),
  };
}

/** @returns The database with one more transaction that does not enter the committed log. Source: `DataTree.processTxn`. */
export const appliedToTreeOnly = (database: Database, record: LogRecord): Database => ({
  tree: applyToTree(database.tree, record),
  lastProcessedZxid: Math.max(database.lastProcessedZxid, record.zxid),
  committedLog: database.committedLog,
});

export const withLastProcessed = (database: Database, zxid: Zxid): Database => ({
  tree: database.tree,
  lastProcessedZxid: zxid,
  committedLog: database.committedLog,
});

export const byZxid = (a: Snapshot, b: Snapshot): number => a.zxid - b.zxid;

/** @param snapshots - In the order of their zxids. */
export const newestSnapshot = (snapshots: readonly Snapshot[]): Snapshot | null => snapshots.at(-1) ?? null;

/**
 * @returns The database as a boot rebuilds it: the newest snapshot, then the log after it, committed or not.
 *
 * Source: `FileTxnSnapLog.restore`.
 */
export const restored = (
  snapshots: readonly Snapshot[],
  log: SharedLog<StoredRecord>,
  rules: ApplyRules,
): Database =>
  replayed(
    fromSnapshot(snapshots),
    log,
    rules,
    isOn(rules.config, 'replay-one-more') ? firstAtLeast : firstBeyond,
  );

/** @returns The database as the newest snapshot has it, before the log is replayed. */
export function fromSnapshot(snapshots: readonly Snapshot[]): Database {
  const snapshot = newestSnapshot(snapshots);
  return {
    tree: snapshot?.tree ?? emptyTree(),
    lastProcessedZxid: snapshot?.zxid ?? 0,
    committedLog: committedLogOf(),
  };
}

/**
 * @returns The database with all that its log has beyond it, committed or not.
 *
 * Source: `FileTxnSnapLog.fastForwardFromEdits`.
 */
export function replayed(
  database: Database,
  log: SharedLog<StoredRecord>,
  rules: ApplyRules,
  first = firstBeyond,
): Database {
  const from = first(log, database.lastProcessedZxid);
  // The last records differ from one load to the next. And a server changes its own database in place when it forgets.
  const until = (log.length - RELOAD_STEP) & -RELOAD_STEP;
  if (until - from < RELOAD_STEP || !isEmptyCommittedLog(database.committedLog))
    return appliedBetween(database, log, [from, log.length], rules);
  const reload = { before: database, log, from, until, rules: applyKeyOf(rules) };
  const known = reloads.findLast((earlier) => beginsWith(reload, earlier));
  const after = appliedBetween(known?.after ?? database, log, [known?.until ?? from, until], rules);
  if (known?.until !== until && reloads.push({ ...reload, after }) > RELOADS_MAX) reloads.shift();
  return appliedBetween(after, log, [until, log.length], rules);
}

function appliedBetween(
  database: Database,
  log: SharedLog<StoredRecord>,
  [from, until]: readonly [number, number],
  rules: ApplyRules,
): Database {
  let next = database;
  for (let index = from; index < until; index++)
    next = applied(next, (log.at(index) as StoredRecord).record, rules);
  return next;
}

/** A part of a long log, applied to a database. */
interface Reload {
  readonly before: Database;
  readonly log: SharedLog<StoredRecord>;
  readonly from: number;
  readonly until: number;
  readonly rules: string;
}

const RELOAD_STEP = 64;
const RELOADS_MAX = 4;

/** The last long loads of all servers. One whose disk is full loads the same log hundreds of times. It is not state: forgetting changes nothing. */
const reloads: (Reload & { readonly after: Database })[] = [];

/** All that `applied` reads of a server. */
const applyKeyOf = ({ release, config }: ApplyRules): string =>
  [
    release.findsOrphans && isOn(config, 'child-lost-in-replay'),
    isOn(config, 'ZOOKEEPER-3125'),
    release.gapsRefused,
    config.commitLogCount + release.committedLogExtra,
  ].join();

function beginsWith({ before, log, from, until, rules }: Reload, earlier: Reload): boolean {
  const [tree, other] = [before.tree, earlier.before.tree];
  if (earlier.from !== from || earlier.until > until || earlier.rules !== rules) return false;
  if (before.lastProcessedZxid !== earlier.before.lastProcessedZxid) return false;
  if (tree.isLoaded || other.isLoaded ? tree !== other : !isSameTree(tree, other)) return false;
  for (let index = from; index < earlier.until; index++)
    if (log.at(index)?.record !== earlier.log.at(index)?.record) return false;
  return true;
}

/**
 * @returns The zxid of the first record that a replay refuses because one before it is missing; null if it refuses none. A release that fills the
 * committed log while it replays throws an exception there (ZOOKEEPER-4925).
 *
 * Source: `ZKDatabase.commitProposalPlaybackListener`, `addCommittedProposal`.
 */
export function refusedInReplay(
  { lastProcessedZxid, committedLog }: Database,
  log: SharedLog<StoredRecord>,
  { gapsRefused }: ReleaseRules,
  first = firstBeyond,
): Zxid | null {
  if (!gapsRefused) return null;
  let max = isEmptyCommittedLog(committedLog) ? null : maxCommittedLog(committedLog);
  for (let index = first(log, lastProcessedZxid); index < log.length; index++) {
    const { zxid } = (log.at(index) as StoredRecord).record;
    if (max !== null && isGap(max, zxid)) return zxid;
    max = Math.max(max ?? 0, zxid);
  }
  return null;
}

/** @returns Whether a replay fails at a create whose parent is missing (ZOOKEEPER-1573). Source: `FileTxnSnapLog.processTransaction` of 3.4.5. */
export function missesParent(
  snapshots: readonly Snapshot[],
  { log, release }: { readonly log: SharedLog<StoredRecord>; readonly release: ReleaseRules },
): boolean {
  if (!release.replayNeedsParent) return false;
  const loaded = fromSnapshot(snapshots);
  let { tree } = loaded;
  for (let index = firstBeyond(log, loaded.lastProcessedZxid); index < log.length; index++) {
    tree = applyToTree(tree, (log.at(index) as StoredRecord).record);
    const result = tree.service?.result;
    if (result?.type === 'create' && result.error === 'NONODE') return true;
  }
  return false;
}

/**
 * @returns Index of the first record beyond `zxid`, read from the beginning of the file that can hold it; the log's length if no record is.
 * Until 3.9.2 a log may hold transactions twice, so it need not rise.
 */
export const firstBeyond = (log: SharedLog<StoredRecord>, zxid: Zxid): number => firstAtLeast(log, zxid + 1);

/** As `firstBeyond`, of the first record at `zxid` or beyond. Source: `FileTxnLog.FileTxnIterator.init`. */
export function firstAtLeast(log: SharedLog<StoredRecord>, zxid: Zxid): number {
  let index = log.length;
  let first = log.length;
  const { start } = log;
  while (index > start) {
    index--;
    const { record, opensFile, repeats } = log.at(index) as StoredRecord;
    if (record.zxid >= zxid) first = index;
    else if (opensFile || !repeats) break;
  }
  return first;
}

/**
 * @returns Where in the log the file that could hold `zxid` begins, and how many files come later; null if none can. A file that begins with it
 * is read only if no other begins before.
 */
export function fileWith(
  log: SharedLog<StoredRecord>,
  zxid: Zxid,
): { readonly index: number; readonly laterFiles: number } | null {
  let files = 0;
  let beginsWithIt: number | null = null;
  for (let index = log.length - 1; index >= 0; index--) {
    const stored = log.at(index);
    // The rest of this file is forgotten: see `forget.ts`.
    if (stored === undefined)
      return (log.at(index + 1)?.record.zxid ?? zxid) < zxid ? { index: index + 1, laterFiles: files } : null;
    const { record, opensFile } = stored;
    if (!opensFile) continue;
    if (record.zxid < zxid) return { index, laterFiles: files };
    if (record.zxid === zxid) beginsWithIt = index;
    files++;
  }
  return beginsWithIt === null ? null : { index: beginsWithIt, laterFiles: files - 1 };
}
