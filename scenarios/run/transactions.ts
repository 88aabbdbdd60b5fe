/** Transactions as a claim gets them: in the log of a server, and in the list of those that are committed. */
import type { LogRecord } from '../../model/index.ts';
import { isSameRecord } from '../../model/properties/chain.ts';
import type { TransactionBody } from '../../model/znodes/tree/transaction.ts';
import { textOf } from '../../model/znodes/wire/utf8.ts';
import { counterOf, epochOf, zxidAsPair } from '../../model/zxid.ts';
import { refusingOthers } from './unknownFields.ts';

export interface TransactionView {
  /** A higher number is later. */
  readonly zxid: number;
  /** That of the leader that has proposed it. */
  readonly epoch: number;
  /** Its number within that epoch, from 1. */
  readonly counter: number;
  /** A `write` step is a `set`. `error` is a request that was refused. */
  readonly type:
    | 'create'
    | 'set'
    | 'delete'
    | 'multi'
    | 'setACL'
    | 'check'
    | 'reconfig'
    | 'error'
    | 'createSession'
    | 'closeSession';
  /** Null if it is not about one znode. */
  readonly path: string | null;
  readonly data: string | null;
}

/** A transaction in the log of a server. */
export interface LoggedTransaction extends TransactionView {
  /** Whether it would survive a power failure now. */
  readonly synced: boolean;
}

/** A transaction that a leader has committed. */
export interface CommittedTransaction extends TransactionView {
  /** That leader, and its epoch. A new leader commits all that it has from older epochs. */
  readonly by: number;
  readonly inEpoch: number;
}

/** The transaction of an event. Beside the fields of a log, it has those that a trace shows. */
export interface EventTransaction extends TransactionView, Omit<LogRecord, 'type'> {}

const FIELDS = ['zxid', 'epoch', 'counter', 'type', 'path', 'data'];
const LOGGED = Object.create(refusingOthers([...FIELDS, 'synced'])) as object;
const COMMITTED = Object.create(refusingOthers([...FIELDS, 'by', 'inEpoch'])) as object;
const OF_EVENT = Object.create(refusingOthers(FIELDS)) as object;

const records = new WeakMap<object, LogRecord>();

/** @returns Undefined for anything but a transaction of a view. */
export const recordBehind = (value: unknown): LogRecord | undefined => records.get(value as object);

function viewOf(record: LogRecord, more: object): TransactionView {
  const { zxid, txn } = record;
  const body = txn.type === 'service' ? txn.body : txn;
  const data = 'value' in body ? body.value : 'data' in body && body.data !== null ? textOf(body.data) : null;
  const path = 'path' in body ? body.path : null;
  const type = body.type.replace(/2$|Container$|TTL$|Data$/, '') as TransactionView['type'];
  const view = Object.assign(more, {
    zxid,
    epoch: epochOf(zxid),
    counter: counterOf(zxid),
    type,
    path,
    data,
  });
  records.set(view, record);
  return Object.freeze(view);
}

/** A claim may read each log after each event. */
const [unsyncedViews, syncedViews] = [new WeakMap<LogRecord, object>(), new WeakMap<LogRecord, object>()];

export function loggedView(record: LogRecord, synced: boolean): LoggedTransaction {
  const views = synced ? syncedViews : unsyncedViews;
  const view = views.get(record) ?? viewOf(record, { __proto__: LOGGED, synced });
  views.set(record, view);
  return view as LoggedTransaction;
}

/** @param txn - That of the record, with its guard. */
export const eventTransactionOf = (record: LogRecord, txn: unknown): EventTransaction =>
  viewOf(record, { __proto__: OF_EVENT, ...record, txn }) as EventTransaction;

const pathsIn = (body: TransactionBody | LogRecord['txn']): readonly string[] =>
  body.type === 'multi' ? body.bodies.flatMap(pathsIn) : 'path' in body ? [body.path] : [];

export const pathsWrittenBy = ({ txn }: LogRecord): readonly string[] =>
  pathsIn(txn.type === 'service' ? txn.body : txn);

export interface Commit {
  readonly record: LogRecord;
  readonly by: number;
  readonly inEpoch: number;
  view?: CommittedTransaction;
}

export const committedView = (commit: Commit): CommittedTransaction =>
  (commit.view ??= viewOf(commit.record, {
    __proto__: COMMITTED,
    by: commit.by,
    inEpoch: commit.inEpoch,
  }) as CommittedTransaction);

export const isRecord = (found: LogRecord | undefined, wanted: LogRecord): boolean =>
  found !== undefined && isSameRecord(found, wanted);

const RANGES_MAX = 6;

/** @returns `[1.1–1.5, 2.1, 2.2 (synced: false)]`. */
export function rangesText(all: readonly (TransactionView & { readonly synced?: boolean })[]): string {
  const unsynced = (at: number): boolean => Object.hasOwn(all[at] ?? {}, 'synced') && !all[at]?.synced;
  const begins = [...all.keys()].filter(
    (at) => all[at]?.zxid !== (all[at - 1]?.zxid ?? 0) + 1 || at === 0 || unsynced(at) !== unsynced(at - 1),
  );
  const ranges = begins.map((first, index) => {
    const ends = new Set([first, (begins[index + 1] ?? all.length) - 1]);
    const range = [...ends].map((at) => zxidAsPair(all[at]?.zxid ?? 0)).join('–');
    return unsynced(first) ? `${range} (synced: false)` : range;
  });
  return `[${[...(ranges.length > RANGES_MAX ? ['…'] : []), ...ranges.slice(-RANGES_MAX)].join(', ')}]`;
}
