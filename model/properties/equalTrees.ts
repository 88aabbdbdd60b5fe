import { property, SharedMap } from '../../sim/index.ts';
import type { SessionObservation } from '../sessions/observation.ts';
import type { ZabProcess } from '../server.ts';
import { zxidAsPair } from '../zxid.ts';

interface Ghost {
  /** What the first server to apply each transaction came to, with the row that says so; by zxid. */
  trees: SharedMap<{ readonly hash: string; readonly row: number }>;
}

type Changed = Extract<SessionObservation, { readonly kind: 'treeChanged' }>;

/** Source: ZooKeeper compares digests of its data trees in the same way (ZOOKEEPER-3114). */
export const equalTrees = property<Ghost, ZabProcess>({
  name: 'equal trees',
  mood: 'always',
  watches: ['treeChanged'],
  init: () => ({ trees: SharedMap.empty() }),
  copy: ({ trees }) => ({ trees }),
  observe(ghost, { data, process, row }) {
    const { zxid, hash } = data as Changed;
    const key = zxidAsPair(zxid);
    const first = ghost.trees.get(key);
    if (first === undefined) ghost.trees = ghost.trees.set(key, { hash, row });
    if (first === undefined || first.hash === hash) return null;
    return { rows: [first.row, row], values: { server: process, zxid } };
  },
});
