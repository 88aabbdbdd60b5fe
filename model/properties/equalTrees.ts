import { HELD, property, SharedLog } from '../../sim/index.ts';
import type { SessionObservation } from '../server/sessions/observation.ts';
import type { ZabProcess } from '../server/server.ts';
import type { Zxid } from '../zxid.ts';

/** What the first server to apply a transaction came to, with the row that says so. */
interface FirstTree {
  readonly zxid: Zxid;
  readonly hash: string;
  readonly row: number;
}

interface Ghost {
  /** In the order of their zxids. */
  trees: SharedLog<FirstTree>;
}

type Changed = Extract<SessionObservation, { readonly kind: 'treeChanged' }>;

/** Source: ZooKeeper compares digests of its data trees in the same way (ZOOKEEPER-3114). */
export const equalTrees = property<Ghost, ZabProcess>({
  name: 'equal trees',
  mood: 'always',
  watches: ['treeChanged'],
  countsCases: true,
  init: () => ({ trees: SharedLog.empty() }),
  copy: ({ trees }) => ({ trees }),
  observe(ghost, { data, process, row }) {
    const { zxid, hash } = data as Changed;
    const { trees } = ghost;
    const place = placeOf(zxid, trees);
    const first = trees.at(place);
    if (first?.zxid === zxid)
      return first.hash === hash ? HELD : { rows: [first.row, row], values: { server: process, zxid } };
    const tree = { zxid, hash, row };
    ghost.trees =
      first === undefined ? trees.append(tree) : SharedLog.from(trees.toJSON().toSpliced(place, 0, tree));
    return null;
  },
});

/** @returns How many trees have a lower zxid. */
function placeOf(zxid: Zxid, trees: Ghost['trees']): number {
  let low = 0;
  for (let high = trees.length; low < high; ) {
    const middle = (low + high) >> 1;
    if ((trees.at(middle) as FirstTree).zxid < zxid) low = middle + 1;
    else high = middle;
  }
  return low;
}
