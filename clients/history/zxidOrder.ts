/** Where replies have zxids, they name an order. To verify that one is much faster than to search for any. */
import { changes, type Operation } from './operation.ts';
import { IMPOSSIBLE, ZnodeStates } from './znodeStates.ts';

/**
 * @param operations - On one key, in the order of their requests.
 * @returns Whether that order meets the demand `ordered`, without the writes that have no reply. If not, another one still may.
 */
export function holdsInZxidOrder(operations: readonly Operation[], isKnownAtFirst: boolean): boolean {
  const byZxid = new Map<number, { readonly writes: number[]; readonly reads: number[] }>();
  for (let index = 0; index < operations.length; index++) {
    const operation = operations[index] as Operation;
    if (operation.to === Infinity) continue;
    if (operation.zxid === 0) return false;
    let own = byZxid.get(operation.zxid);
    if (own === undefined) {
      own = { writes: [], reads: [] };
      byZxid.set(operation.zxid, own);
    }
    (changes(operation) || operation.multi > 0 ? own.writes : own.reads).push(index);
  }
  const znode = new ZnodeStates(operations, isKnownAtFirst);
  const lastOf = new Map<string, number>();
  let state = znode.first;
  let lastBegun = -Infinity;
  const fits = (index: number): boolean => {
    const operation = operations[index] as Operation;
    const { session, from, to, outcome } = operation;
    if (to < lastBegun || index < (lastOf.get(session) ?? 0)) return false;
    lastOf.set(session, index);
    if (changes(operation) || outcome === 'failed') lastBegun = Math.max(lastBegun, from);
    state = znode.step(state, index);
    return state !== IMPOSSIBLE;
  };
  return [...byZxid]
    .sort((a, b) => a[0] - b[0])
    .every(([, { writes, reads }]) => writes.every(fits) && reads.every(fits));
}
