/**
 * The `write` of stories: one transaction that sets a znode, or creates it with its missing parents. ZooKeeper has no such request. It is
 * checked and applied as the `setData` or the `create`s that it stands for.
 */
import { type Application, applyTransaction } from '../tree/applyTransaction.ts';
import { type DataTree, OPEN_ACL, parentOf, pathsDownTo, znodeAt } from '../tree/dataTree.ts';
import type { Transaction, TransactionBody } from '../tree/transaction.ts';
import type { Bytes } from '../tree/znode.ts';

/** Of a `write` that is on disk before the run, which no leader has checked. Afterwards the znode has the data. */
export function applyCreateOrSet(
  tree: DataTree,
  transaction: Omit<Transaction, 'body'>,
  path: string,
  data: Bytes,
): Application {
  // In a fuzzy snapshot, the parent may have counted this creation already.
  const isCounted = (znodeAt(tree, parentOf(path))?.pzxid ?? -1) >= transaction.zxid;
  const applied = applyTransaction(tree, { ...transaction, body: creation(path, data, isCounted ? 0 : -1) });
  if (applied.result.error === 'OK') return applied;
  const bodies: TransactionBody[] = [
    ...pathsDownTo(path).map((missing) => creation(missing, null, 0)),
    { type: 'setData', path, data, version: 0 },
  ];
  return applyTransaction(applied.tree, { ...transaction, body: { type: 'multi', bodies } });
}

const creation = (path: string, data: Bytes | null, parentCreations: number): TransactionBody => ({
  type: 'create',
  path,
  data,
  acl: OPEN_ACL,
  parentCreations,
  isEphemeral: false,
});
