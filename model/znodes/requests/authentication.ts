/**
 * Who a connection is: a list of identities, which it gains by `auth` requests and which end with it.
 *
 * Source: `ZooKeeperServer.processPacket`, `DigestAuthenticationProvider`, `AuthUtil`.
 */
import type { Bytes } from '../tree/znode.ts';
import { type Identity, SUPERUSER } from './identity.ts';
import { identitiesInOrder } from './hashOrder.ts';
import type { AuthRequest } from './request.ts';
import type { ServiceSettings } from './serviceRules.ts';
import { base64 } from '../../../sim/data/base64.ts';
import { sha1 } from './sha1.ts';

/** @returns The identities of the connection afterwards; null if clients cannot use the scheme: the connection ends. */
export function authenticate(
  ids: readonly Identity[],
  { scheme, auth, isDigested }: AuthRequest,
  { superDigest, rules }: ServiceSettings,
): readonly Identity[] | null {
  if (scheme === 'ip') return ids;
  if (scheme !== 'digest' || auth === null) return null;
  const id = isDigested === true ? textOf(auth) : digestId(auth);
  const isSuper = id === superDigest;
  const gained: readonly Identity[] = isSuper ? [SUPERUSER, { scheme, id }] : [{ scheme, id }];
  const all = [...ids, ...gained.filter((one) => !ids.some((known) => isSame(known, one)))];
  return rules.identitySet ? identitiesInOrder(all) : all;
}

/** @returns `user:` and the base64 of the SHA-1 of `user:password`: what lists name. */
export const digestId = (auth: Bytes): string =>
  `${textOf(auth).split(':', 1)[0] ?? ''}:${base64(sha1(auth))}`;

const isSame = (a: Identity, b: Identity): boolean => a.scheme === b.scheme && a.id === b.id;

/** Reads bytes as UTF-8; if they are none, each byte beyond ASCII becomes the replacement character. */
function textOf(bytes: Bytes): string {
  try {
    return decodeURIComponent(
      bytes.replace(/[^]/g, (byte) => `%${byte.charCodeAt(0).toString(16).padStart(2, '0')}`),
    );
  } catch {
    return bytes.replace(/[\x80-\xff]/g, '\ufffd');
  }
}
