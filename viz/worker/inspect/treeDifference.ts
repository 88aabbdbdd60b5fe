/** Which transactions one tree has and another lacks, and which nodes they changed. */
import type { LogRecord, ServiceChange, Tree } from '../../../model/index.ts';
import type { TransactionRange } from '../../trace/inspection.ts';

export interface TreeDifference {
  readonly lacks: TransactionRange | null;
  readonly hasAlone: TransactionRange | null;
  /** Keys of the nodes that these transactions changed. */
  readonly changed: ReadonlySet<string>;
  /** Whether these are all of them. */
  readonly isComplete: boolean;
}

const noDifference: TreeDifference = { lacks: null, hasAlone: null, changed: new Set(), isComplete: true };

/** Nodes of more transactions are not looked for: such a server is far behind, and nearly everything differs. */
const RECORDS_MAX = 2_000;

export function treeDifferenceOf({ history }: Tree, newest: Tree): TreeDifference {
  if (history === newest.history) return noDifference;
  const common = commonLengths(history, newest.history);
  const [lacked, alone] = [restOf(newest.history, common.newest), restOf(history, common.own)];
  if (lacked === null && alone === null) return noDifference;
  const records = [...(lacked?.records ?? []), ...(alone?.records ?? [])];
  const changed = new Set(records.flatMap(({ txn }) => changedBy(txn)));
  const [lacks, hasAlone] = [lacked?.range ?? null, alone?.range ?? null];
  const isComplete = records.length === (lacks?.count ?? 0) + (hasAlone?.count ?? 0);
  return { lacks, hasAlone, changed, isComplete };
}

type History = Tree['history'];

/** Compares two histories from their ends: before a transaction that both have, they are equal. */
function commonLengths(own: History, newest: History): { readonly own: number; readonly newest: number } {
  // Most servers are only late.
  if (isSame(own.last(), newest.at(own.length - 1))) return { own: own.length, newest: own.length };
  const lengths = { own: own.length, newest: newest.length };
  for (;;) {
    const [a, b] = [own.at(lengths.own - 1), newest.at(lengths.newest - 1)];
    if (a === undefined || b === undefined) return { own: 0, newest: 0 };
    if (isSame(a, b)) return lengths;
    if (a.zxid <= b.zxid) lengths.newest--;
    if (a.zxid >= b.zxid) lengths.own--;
  }
}

const isSame = (a: LogRecord | undefined, b: LogRecord | undefined): boolean =>
  a === b || (a !== undefined && a.zxid === b?.zxid && a.hash === b.hash && a.hash2 === b.hash2);

function restOf(
  history: History,
  from: number,
): { readonly records: readonly LogRecord[]; readonly range: TransactionRange } | null {
  const [first, last] = [history.at(from), history.last()];
  if (first === undefined || last === undefined) return null;
  const count = history.length - from;
  const records = history.toArray(Math.max(from, history.length - RECORDS_MAX));
  return { records, range: { count, first: first.zxid, last: last.zxid } };
}

function changedBy(txn: LogRecord['txn']): readonly string[] {
  if (txn.type === 'set') return txn.body === undefined ? [txn.path] : pathsOf(txn.body);
  return txn.type === 'service' ? pathsOf(txn.body) : [];
}

function pathsOf(body: ServiceChange): readonly string[] {
  switch (body.type) {
    case 'createSession':
    case 'error':
    case 'check':
      return [];
    case 'closeSession':
      return body.paths;
    case 'multi':
      return body.bodies.flatMap(pathsOf);
    default:
      return [body.path];
  }
}
