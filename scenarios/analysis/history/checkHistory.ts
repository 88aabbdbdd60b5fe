/**
 * Checks a history of clients against what ZooKeeper promises them. Each key is checked by itself: operations are linearizable if those on each
 * key are.
 *
 * Source: M. Herlihy and J. Wing, "Linearizability: A Correctness Condition for Concurrent Objects" (1990), theorem 1.
 */
import { type Finding, type Guarantee, guarantees } from './guarantees.ts';
import { changes, type History, type Operation } from './operation.ts';
import { type Demand, search, type Verdict } from './search.ts';
import { type Contradiction, checkViews, groupBy } from './views.ts';
import { smallestWitness } from './witness.ts';
import { holdsInZxidOrder } from './zxidOrder.ts';
import { PARENT } from './writeSteps.ts';

export interface HistoryReport {
  /** Whether nothing contradicts what is expected. */
  readonly isOk: boolean;
  readonly operations: number;
  readonly sessions: number;
  readonly keys: number;
  readonly findings: readonly Finding[];
}

export interface HistoryOptions {
  /** Whether reads must not be old. By default, what the format of the history expects. */
  readonly readsAreLinearizable?: boolean;
}

export function checkHistory(history: History, options: HistoryOptions = {}): HistoryReport {
  const { operations } = history;
  const { readsAreLinearizable = history.readsAreLinearizable } = options;
  const byKey = groupBy(
    operations.filter(({ key, effect }) => key !== '' && effect !== 'none'),
    ({ key }) => key,
  );
  const absentAtFirst = new Set(
    [...byKey].filter(([, own]) => !history.mayHaveBegun || startsAbsent(own)).map(([key]) => key),
  );
  const contradictions = checkViews(history, byKey, absentAtFirst);
  const contradicted = new Set(contradictions.flatMap(({ witness }) => witness.map(({ key }) => key)));
  const orders = new Map<Guarantee, Order>();
  for (const [key, own] of byKey)
    searchKey(own, {
      isKnownAtFirst: absentAtFirst.has(key),
      readsAreLinearizable,
      // What a simpler check has found is not searched for again.
      isContradicted: contradicted.has(key),
      orders,
    });
  const findings = guarantees
    .filter((guarantee) => readsAreLinearizable || guarantee !== 'linearizable reads')
    .map((guarantee) => findingOf(guarantee, history, contradictions, orders));
  return {
    isOk: findings.every(({ verdict, isExpected }) => verdict !== 'broken' || !isExpected),
    operations: new Set(operations.map(({ line }) => line)).size,
    sessions: new Set(operations.filter(({ verb }) => verb !== PARENT).map(({ session }) => session)).size,
    keys: byKey.size,
    findings,
  };
}

/** What the searches have found; the witness of the first key that no order explains. */
interface Order {
  readonly verdict: Verdict;
  readonly witness: readonly Operation[];
}

interface KeySearch {
  readonly isKnownAtFirst: boolean;
  readonly readsAreLinearizable: boolean;
  readonly isContradicted: boolean;
  readonly orders: Map<Guarantee, Order>;
}

/**
 * From the strongest demand to the weakest: an order that meets one meets those after it. What breaks the weakest breaks the others, too, and is
 * reported once.
 */
function searchKey(all: readonly Operation[], key: KeySearch): void {
  if (!key.readsAreLinearizable && holdsInZxidOrder(all, key.isKnownAtFirst)) return;
  const known = withVanishing(all.filter((operation) => operation.to !== Infinity || changes(operation)));
  const find = (operations: readonly Operation[], demand: Demand): Verdict =>
    search(operations, demand, key.isKnownAtFirst);
  // One witness is reported for each guarantee, and the keys without an order are the slow ones.
  const isOpen = (guarantee: Guarantee): boolean => key.orders.get(guarantee)?.verdict !== 'broken';
  if (key.readsAreLinearizable && isOpen('linearizable reads')) {
    const verdict = find(known, 'linearizable');
    if (verdict === 'holds') return;
    note('linearizable reads', verdict, known, 'linearizable', key);
  }
  const ordered = key.isContradicted || !isOpen('sequential consistency') ? null : find(known, 'ordered');
  if (ordered === 'holds') return;
  const writes = known.filter((operation) => changes(operation) || operation.outcome === 'failed');
  const ofWrites = find(writes, 'linearizable');
  if (ofWrites !== 'holds') note('linearizable writes', ofWrites, writes, 'linearizable', key);
  else if (ordered !== null) note('sequential consistency', ordered, known, 'ordered', key);
}

function note(
  guarantee: Guarantee,
  verdict: Verdict,
  operations: readonly Operation[],
  demand: Demand,
  { isKnownAtFirst, orders }: KeySearch,
): void {
  const before = orders.get(guarantee)?.verdict;
  if (before === 'broken' || before === verdict) return;
  const witness = verdict === 'broken' ? smallestWitness(operations, demand, isKnownAtFirst) : [];
  orders.set(guarantee, { verdict, witness });
}

/** A znode that can vanish without a request may be deleted at any time after its creation. */
function withVanishing(operations: readonly Operation[]): readonly Operation[] {
  if (!operations.some(({ vanishes }) => vanishes)) return operations;
  return operations.flatMap((operation): readonly Operation[] =>
    operation.vanishes && changes(operation)
      ? [
          operation,
          {
            ...operation,
            effect: 'delete',
            value: null,
            ifVersion: -1,
            version: -1,
            to: Infinity,
            outcome: 'lost',
            zxid: 0,
          },
        ]
      : [operation],
  );
}

/** Whether the key certainly has no znode at first: one was created before any could have been deleted. */
function startsAbsent(operations: readonly Operation[]): boolean {
  const creation = operations.find(({ effect, outcome }) => effect === 'create' && outcome === 'ok');
  return (
    creation !== undefined &&
    operations.every(
      (other) =>
        other === creation || other.from > creation.to || !(other.effect === 'delete' || other.vanishes),
    )
  );
}

function findingOf(
  guarantee: Guarantee,
  { operations, hasTimes }: History,
  contradictions: readonly Contradiction[],
  orders: ReadonlyMap<Guarantee, Order>,
): Finding {
  const isExpected = guarantee !== 'reads after sync';
  const contradiction = contradictions.find((candidate) => candidate.guarantee === guarantee);
  if (contradiction !== undefined) return { ...contradiction, verdict: 'broken', isExpected };
  const order = orders.get(guarantee);
  if (order !== undefined) {
    const reason = order.verdict === 'broken' ? 'noOrder' : null;
    return { guarantee, verdict: order.verdict, isExpected, reason, witness: order.witness };
  }
  const isChecked =
    guarantee === 'reads after sync'
      ? operations.some(({ verb }) => verb === 'sync')
      : guarantee !== 'timeliness' || hasTimes;
  return { guarantee, verdict: isChecked ? 'holds' : 'none', isExpected, reason: null, witness: [] };
}
