/**
 * Checks a history of clients against what ZooKeeper promises them. Each key is checked by itself: operations are linearizable if those on each
 * key are. Reads that may be old do not add up in this way, and neither do lists and multis, so one order of all keys must then be found, too.
 *
 * Source: M. Herlihy and J. Wing, "Linearizability: A Correctness Condition for Concurrent Objects" (1990), theorem 1.
 */
import { gapsIn } from './gaps.ts';
import {
  type Finding,
  type Guarantee,
  guarantees,
  notChecked,
  type Objection,
  promises,
} from './guarantees.ts';
import { missedEphemerals } from './missedEphemerals.ts';
import { byRequest, type History, INITIAL, type Operation } from './operation.ts';
import { PLACES_MAX, search } from './search.ts';
import { searchKey } from './searchKey.ts';
import { type TreeFacts, treeFactsOf, withDescendants } from './treeRules.ts';
import { type SignsOfLife, signsOfLife } from './vanishing.ts';
import { checkViews } from './views.ts';
import { checkWhole } from './whole/checkWhole.ts';
import { PARENT } from './writeSteps.ts';
import { groupBy } from '../../sim/data/groupBy.ts';

export interface HistoryReport {
  /** Whether nothing contradicts what is expected. */
  readonly isOk: boolean;
  /** False if the verdict on an expected guarantee is `unknown`, or no operation about a key has a reply. */
  readonly isDecided: boolean;
  readonly operations: number;
  readonly sessions: number;
  readonly keys: number;
  readonly findings: readonly Finding[];
}

export interface HistoryOptions {
  /** Whether reads must not be old. By default, what the format of the history expects. */
  readonly readsAreLinearizable?: boolean;
  /** A search gives up after this many states; a million by default. */
  readonly statesMax?: number;
}

export function checkHistory(history: History, options: HistoryOptions = {}): HistoryReport {
  const { operations } = history;
  const { readsAreLinearizable = history.readsAreLinearizable, statesMax = PLACES_MAX } = options;
  const byKey = keyed(operations);
  const absentAtFirst = withDescendants(
    new Set([...byKey].filter(([, own]) => !history.mayHaveBegun || startsAbsent(own)).map(([key]) => key)),
    byKey,
  );
  const tree = history.mayHaveBegun
    ? treeFactsOf(operations, byKey, absentAtFirst)
    : { facts: [], contradictions: [] };
  const context = {
    byKey,
    absentAtFirst,
    tree,
    signs: signsOfLife(operations),
    readsAreLinearizable,
    statesMax,
  };
  const found = history.mayHaveBegun ? checkZnodes(history, context) : checkRegisters(history, context);
  const objections = [...found, ...(found.some(isViolation) ? afterViolation : gapsIn(history, byKey))];
  const findings = guarantees
    .filter((guarantee) => readsAreLinearizable || guarantee !== 'linearizable reads')
    .map((guarantee) => findingOf(guarantee, history, objections));
  return {
    isOk: findings.every(({ verdict, isExpected }) => verdict !== 'broken' || !isExpected),
    isDecided:
      [...byKey.values()].some((own) => own.some(isAnswered)) &&
      findings.every(({ verdict, isExpected }) => verdict !== 'unknown' || !isExpected),
    operations: new Set(operations.filter(({ verb }) => verb !== INITIAL).map(({ line }) => line)).size,
    sessions: new Set(
      operations.filter(({ verb }) => verb !== PARENT && verb !== INITIAL).map(({ session }) => session),
    ).size,
    keys: byKey.size,
    findings,
  };
}

const isBroken = ({ verdict }: Objection): boolean => verdict === 'broken';
const isViolation = (objection: Objection): boolean =>
  isBroken(objection) && promises.includes(objection.guarantee);

/** No order of all operations exists then, in which the other guarantees could be checked. */
const afterViolation = guarantees.map((guarantee) => notChecked(guarantee, 'none', 'otherViolation'));

interface Context {
  readonly byKey: ReadonlyMap<string, readonly Operation[]>;
  readonly absentAtFirst: ReadonlySet<string>;
  readonly tree: TreeFacts;
  readonly signs: SignsOfLife;
  readonly readsAreLinearizable: boolean;
  readonly statesMax: number;
}

const withFacts = (operations: readonly Operation[], facts: readonly Operation[]): readonly Operation[] =>
  facts.length === 0 ? operations : [...operations, ...facts].sort(byRequest);

/** The checks that need no search. */
function contradictionsIn(
  history: History,
  { byKey, absentAtFirst, tree, signs }: Context,
): readonly Objection[] {
  const { operations } = history;
  // What a list of children shows is a read of each child.
  const seen = withFacts(
    operations,
    tree.facts.filter(({ outcome }) => outcome === 'ok'),
  );
  const ofViews = checkViews(
    { ...history, operations: seen },
    seen === operations ? byKey : keyed(seen),
    absentAtFirst,
  );
  return [
    ...ofViews,
    ...tree.contradictions,
    ...(ofViews.every(({ guarantee }) => guarantee === 'reads after sync')
      ? missedEphemerals(seen, signs)
      : []),
  ].map((contradiction) => ({ ...contradiction, verdict: 'broken', gap: null }));
}

function searchKeys(
  { operations }: History,
  context: Context,
  contradictions: readonly Objection[],
): readonly Objection[] {
  const { byKey, absentAtFirst, tree, signs, readsAreLinearizable, statesMax } = context;
  const contradicted = new Set(contradictions.flatMap(({ witness }) => witness.map(({ key }) => key)));
  const orders = new Map<Guarantee, Objection>();
  for (const [key, own] of tree.facts.length === 0 ? byKey : keyed(withFacts(operations, tree.facts)))
    searchKey(own, {
      signs,
      statesMax,
      isKnownAtFirst: absentAtFirst.has(key),
      readsAreLinearizable,
      // What a simpler check has found is not searched for again.
      isContradicted: contradicted.has(key),
      orders,
    });
  return [...orders.values()];
}

/** Once a violation is known, the search of a key only looks for a simpler one, or for a second one. */
const STATES_AFTER_VIOLATION = 10_000;

/** Only the order of all keys can show that the guarantees hold. What a single key shows is easier to read, so it is reported first. */
function checkZnodes(history: History, context: Context): readonly Objection[] {
  const { absentAtFirst, tree, readsAreLinearizable, statesMax } = context;
  const simple = contradictionsIn(history, context);
  const whole = simple.some(isViolation)
    ? []
    : checkWhole(history, {
        facts: tree.facts,
        absentAtFirst,
        statesMax,
        isOrdered: false,
        checksNewest: readsAreLinearizable,
      });
  const found = [...simple, ...whole];
  const isOpen = (objection: Objection): boolean =>
    objection.verdict !== 'none' && objection.guarantee !== 'reads after sync';
  if (!found.some(isOpen)) return found;
  const states = found.some(isBroken) ? Math.min(statesMax, STATES_AFTER_VIOLATION) : statesMax;
  const ofKeys = searchKeys(history, { ...context, statesMax: states }, simple).filter(isBroken);
  return [...simple, ...ofKeys, ...(ofKeys.some(isViolation) ? [] : whole)];
}

/** Registers are linearizable if each one is, and that is more than ZooKeeper promises. */
function checkRegisters(history: History, context: Context): readonly Objection[] {
  const { byKey, absentAtFirst, readsAreLinearizable, statesMax } = context;
  const simple = contradictionsIn(history, context);
  const found = [...simple, ...searchKeys(history, context, simple)];
  if (found.some(isViolation)) return found;
  const isLinearizable = readsAreLinearizable
    ? found.length === 0
    : [...byKey.values()].every((own) => search(own, 'linearizable', true, statesMax) === 'holds');
  if (isLinearizable) return [];
  const ofReads = found.filter(({ guarantee }) => !promises.includes(guarantee));
  const isOrdered = byKey.size === 1 && ofReads.length === found.length;
  const whole = checkWhole(history, { facts: [], absentAtFirst, statesMax, isOrdered, checksNewest: false });
  return [...ofReads, ...whole];
}

const isAnswered = ({ outcome, verb }: Operation): boolean =>
  outcome !== 'lost' && verb !== INITIAL && verb !== PARENT;

const keyed = (operations: readonly Operation[]): ReadonlyMap<string, readonly Operation[]> =>
  groupBy(
    operations.filter(({ key, effect }) => key !== '' && effect !== 'none'),
    ({ key }) => key,
  );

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

function findingOf(guarantee: Guarantee, { operations }: History, objections: readonly Objection[]): Finding {
  const isExpected = guarantee !== 'reads after sync';
  const applies = operations.some(isExpected ? isAnswered : ({ verb }) => verb === 'sync');
  const own = objections.filter((objection) => objection.guarantee === guarantee);
  const [worst] = ['broken', 'unknown', 'none'].flatMap((verdict) =>
    own.filter((found) => found.verdict === verdict),
  );
  if (worst !== undefined && (applies || worst.verdict === 'broken'))
    return { ...worst, isExpected, witness: originsOf(worst.witness) };
  return { guarantee, verdict: applies ? 'holds' : 'none', isExpected, reason: null, gap: null, witness: [] };
}
