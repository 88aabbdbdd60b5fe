/**
 * Takes passwords out of the frames of a client, before the ensemble or a recording sees them. A server needs only the digest of
 * `user:password`, and ignores the id of an ACL entry of the scheme `auth`, where users write their password, too.
 */
import { JuteReader, MalformedFrame, readRequest, requestFrame, typeOfOpcode } from '../../../model/index.ts';
import { digestId } from '../../../model/znodes/requests/authentication.ts';
import type { AuthRequest } from '../../../model/znodes/requests/request.ts';
import { bytesOf } from '../../../model/znodes/wire/utf8.ts';
import { SUPERUSER_OF_FILE } from './serviceForTests.ts';

/** Of the default superuser. They are no secret, and are kept so that programs that reconfigure keep their digests. */
const PUBLIC_CREDENTIALS = 'super:test';
const WITH_ACL = ['create', 'create2', 'createContainer', 'createTTL', 'setACL', 'multi'] as const;
const LENGTH_BYTES = 4;

/**
 * @param frame - A request without its length. @returns The same, or another that gets the same reply.
 * @param superDigest - Credentials with this digest become `SUPERUSER_OF_FILE`.
 * @throws MalformedFrame where the connection must end.
 */
export function withoutPasswords(frame: Uint8Array, superDigest?: string): Uint8Array {
  const from = new JuteReader(frame);
  const xid = from.int();
  const type = typeOfOpcode(from.int());
  const written = (request: Parameters<typeof requestFrame>[1]): Uint8Array =>
    requestFrame(xid, request).subarray(LENGTH_BYTES);
  if (type === 'sasl') return written({ type });
  if (type === 'auth') return written(digested(readRequest(type, from) as AuthRequest, superDigest));
  if (!WITH_ACL.some((one) => one === type) || type === undefined) return frame;
  try {
    const request = readRequest(type, from);
    const parts: readonly object[] = request.type === 'multi' ? request.parts : [request];
    if (!parts.some((part) => aclOf(part).some(isIgnored))) return frame;
    const clean =
      request.type === 'multi' ? { ...request, parts: request.parts.map(numbered) } : numbered(request);
    return written(clean as Parameters<typeof written>[0]);
  } catch (error) {
    if (error instanceof MalformedFrame) return frame;
    throw error;
  }
}

/** @returns A request that has passed `withoutPasswords`, as a server must read it. */
export const markedAsDigested = (request: AuthRequest): AuthRequest =>
  request.auth === PUBLIC_CREDENTIALS ? request : { ...request, isDigested: true };

function digested({ type, scheme, auth }: AuthRequest, superDigest: string | undefined): AuthRequest {
  if (scheme === 'digest' && auth !== null && digestId(auth) === superDigest)
    return { type, scheme, auth: SUPERUSER_OF_FILE };
  if (auth === null || auth === PUBLIC_CREDENTIALS) return { type, scheme, auth };
  return { type, scheme, auth: scheme === 'digest' ? bytesOf(digestId(auth)) : '' };
}

interface Entry {
  readonly scheme: string | null;
  readonly id: string | null;
}

const aclOf = (request: object): readonly Entry[] =>
  (request as { readonly acl?: readonly Entry[] | null }).acl ?? [];

const isIgnored = ({ scheme, id }: Entry): boolean => scheme === 'auth' && id !== null && id !== '';

/** Ids that differed still differ, because a server removes repeated entries first. */
function numbered<Part extends object>(request: Part): Part {
  const entries = aclOf(request);
  if (!entries.some(isIgnored)) return request;
  const numbers = new Map(entries.map(({ id }, at) => [id, String(at)]));
  return {
    ...request,
    acl: entries.map((entry) => (isIgnored(entry) ? { ...entry, id: numbers.get(entry.id) } : entry)),
  };
}
