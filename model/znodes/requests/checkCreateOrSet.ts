/** Checks the `write` of stories (`createOrSet.ts`). */
import { OPEN_ACL, parentOf } from '../tree/dataTree.ts';
import type { Bytes } from '../tree/znode.ts';
import type { Check, CheckResult } from './check.ts';
import { checkPart } from './checkWrite.ts';
import { pendingZnode } from './outstanding.ts';

export function checkCreateOrSet(check: Check, path: string, data: Bytes): CheckResult {
  return pendingZnode(check.tree, check.outstanding, path) === null
    ? checkCreateWithParents(check, path, data)
    : checkPart(check, { type: 'setData', path, data, version: -1 });
}

/** Parents have no data. */
function checkCreateWithParents(check: Check, path: string, data: Bytes | null): CheckResult {
  const request = { type: 'create', path, data, acl: OPEN_ACL, flags: 0 } as const;
  const alone = checkPart(check, request);
  if (alone !== 'NONODE') return alone;
  const parents = checkCreateWithParents(check, parentOf(path), null);
  if (typeof parents === 'string') return parents;
  const child = checkPart({ ...check, outstanding: parents.outstanding }, request);
  if (typeof child === 'string') return child;
  const before = parents.body.type === 'multi' ? parents.body.bodies : [parents.body];
  return { body: { type: 'multi', bodies: [...before, child.body] }, outstanding: child.outstanding };
}
