import { type Finding, HELD, SharedLog } from '../../sim/index.ts';
import type { SessionObservation } from '../server/sessions/observation.ts';
import type { Zxid } from '../zxid.ts';
import { type ByProcess, setFor } from './byProcess.ts';
import { countUpTo, forgetUpTo, isForgotten } from './chain.ts';
import { type Tree, znodesOf } from '../server/database/tree.ts';
import { hexOf } from '../znodes/tree/hashWords.ts';
import { treeOf } from './sequences.ts';
import { check, type PropertyRecord } from './record.ts';

/** What the first server to apply a transaction came to, with the row that says so. */
interface FirstTree {
  readonly zxid: Zxid;
  readonly hash: string;
  readonly row: number;
  readonly server: number;
}

interface Ghost {
  /** In the order of their zxids. */
  trees: SharedLog<FirstTree>;
  /** The highest zxid that each server has ever applied. */
  highest: ByProcess<Zxid>;
}

type Changed = Extract<SessionObservation, { readonly kind: 'treeChanged' }>;

/**
 * A server applies transactions before its own log has them. After a restart, its fuzzy snapshot may have their effects, while the leader
 * sends them again. So its tree counts only from the last of them on.
 *
 * Source: ZooKeeper compares digests of its data trees in the same way (ZOOKEEPER-3114; `DataTree.compareDigest`).
 */
export const equalTrees = {
  name: 'equal trees',
  mood: 'always',
  sentence: 'Two servers that have applied the same transactions hold the same znodes and sessions.',
  protects: 'replay',
  harm: 'disagree',
  damage: 'Servers {server} and {other} hold different trees after the same transactions, up to {zxid}',
  about: ['trees'],
  check: check<Ghost>({
    watches: ['treeChanged', 'learnerReady', 'leaderEstablished'],
    init: () => ({ trees: SharedLog.empty(), highest: [] }),
    copy: ({ trees, highest }) => ({ trees, highest: highest.slice() }),
    forget: ({ trees }, zxid) => forgetUpTo(trees, zxid, zxidOfTree),
    observe(ghost, { kind, data, process, row }, states) {
      if (kind !== 'treeChanged') return judgeLoaded(ghost, process, row, treeOf(process, states));
      const { zxid, hash } = data as Changed;
      const { trees, highest } = ghost;
      if (zxid < (highest[process] ?? 0)) return null;
      setFor(highest, process, zxid);
      const place = countUpTo(trees, zxid - 1, zxidOfTree);
      const first = trees.at(place);
      if (first?.zxid === zxid)
        return first.hash === hash
          ? HELD
          : { rows: [first.row, row], values: { server: process, other: first.server, zxid } };
      if (isForgotten(trees, zxid, zxidOfTree)) return null;
      const later = trees.toArray(place);
      ghost.trees = trees.truncate(place).append({ zxid, hash, row, server: process });
      for (const tree of later) ghost.trees = ghost.trees.append(tree);
      return null;
    },
  }),
} as const satisfies PropertyRecord;

/** A tree from a disk or from a leader is compared as its server begins to serve, and not only at the next transaction. */
function judgeLoaded(
  { trees, highest }: Ghost,
  server: number,
  row: number,
  tree: Tree | null,
): Finding | null {
  const last = tree?.history.last();
  if (tree === null || last?.txn.type !== 'service' || last.zxid < (highest[server] ?? 0)) return null;
  const { zxid } = last;
  const first = trees.at(countUpTo(trees, zxid - 1, zxidOfTree));
  if (first?.zxid !== zxid || first.hash === hexOf(znodesOf(tree).hash)) return null;
  return { rows: [first.row, row], values: { server, other: first.server, zxid } };
}

const zxidOfTree = ({ zxid }: FirstTree): Zxid => zxid;
