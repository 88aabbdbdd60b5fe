/** What access control lists allow. Source: `ZooKeeperServer.checkACL`. */
import type { Acl } from '../tree/znode.ts';
import type { Identity } from './identity.ts';
import { isInRange } from './ipAddress.ts';
import type { ServiceSettings } from './serviceRules.ts';
import { OPEN_ACL } from '../tree/dataTree.ts';

/** One bit each. CREATE and DELETE are asked of the parent. */
export const permissions = { read: 1, write: 2, create: 4, delete: 8, admin: 16 } as const;

/** @param wanted - Permissions of which one is enough. */
export function isAllowed(
  acl: readonly Acl[],
  wanted: number,
  ids: readonly Identity[],
  { skipAcl }: ServiceSettings,
): boolean {
  if (acl === OPEN_ACL || skipAcl || acl.length === 0 || ids.some(({ scheme }) => scheme === 'super'))
    return true;
  return acl.some(
    (entry) =>
      (entry.perms & wanted) !== 0 && (isEveryone(entry) || ids.some((identity) => matches(identity, entry))),
  );
}

export const isEveryone = ({ scheme, id }: Acl): boolean => scheme === 'world' && id === 'anyone';

function matches(identity: Identity, { scheme, id }: Acl): boolean {
  if (identity.scheme !== scheme) return false;
  if (scheme === 'ip') return isInRange(identity.id, id);
  return scheme === 'digest' && identity.id === id;
}

/** @returns The list for someone who may read it and not change it: digests are hidden. */
export const withoutDigests = (acl: readonly Acl[]): readonly Acl[] =>
  acl.map((entry) => (entry.scheme === 'digest' ? { ...entry, id: entry.id.replace(/:.*/g, ':x') } : entry));
