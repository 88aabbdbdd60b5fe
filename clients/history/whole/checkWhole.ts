/**
 * The guarantees as one rule: some order of all writes explains each reply. Each write lies between its request and its reply. Each read
 * shows the tree at one moment of that order, which is not before a moment that its session has seen, and not too long ago.
 */
import { type Guarantee, guarantees, notChecked, type Objection, type Reason } from '../guarantees.ts';
import type { History, Operation } from '../operation.ts';
import { type Decision, decide } from './decide.ts';
import { counts, smallestPart } from './smallestPart.ts';
import { mayChange, type Request, requestsOf } from './requests.ts';
import type { Demand } from './steps.ts';
import type { Question } from './treeSearch.ts';

interface WholeOptions {
  /** What operations show of other keys. */
  readonly facts: readonly Operation[];
  readonly absentAtFirst: ReadonlySet<string>;
  readonly statesMax: number;
  /** Whether an order is known to exist if reads may be of any age. */
  readonly isOrdered: boolean;
  /** Whether `linearizable reads` is checked, too. */
  readonly checksNewest: boolean;
}

const ANY_AGE: Demand = { horizonOf: () => -Infinity, usesZxidsOfReads: true };

export function checkWhole(history: History, options: WholeOptions): readonly Objection[] {
  const { hasTimes, staleMs, mayHaveBegun: isTree } = history;
  const { absentAtFirst, statesMax } = options;
  const requests = requestsOf(history.operations, options.facts);
  const setting = {
    isTree,
    absentAtFirst,
    keys: null,
    incomplete: new Set<string>(),
    mayOldZnodesVanish: false,
  };
  const question = { requests, setting, demand: ANY_AGE };
  const timely = ({ head }: Request): number => (hasTimes ? head.from - staleMs : -Infinity);
  if (options.isOrdered && requests.every((request) => timely(request) <= (requests[0]?.head.to ?? 0)))
    return [];
  const fresh = decide({ ...question, demand: { ...ANY_AGE, horizonOf: timely } }, statesMax);
  // Unless it has given up, a search that finds no timely order leaves open whether there is any order.
  const ordered =
    fresh.verdict === 'broken' && hasTimes && !options.isOrdered ? decide(question, statesMax) : fresh;
  if (!options.isOrdered && ordered.verdict === 'unknown') return tooManyOrders(guarantees);
  if (!options.isOrdered && ordered.verdict === 'broken')
    return withoutOrder(question, ordered.part, statesMax);
  const checkAge = (guarantee: Guarantee, reason: Reason, horizonOf: Demand['horizonOf']) =>
    ageObjections({ ...question, demand: { ...ANY_AGE, horizonOf } }, guarantee, reason, statesMax);
  const hasSyncs = requests.some(({ isWrite, syncedAt }) => !isWrite && syncedAt > -Infinity);
  return [
    ...(fresh.verdict === 'unknown' ? tooManyOrders(['timeliness']) : []),
    ...(fresh.verdict === 'broken' ? checkAge('timeliness', 'staleBeyondBound', timely) : []),
    ...(hasSyncs ? checkAge('reads after sync', 'staleAfterSync', ({ syncedAt }) => syncedAt) : []),
    ...(options.checksNewest ? checkAge('linearizable reads', 'noOrder', ({ head }) => head.from) : []),
    ...unexplainedEnd(history, ordered),
  ];
}

const tooManyOrders = (open: readonly Guarantee[]): readonly Objection[] =>
  open.map((guarantee) => notChecked(guarantee, 'unknown', 'tooManyOrders'));

/** An old zxid alone makes no read stale: the znode that it shows may not have changed since. */
function ageObjections(
  question: Question,
  guarantee: Guarantee,
  reason: Reason,
  statesMax: number,
): readonly Objection[] {
  let decision = decide(question, statesMax);
  if (
    decision.verdict !== 'holds' &&
    question.requests.some(({ isWrite, head }) => !isWrite && head.zxid > 0)
  )
    decision = decide({ ...question, demand: { ...question.demand, usesZxidsOfReads: false } }, statesMax);
  if (decision.verdict !== 'broken') return decision.verdict === 'holds' ? [] : tooManyOrders([guarantee]);
  return [
    { guarantee, verdict: 'broken', reason, gap: null, witness: witnessOf(smallestPart(decision.part)) },
  ];
}

/** @param broken - A part of the history without an order. */
function withoutOrder(question: Question, broken: Question, statesMax: number): readonly Objection[] {
  const part = smallestPart(broken);
  const lenient = (strict: Question): Question => ({
    ...strict,
    setting: { ...strict.setting, mayOldZnodesVanish: true },
  });
  if (decide(lenient(part), statesMax).verdict !== 'holds') return [violationIn(part, statesMax)];
  const decision = decide(lenient(question), statesMax);
  if (decision.verdict === 'broken') return [violationIn(smallestPart(decision.part), statesMax)];
  const gone = notChecked('reliability', 'unknown', 'oldZnodeGone', witnessOf(part));
  // Ages were not checked in the order that lets the znode vanish.
  const ages = ['timeliness', 'reads after sync', 'linearizable reads'] as const;
  const others =
    decision.verdict === 'holds'
      ? ages.map((guarantee) => notChecked(guarantee, 'unknown', 'oldZnodeGone'))
      : tooManyOrders(guarantees);
  return [gone, ...others];
}

function violationIn(part: Question, statesMax: number): Objection {
  const found = { verdict: 'broken', gap: null, witness: witnessOf(part) } as const;
  const { requests } = part;
  if (
    requests.some(isMulti) &&
    decide({ ...part, requests: requests.flatMap(apart) }, statesMax).verdict === 'holds'
  )
    return { ...found, guarantee: 'atomicity', reason: 'partOfMulti' };
  if (requests.every(({ isWrite }) => isWrite))
    return { ...found, guarantee: 'linearizable writes', reason: 'noOrder' };
  const hasList = requests.some(({ head }) => head.children !== undefined && counts(head, part));
  return { ...found, guarantee: 'sequential consistency', reason: hasList ? 'noMoment' : 'noOrder' };
}

const isMulti = (request: Request): boolean => request.head.multi > 0 && mayChange(request);

/** @returns The parts of a multi as writes of their own, each of which any order may place by itself. */
function apart(request: Request): readonly Request[] {
  if (!isMulti(request) || request.operations.some(({ isGuess }) => isGuess)) return [request];
  return request.operations.map((operation, index) => {
    const { session, line, isEphemeral } = operation;
    const head = {
      ...operation,
      zxid: 0,
      session: isEphemeral === true ? session : `${session}\n${line}.${index}`,
    };
    return { ...request, head, operations: [head] };
  });
}

/** A request that is about other keys still shows what its session must have seen. */
const witnessOf = (part: Question): readonly Operation[] =>
  part.requests.flatMap(({ head, operations }) => {
    const own = operations.filter((operation) => operation.isGuess !== true && counts(operation, part));
    return own.length > 0 ? own : [head];
  });

/** If the session was alive, the znode was lost, and a lock may have had two holders. */
function unexplainedEnd({ operations, sessionEnds }: History, decision: Decision): readonly Objection[] {
  const vanished = decision.verdict === 'holds' ? decision.vanished : [];
  const first = vanished.find(({ session }) => sessionEnds?.has(session) !== true);
  if (first === undefined) return [];
  const creation = operations.findLast(
    ({ key, session, effect }) => effect === 'create' && key === first.key && session === first.session,
  );
  return [notChecked('reliability', 'none', 'unexplainedEnd', creation === undefined ? [] : [creation])];
}
