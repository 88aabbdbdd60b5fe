/**
 * The reference server decides what an ACL allows, and what it may hold. Null stands for "not predicted" throughout.
 *
 * Source: "ZooKeeper access control using ACLs" of the Programmer's Guide.
 */
import type { RequestedAcl } from '../../znodes/requests/request.ts';
import type { Acl } from '../../znodes/tree/znode.ts';

export const READ = 1;
export const WRITE = 2;
export const CREATE = 4;
export const DELETE = 8;
export const ADMIN = 16;

/** What the settings and the release of all servers so far agree on. */
export interface AccessRules {
  readonly skipsAcl: boolean;
  readonly superUser: string | null;
  /** Of clients from outside; null: each client has its own. */
  readonly address: string | null;
  readonly existsNeedsRead: boolean;
  readonly eventsNeedRead: boolean;
  readonly listsAreProtected: boolean;
  readonly deleteLooksFirst: boolean;
  readonly knowsIpv6: boolean;
  readonly knowsTtl: boolean;
  readonly enforcesQuotas: boolean;
}

/** Who sends a request. */
export interface Asker {
  readonly rules: AccessRules;
  /** Null for `write` and `read` steps, which have no identity. */
  readonly address: string | null;
  /** What its `auth` requests have proved: `user:digest`. */
  readonly users: readonly string[];
}

const isWorld = ({ scheme, id }: RequestedAcl): boolean => scheme === 'world' && id === 'anyone';

/** @param wanted - One of these permissions is enough. */
export function permits(acl: readonly Acl[], wanted: number, asker: Asker | null): boolean | null {
  for (const entry of acl) if ((entry.perms & wanted) !== 0 && isWorld(entry)) return true;
  if (asker === null) return null;
  const { rules, address, users } = asker;
  if (rules.skipsAcl || users.some((user) => user === rules.superUser)) return true;
  const verdicts = acl
    .filter(({ perms }) => (perms & wanted) !== 0)
    .map(({ scheme, id }) =>
      scheme === 'ip' ? address !== null && covers(id, address) : scheme === 'digest' && users.includes(id),
    );
  return verdicts.includes(true) || (verdicts.includes(null) ? null : false);
}

function covers(range: string, address: string): boolean | null {
  const [network, own] = [parsed(range), parsed(address)];
  if (typeof network === 'string' || typeof own === 'string') return null;
  return (
    network.bits.length === own.bits.length && own.bits.startsWith(network.bits.slice(0, network.prefix))
  );
}

const binary = (value: number, width: number): string => value.toString(2).padStart(width, '0');

/** `odd`: it has signs or long numbers, which Java may accept. */
function parsed(range: string): { readonly bits: string; readonly prefix: number } | 'invalid' | 'odd' {
  if (/[+-]|\d{5}/.test(range)) return 'odd';
  const [, address = '', prefix] = /^([^/]*)(?:\/(\d+))?$/.exec(range) ?? [];
  const bits = address.includes(':') ? bitsOfV6(address) : bitsOfV4(address);
  if (bits === null || Number(prefix ?? 0) > bits.length) return 'invalid';
  return { bits, prefix: Number(prefix ?? bits.length) };
}

function bitsOfV4(address: string): string | null {
  const bits = address.replace(/\d+\.?/g, (number) => binary(Number.parseInt(number, 10), 8));
  return /^\d+(\.\d+){3}$/.test(address) && bits.length === 32 ? bits : null;
}

function bitsOfV6(address: string): string | null {
  const halves = address.split('::');
  if (halves.length > 2 || !halves.every((half) => /^([\da-f]{1,4}(:[\da-f]{1,4})*)?$/i.test(half)))
    return null;
  const [head = '', tail] = halves.map((half) =>
    half.replace(/[^:]+:?/g, (group) => binary(Number.parseInt(group, 16), 16)),
  );
  if (tail === undefined) return head.length === 128 ? head : null;
  return head.length + tail.length < 128 ? head.padEnd(128 - tail.length, '0') + tail : null;
}

export const entryText = ({ scheme, id, perms }: RequestedAcl): string => `${scheme}:${id}:${perms}`;

/** @returns Whether a text is missing on the wire. What a server does then depends on its release. */
export const isIncomplete = (acl: readonly RequestedAcl[] | null): boolean =>
  acl?.some(({ scheme, id }) => scheme === null || id === null) ?? true;

/** @returns The list that a znode gets: each entry once, and `auth` replaced by the users of the client. */
export function listFor(
  requested: readonly RequestedAcl[] | null,
  asker: Asker | null,
): readonly Acl[] | 'invalid' | null {
  if (isIncomplete(requested)) return null;
  const asked = requested as readonly Acl[];
  if (asked.length === 1 && asked.every(isWorld)) return asked;
  const entries = [...new Map(asked.map((entry) => [entryText(entry), entry])).values()];
  const verdicts = entries.map((entry) => isValid(entry, asker));
  if (verdicts.includes(null)) return null;
  if (entries.length === 0 || verdicts.includes(false)) return 'invalid';
  return entries.flatMap((entry) =>
    entry.scheme === 'auth'
      ? (asker?.users ?? []).map((id) => ({ perms: entry.perms, scheme: 'digest', id }))
      : entry,
  );
}

function isValid({ scheme, id }: Acl, asker: Asker | null): boolean | null {
  switch (scheme) {
    case 'world':
      return id === 'anyone';
    case 'auth':
      return asker === null ? null : asker.users.length > 0;
    case 'digest':
      return id.endsWith(':') ? null : id.split(':').length === 2;
    case 'ip': {
      const range = parsed(id);
      if (typeof range === 'string') return range === 'odd' ? null : false;
      return range.bits.length === 32 || (asker?.rules.knowsIpv6 ?? null);
    }
    default:
      return false;
  }
}

/** @returns The list as `getACL` shows it. Without ADMIN, digests are hidden. */
export function listShown(acl: readonly Acl[], asker: Asker | null): readonly Acl[] | null {
  if (acl.every(({ scheme }) => scheme !== 'digest')) return acl;
  const isShown = asker?.rules.listsAreProtected === false || permits(acl, ADMIN, asker);
  if (isShown !== false) return isShown && acl;
  return acl.map((entry) =>
    entry.scheme === 'digest' ? { ...entry, id: `${entry.id.split(':')[0]}:x` } : entry,
  );
}
