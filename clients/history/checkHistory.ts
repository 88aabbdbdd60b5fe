/**
 * Checks a history of clients against what ZooKeeper promises them. Each key is checked by itself: operations are linearizable if those on each
 * key are.
 *
 * Source: M. Herlihy and J. Wing, "Linearizability: A Correctness Condition for Concurrent Objects" (1990), theorem 1.
 */
import { type Finding, type Guarantee, guarantees, type Reason } from './guarantees.ts';
import { missedEphemerals } from './missedEphemerals.ts';
import { byRequest, changes, type History, INITIAL, type Operation } from './operation.ts';
import { type Demand, search, type SearchAnswer } from './search.ts';
import { treeFactsOf, withDescendants } from './treeRules.ts';
import { isVanishing, type SignsOfLife, signsOfLife, withVanishing } from './vanishing.ts';
import { type Contradiction, checkViews } from './views.ts';
import { smallestWitness } from './witness.ts';
import { holdsInZxidOrder } from './zxidOrder.ts';
import { PARENT } from './writeSteps.ts';
import { groupBy } from '../../sim/data/groupBy.ts';

export interface HistoryReport {
  /** Whether nothing contradicts what is expected. */
  readonly isOk: boolean;
  /** False if a verdict is `unknown`, or no operation about a key has a reply. */
  readonly isDecided: boolean;
  readonly operations: number;
  readonly sessions: number;
  readonly keys: number;
  readonly findings: readonly Finding[];
}

export interface HistoryOptions {
  /** Whether reads must not be old. By default, what the format of the history expects. */
  readonly readsAreLinearizable?: boolean;
  /** The search of one key gives up after this many states; a million by default. */
  readonly statesMax?: number;
}

export function checkHistory(history: History, options: HistoryOptions = {}): HistoryReport {
  const { operations } = history;
  const { readsAreLinearizable = history.readsAreLinearizable } = options;
  const byKey = keyed(operations);
  const absentAtFirst = withDescendants(
    new Set([...byKey].filter(([, own]) => !history.mayHaveBegun || startsAbsent(own)).map(([key]) => key)),
    byKey,
  );
  const tree = history.mayHaveBegun
    ? treeFactsOf(operations, byKey, absentAtFirst)
    : { facts: [], contradictions: [] };
  const withFacts = (facts: readonly Operation[]): readonly Operation[] =>
    facts.length === 0 ? operations : [...operations, ...facts].sort(byRequest);
  // What a list of children shows is a read of each child.
  const seen = withFacts(tree.facts.filter(({ outcome }) => outcome === 'ok'));
  const signs = signsOfLife(operations);
  const ofViews = checkViews(
    { ...history, operations: seen },
    seen === operations ? byKey : keyed(seen),
    absentAtFirst,
  );
  const contradictions = [
    ...ofViews,
    ...tree.contradictions,
    ...(ofViews.every(({ guarantee }) => guarantee === 'reads after sync')
      ? missedEphemerals(seen, signs)
      : []),
  ];
  const contradicted = new Set(contradictions.flatMap(({ witness }) => witness.map(({ key }) => key)));
  const orders = new Map<Guarantee, Order>();
  for (const [key, own] of tree.facts.length === 0 ? byKey : keyed(withFacts(tree.facts)))
    searchKey(own, {
      signs,
      statesMax: options.statesMax,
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
    isDecided:
      [...byKey.values()].some((own) => own.some(isAnswered)) &&
      findings.every(({ verdict }) => verdict !== 'unknown'),
    operations: new Set(operations.filter(({ verb }) => verb !== INITIAL).map(({ line }) => line)).size,
    sessions: new Set(
      operations.filter(({ verb }) => verb !== PARENT && verb !== INITIAL).map(({ session }) => session),
    ).size,
    keys: byKey.size,
    findings,
  };
}

const isAnswered = ({ outcome, verb }: Operation): boolean =>
  outcome !== 'lost' && verb !== INITIAL && verb !== PARENT;

const keyed = (operations: readonly Operation[]): ReadonlyMap<string, readonly Operation[]> =>
  groupBy(
    operations.filter(({ key, effect }) => key !== '' && effect !== 'none'),
    ({ key }) => key,
  );

/** What the searches have found; the witness of the first key that no order explains. */
interface Order {
  readonly verdict: SearchAnswer;
  readonly reason: Reason | null;
  readonly witness: readonly Operation[];
}

interface KeySearch {
  readonly signs: SignsOfLife;
  readonly statesMax: number | undefined;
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
  const known = withVanishing(
    all.filter((operation) => operation.to !== Infinity || changes(operation)),
    key.signs,
  );
  const find = (operations: readonly Operation[], demand: Demand): SearchAnswer =>
    search(operations, demand, key.isKnownAtFirst, key.statesMax);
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
  verdict: SearchAnswer,
  operations: readonly Operation[],
  demand: Demand,
  { isKnownAtFirst, orders, signs }: KeySearch,
): void {
  const before = orders.get(guarantee)?.verdict;
  if (before === 'broken' || before === verdict) return;
  if (verdict !== 'broken') return void orders.set(guarantee, { verdict, reason: null, witness: [] });
  const witness = smallestWitness(operations, demand, isKnownAtFirst).filter((one) => !isVanishing(one));
  const lives = witness.flatMap(({ isEphemeral, session }) =>
    isEphemeral === true ? (signs.get(session) ?? []) : [],
  );
  const isOfOwner =
    lives.length > 0 &&
    search(
      withVanishing(
        operations.filter((one) => !isVanishing(one)),
        new Map(),
      ),
      demand,
      isKnownAtFirst,
    ) === 'holds';
  orders.set(guarantee, {
    verdict,
    reason: isOfOwner ? 'liveOwner' : 'noOrder',
    witness: isOfOwner
      ? [...witness, ...lives.filter(({ line }) => witness.every((one) => one.line !== line))].sort(byRequest)
      : witness,
  });
}

/** As they are in the file. */
const originsOf = (witness: readonly Operation[]): readonly Operation[] => [
  ...new Set(witness.map((one) => one.origin ?? one)),
];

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
  if (contradiction !== undefined)
    return { ...contradiction, witness: originsOf(contradiction.witness), verdict: 'broken', isExpected };
  const order = orders.get(guarantee);
  if (order !== undefined) return { guarantee, ...order, isExpected, witness: originsOf(order.witness) };
  const isChecked =
    guarantee === 'reads after sync'
      ? operations.some(({ verb }) => verb === 'sync')
      : operations.some(isAnswered) && (guarantee !== 'timeliness' || hasTimes);
  return { guarantee, verdict: isChecked ? 'holds' : 'none', isExpected, reason: null, witness: [] };
}
