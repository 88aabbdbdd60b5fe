/** Searches the operations of one key for an order, and names the guarantee that is broken if there is none. */
import { type Guarantee, notChecked, type Objection } from './guarantees.ts';
import { byRequest, changes, type Operation } from './operation.ts';
import { type Demand, search, type SearchAnswer } from './search.ts';
import { isVanishing, type SignsOfLife, withVanishing } from './vanishing.ts';
import { smallestWitness } from './witness.ts';
import { holdsInZxidOrder } from './zxidOrder.ts';

interface KeySearch {
  readonly signs: SignsOfLife;
  readonly statesMax: number;
  readonly isKnownAtFirst: boolean;
  readonly readsAreLinearizable: boolean;
  readonly isContradicted: boolean;
  /** What the searches have found; the witness of the first key that no order explains. */
  readonly orders: Map<Guarantee, Objection>;
}

/**
 * From the strongest demand to the weakest: an order that meets one meets those after it. What breaks the weakest breaks the others, too, and is
 * reported once.
 */
export function searchKey(all: readonly Operation[], key: KeySearch): void {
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
  if (verdict !== 'broken')
    return void orders.set(guarantee, notChecked(guarantee, 'unknown', 'tooManyOrders'));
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
    guarantee,
    gap: null,
    verdict,
    reason: isOfOwner ? 'liveOwner' : 'noOrder',
    witness: isOfOwner
      ? [...witness, ...lives.filter(({ line }) => witness.every((one) => one.line !== line))].sort(byRequest)
      : witness,
  });
}
