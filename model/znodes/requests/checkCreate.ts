/** The leader's checks of the four kinds of create, in their order. Source: `PrepRequestProcessor.pRequest2TxnCreate`. */
import { parentOf } from '../tree/dataTree.ts';
import type { CreationBody } from '../tree/transaction.ts';
import { type Acl, type Counters, type Lifetime, PERSISTENT } from '../tree/znode.ts';
import { isAllowed, permissions } from './accessControl.ts';
import { storedAcl } from './storedAcl.ts';
import { type Check, noting, type CheckResult } from './check.ts';
import type { ErrorCode } from './errorCode.ts';
import { pendingWith, type PendingZnode, pendingZnode } from './outstanding.ts';
import { pathMistake } from './path.ts';
import { exceedsQuota } from './quotaCheck.ts';
import { type CreateRequest, isEphemeral } from './request.ts';

/** The longest time to live that `ephemeralOwner` has room for. */
const TTL_MAX_MS = 0xff_ffff_ffff;

export function checkCreate(check: Check, request: CreateRequest): CheckResult {
  const { tree, outstanding, settings, ids } = check;
  const refused = refusedMode(check, request);
  if (refused !== null) return refused;
  if (!request.path.includes('/') || request.path.includes('\0')) return 'BADARGUMENTS';
  const acl = storedAcl(request.acl, ids, settings);
  if (typeof acl === 'string') return acl;
  const parentPath = parentOf(request.path);
  const parent = pendingZnode(tree, outstanding, parentPath);
  if (parent === null) return 'NONODE';
  if (!isAllowed(parent.acl, permissions.create, ids, settings)) return 'NOAUTH';
  const path = isSequential(request.flags) ? request.path + sequenceSuffix(parent.creations) : request.path;
  if (pathMistake(path) !== null) return 'BADARGUMENTS';
  if (pendingZnode(tree, outstanding, path) !== null) return 'NODEEXISTS';
  if (parent.lifetime.type === 'ephemeral') return 'NOCHILDRENFOREPHEMERALS';
  const dataLength = request.data?.length ?? 0;
  if (exceedsQuota(tree, settings, path, { nodes: 1, bytes: dataLength })) return 'QUOTAEXCEEDED';
  // A real server stops when it applies this one.
  if (request.type === 'createTTL' && !isTtl(request.flags)) return 'BADARGUMENTS';
  const creations = (parent.creations + 1) | 0;
  const { counters } = request;
  const body = bodyOf(request, path, acl, creations);
  return {
    body: counters === undefined ? body : { ...body, counters },
    outstanding: noting(check, [
      [parentPath, pendingWith(parent, { creations, numChildren: parent.numChildren + 1 })],
      [path, created(acl, lifetimeOf(check, request), dataLength, counters)],
    ]),
  };
}

const isSequential = (flags: number): boolean => flags === 2 || flags === 3 || flags === 6;

const isTtl = (flags: number): boolean => flags === 5 || flags === 6;

/** @returns What is wrong with flags, time to live or session. Source: `validateCreateRequest`. */
function refusedMode(
  { settings, refused, refusedEphemeral = refused }: Check,
  request: CreateRequest,
): ErrorCode | null {
  const { type, flags } = request;
  if (!(Number.isInteger(flags) && flags >= 0 && flags <= 6)) return 'BADARGUMENTS';
  if (isTtl(flags) && !settings.extendedTypes) return 'UNIMPLEMENTED';
  const ttlMs = type === 'createTTL' ? request.ttlMs : -1;
  if (isTtl(flags) ? !(ttlMs > 0 && ttlMs <= TTL_MAX_MS) : ttlMs >= 0) return 'BADARGUMENTS';
  return isEphemeral(flags) ? refusedEphemeral : refused;
}

/** Ten digits, or nine after a minus. Source: `String.format("%010d")`. */
const sequenceSuffix = (creations: number): string =>
  creations < 0 ? `-${String(-creations).padStart(9, '0')}` : String(creations).padStart(10, '0');

function bodyOf(
  request: CreateRequest,
  path: string,
  acl: readonly Acl[],
  parentCreations: number,
): CreationBody {
  const creation = { path, data: request.data, acl, parentCreations };
  switch (request.type) {
    case 'createContainer':
      return { type: request.type, ...creation };
    case 'createTTL':
      return { type: request.type, ...creation, ttlMs: request.ttlMs };
    default:
      return {
        type: request.type,
        path,
        data: request.data,
        acl,
        parentCreations,
        isEphemeral: isEphemeral(request.flags),
      };
  }
}

const lifetimeOf = ({ session }: Check, { flags }: CreateRequest): Lifetime =>
  isEphemeral(flags) ? { type: 'ephemeral', session } : PERSISTENT;

const created = (
  acl: readonly Acl[],
  lifetime: Lifetime,
  dataLength: number,
  counters?: Counters,
): PendingZnode => ({
  acl,
  lifetime,
  version: counters?.version ?? 0,
  aversion: 0,
  creations: counters?.sequence ?? 0,
  dataLength,
  numChildren: 0,
});
