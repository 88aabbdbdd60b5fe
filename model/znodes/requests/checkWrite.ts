/** The leader's checks of a write that is not a create, in their order. Source: `PrepRequestProcessor.pRequest2Txn`. */
import { parentOf } from '../tree/dataTree.ts';
import { isAllowed, permissions } from './accessControl.ts';
import { storedAcl } from './storedAcl.ts';
import { type Check, isExpected, nextVersion, noting, type CheckResult } from './check.ts';
import { checkCreate } from './checkCreate.ts';
import { pendingWith, pendingZnode } from './outstanding.ts';
import { pathMistake } from './path.ts';
import { exceedsQuota } from './quotaCheck.ts';
import type { CheckRequest, DeleteRequest, PartRequest, SetDataRequest, WriteRequest } from './request.ts';

export function checkPart(check: Check, request: PartRequest): CheckResult {
  switch (request.type) {
    case 'delete':
      return checkDelete(check, request);
    case 'setData':
      return checkSetData(check, request);
    case 'check':
      return checkVersion(check, request);
    default:
      return checkCreate(check, request);
  }
}

/** They are there from the start and stay. */
const lasting = ['/', '/zookeeper', '/zookeeper/quota', '/zookeeper/config'];

const canBeDeleted = (path: string): boolean =>
  path.includes('/') && !path.includes('\0') && !lasting.includes(path);

function checkDelete(check: Check, { path, version }: DeleteRequest): CheckResult {
  const { tree, outstanding, settings, ids } = check;
  if (check.refused !== null) return check.refused;
  if (!canBeDeleted(path)) return 'BADARGUMENTS';
  const parent = pendingZnode(tree, outstanding, parentOf(path));
  if (parent === null) return 'NONODE';
  const znode = pendingZnode(tree, outstanding, path);
  if (znode === null && settings.rules.deleteLooksFirst) return 'NONODE';
  if (!isAllowed(parent.acl, permissions.delete, ids, settings)) return 'NOAUTH';
  if (znode === null) return 'NONODE';
  if (!isExpected(znode.version, version)) return 'BADVERSION';
  if (znode.numChildren > 0) return 'NOTEMPTY';
  return {
    body: { type: 'delete', path },
    outstanding: noting(check, [
      [parentOf(path), pendingWith(parent, { numChildren: parent.numChildren - 1 })],
      [path, null],
    ]),
  };
}

/** No session asks for it, and no version is compared: a persistent znode that was made there meanwhile is deleted too. */
export function checkDeleteContainer(check: Check, path: string): CheckResult {
  const { tree, outstanding } = check;
  if (!canBeDeleted(path)) return 'BADARGUMENTS';
  const znode = pendingZnode(tree, outstanding, path);
  if (znode === null) return 'NONODE';
  if (znode.numChildren > 0) return 'NOTEMPTY';
  if (znode.lifetime.type === 'ephemeral') return 'BADVERSION';
  const parent = pendingZnode(tree, outstanding, parentOf(path));
  if (parent === null) return 'NONODE';
  return {
    body: { type: 'deleteContainer', path },
    outstanding: noting(check, [
      [parentOf(path), pendingWith(parent, { numChildren: parent.numChildren - 1 })],
      [path, null],
    ]),
  };
}

function checkSetData(check: Check, { path, data, version }: SetDataRequest): CheckResult {
  const { tree, outstanding, settings, ids } = check;
  if (check.refused !== null) return check.refused;
  if (pathMistake(path) !== null) return 'BADARGUMENTS';
  const znode = pendingZnode(tree, outstanding, path);
  if (znode === null) return 'NONODE';
  if (!isAllowed(znode.acl, permissions.write, ids, settings)) return 'NOAUTH';
  const dataLength = data?.length ?? 0;
  const bytes = dataLength - znode.dataLength;
  if (exceedsQuota(tree, settings, path, { nodes: 0, bytes })) return 'QUOTAEXCEEDED';
  const compared = settings.ignoresPendingVersion === true ? (tree.nodes.get(path) ?? znode) : znode;
  if (!isExpected(compared.version, version)) return 'BADVERSION';
  const next = nextVersion(znode.version, settings.rules);
  return {
    body: { type: 'setData', path, data, version: next },
    outstanding: noting(check, [[path, pendingWith(znode, { version: next, dataLength })]]),
  };
}

function checkVersion(check: Check, { path, version }: CheckRequest): CheckResult {
  const { tree, outstanding, settings, ids } = check;
  if (check.refused !== null) return check.refused;
  if (pathMistake(path) !== null) return 'BADARGUMENTS';
  const znode = pendingZnode(tree, outstanding, path);
  if (znode === null) return 'NONODE';
  if (!isAllowed(znode.acl, permissions.read, ids, settings)) return 'NOAUTH';
  if (!isExpected(znode.version, version)) return 'BADVERSION';
  return { body: { type: 'check', path, version: nextVersion(znode.version, settings.rules) }, outstanding };
}

export function checkSetAcl(
  check: Check,
  { path, acl, version }: Extract<WriteRequest, { type: 'setACL' }>,
): CheckResult {
  const { tree, outstanding, settings, ids } = check;
  if (check.refused !== null) return check.refused;
  if (pathMistake(path) !== null) return 'BADARGUMENTS';
  const stored = storedAcl(acl, ids, settings);
  if (typeof stored === 'string') return stored;
  const znode = pendingZnode(tree, outstanding, path);
  if (znode === null) return 'NONODE';
  if (!isAllowed(znode.acl, permissions.admin, ids, settings)) return 'NOAUTH';
  if (!isExpected(znode.aversion, version)) return 'BADVERSION';
  const next = nextVersion(znode.aversion, settings.rules);
  // In older releases the new list counts once it is applied: requests that follow at once are still checked against the old one.
  const pendingAcl = settings.rules.heedsPendingAcl === true ? stored : znode.acl;
  return {
    body: { type: 'setACL', path, acl: stored, version: next },
    outstanding: noting(check, [[path, pendingWith(znode, { aversion: next, acl: pendingAcl })]]),
  };
}
