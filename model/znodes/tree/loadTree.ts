/** Makes a data tree of what a snapshot holds. Source: `DataTree.deserialize`, `setupQuota`. */
import { SharedMap } from '../../../sim/index.ts';
import type { Zxid } from '../../zxid.ts';
import {
  blankTree,
  changedZnode,
  type DataTree,
  type DraftTree,
  nameOf,
  parentOf,
  putZnode,
  setSession,
  znodeAt,
} from './dataTree.ts';
import { quotaOwner } from './quotaPaths.ts';
import { recount } from './quotas.ts';
import type { SessionId, Znode } from './znode.ts';

/** Written while transactions continued, so each part may be as old as `lastZxid` or newer: all after that one are to be replayed. */
export interface Snapshot {
  readonly lastZxid: Zxid;
  readonly sessions: Iterable<readonly [SessionId, number]>;
  /** Each path after that of its parent. Children are those that follow. */
  readonly nodes: Iterable<readonly [string, Znode]>;
}

export function loadTree({ lastZxid, sessions, nodes }: Snapshot): DataTree {
  const draft: DraftTree = { ...blankTree(), lastZxid };
  for (const [path, node] of nodes) {
    putZnode(draft, path, { ...node, children: SharedMap.empty(), childrenMax: 0 });
    const parent = path === '/' ? undefined : znodeAt(draft, parentOf(path));
    if (parent === undefined) continue;
    putZnode(
      draft,
      parentOf(path),
      changedZnode(parent, { children: parent.children.set(nameOf(path), true) }),
    );
    const limited = quotaOwner(path, 'limits');
    if (limited !== null) draft.quotas = draft.quotas.set(limited, true);
  }
  for (const [session, timeoutMs] of sessions) setSession(draft, session, timeoutMs);
  for (const path of draft.quotas.keys()) recount(draft, path);
  return draft;
}
