/** What an access control list may hold. Source: `PrepRequestProcessor.fixupACL`. */
import { OPEN_ACL } from '../tree/dataTree.ts';
import type { Acl } from '../tree/znode.ts';
import { isEveryone } from './accessControl.ts';
import type { ErrorCode } from './errorCode.ts';
import type { Identity } from './identity.ts';
import { isAddressRange } from './ipAddress.ts';
import type { RequestedAcl } from './request.ts';
import type { ServiceSettings } from './serviceRules.ts';

/** @returns The list as it is stored: without duplicates, and with the client's identities for `auth`; or why it is refused. */
export function storedAcl(
  requested: readonly RequestedAcl[] | null,
  ids: readonly Identity[],
  { rules }: ServiceSettings,
): readonly Acl[] | ErrorCode {
  if (requested === OPEN_ACL) return OPEN_ACL;
  const entries = withoutRepetitions(requested ?? []);
  if (entries === null) return 'MARSHALLINGERROR';
  const stored: Acl[] = [];
  for (const { perms, scheme, id } of entries) {
    if (scheme === 'auth') {
      // An address is not proof of who one is.
      const proven = ids.filter((identity) => identity.scheme === 'digest');
      if (proven.length === 0) return 'INVALIDACL';
      stored.push(...proven.map((identity) => ({ perms, ...identity })));
      continue;
    }
    if (scheme === null || !schemes.includes(scheme)) return 'INVALIDACL';
    // The real server fails at such an entry, as it does at bytes that it cannot decode.
    if (id === null) return 'MARSHALLINGERROR';
    const entry = { perms, scheme, id };
    if (!isEveryone(entry) && !isValidId(entry, rules.ipv6 ? 'v4 and v6' : 'v4')) return 'INVALIDACL';
    stored.push(entry);
  }
  return stored.length === 0 ? 'INVALIDACL' : stored;
}

const schemes = ['world', 'digest', 'ip'];

/** @returns Null where the real server fails: it compares an entry without a text, field by field, with an equal one before it. */
function withoutRepetitions(requested: readonly RequestedAcl[]): readonly RequestedAcl[] | null {
  const kept: RequestedAcl[] = [];
  for (const entry of requested) {
    const comparisons = kept.map((known) => compare(entry, known));
    const decisive = comparisons.find((outcome) => outcome !== 'differs');
    if (decisive === 'fails') return null;
    if (decisive === undefined) kept.push(entry);
  }
  return kept;
}

function compare(entry: RequestedAcl, known: RequestedAcl): 'equal' | 'differs' | 'fails' {
  if (entry.perms !== known.perms) return 'differs';
  if (entry.scheme === null) return 'fails';
  if (entry.scheme !== known.scheme) return 'differs';
  if (entry.id === null) return 'fails';
  return entry.id === known.id ? 'equal' : 'differs';
}

function isValidId({ scheme, id }: Acl, addresses: 'v4' | 'v4 and v6'): boolean {
  if (scheme === 'ip') return isAddressRange(id, addresses);
  // Two parts; empty ones at the end do not count.
  return scheme === 'digest' && /^[^:]*:[^:]+:*$/.test(id);
}
