/**
 * The leader's checks of a `reconfig`, in ZooKeeper's order.
 *
 * Source: `PrepRequestProcessor.pRequest2Txn`, `QuorumPeer.QuorumServer.checkAddressDuplicate`.
 */
import {
  asRead,
  CONFIG_PATH,
  inBucketOrder,
  type Membership,
  membershipText,
} from '../../configuration/membership.ts';
import { errorCodeOf, majorityOf, readMembership } from './readMembership.ts';
import { containsQuorum, isVoter } from '../../configuration/quorum.ts';
import { isOn } from '../../bugs/variants.ts';
import { bytesOf } from '../wire/utf8.ts';
import { addressText, isLoopback, isWildcard } from '../../configuration/zooCfg/address.ts';
import { LineError, readServerLine, type ServerLine } from '../../configuration/zooCfg/serverLine.ts';
import type { Zxid } from '../../zxid.ts';
import { isAllowed, permissions } from './accessControl.ts';
import { parseDecimal, split, trim } from '../../configuration/zooCfg/javaText.ts';
import { type Check, noting, type CheckResult } from './check.ts';
import type { ErrorCode } from './errorCode.ts';
import { pendingWith, pendingZnode } from './outstanding.ts';
import type { ReconfigRequest } from './request.ts';
import type { LeaderMembers } from './serviceRules.ts';

export function checkReconfig(check: Check, request: ReconfigRequest): CheckResult {
  const { settings, refused, tree, outstanding, ids, zxid } = check;
  const { leader, reconfigEnabled } = settings;
  if (!reconfigEnabled) return 'RECONFIGDISABLED';
  if (refused !== null) return refused;
  if (leader === undefined) return 'UNIMPLEMENTED';
  const { active, seen, synced, standaloneEnabled } = leader;
  if (seen.version !== active.version && !isOn(leader, 'two-changes-at-once')) return 'RECONFIGINPROGRESS';
  if (request.from !== -1 && request.from !== seen.version) return 'BADVERSION';
  const version = isOn(leader, 'version-counts-up') ? seen.version + 1 : zxid;
  const next = requestedMembers(request, leader, version);
  if (typeof next === 'string') return next;
  if (next.quorum.voters.length < (standaloneEnabled ? 2 : 1)) return 'BADARGUMENTS';
  const voters = synced.filter((sid) => isVoter(next.quorum, sid));
  if (!containsQuorum(next.quorum, voters)) return 'NEWCONFIGNOQUORUM';
  const znode = pendingZnode(tree, outstanding, CONFIG_PATH);
  if (znode === null) return 'NONODE';
  if (request.isSuperuser !== true && !isAllowed(znode.acl, permissions.write, ids, settings))
    return 'NOAUTH';
  const data = bytesOf(membershipText(next));
  return {
    body: { type: 'reconfig', path: CONFIG_PATH, data, version: -1 },
    outstanding: noting(check, [[CONFIG_PATH, pendingWith(znode, { version: -1, dataLength: data.length })]]),
  };
}

export const requestedMembers = (
  request: ReconfigRequest,
  leader: LeaderMembers,
  version: Zxid,
): Membership | ErrorCode =>
  request.members === null ? changed(leader, request, version) : replaced(request.members, leader, version);

/** The bulk form names all members. */
function replaced(
  members: string,
  { standaloneEnabled, takesSecurePort }: LeaderMembers,
  version: Zxid,
): Membership | ErrorCode {
  const next = readMembership(members.replaceAll(',', '\n'), version, takesSecurePort);
  if (typeof next === 'string') return next;
  if (next.servers.some(({ addresses }) => addresses.length > 1)) return 'BADARGUMENTS';
  const { length: voters } = next.quorum.voters;
  const isInvalid = standaloneEnabled ? voters < 2 && next.observers.length > 0 : voters === 0;
  return isInvalid ? 'MARSHALLINGERROR' : asRead(next);
}

/** The incremental form: servers leave, then others join. One that joins again replaces its line. */
function changed(
  { seen: current, takesSecurePort }: LeaderMembers,
  { joining, leaving }: ReconfigRequest,
  version: Zxid,
): Membership | ErrorCode {
  if (current.quorum.kind !== 'majority') return 'BADARGUMENTS';
  const leavers = itemsOf(leaving ?? '', ',').map((item) => parseDecimal(item, 'int64'));
  if (leavers.includes(null)) return 'MARSHALLINGERROR';
  let servers = current.servers.filter(({ id }) => !leavers.includes(id));
  for (const item of itemsOf(joining ?? '', ',')) {
    const joiner = joinerOf(item, takesSecurePort);
    if (typeof joiner === 'string') return joiner;
    servers = servers.filter(({ id }) => id !== joiner.id);
    const taken = servers.flatMap(distinctAddresses);
    if (distinctAddresses(joiner).some((address) => taken.includes(address))) return 'BADARGUMENTS';
    servers.push(joiner);
  }
  // The leader changes a copy of its map, which has just enough buckets for the old members.
  let buckets = 1;
  while (buckets < Math.floor((4 * current.servers.length) / 3) + 1) buckets *= 2;
  return majorityOf(
    inBucketOrder(servers, ({ id }) => id, buckets),
    version,
  );
}

const itemsOf = (text: string, separator: string): readonly string[] =>
  split(text, separator)
    .map(trim)
    .filter((item) => item !== '');

function joinerOf(item: string, takesSecurePort: boolean): ServerLine | ErrorCode {
  const [key, value, ...surplus] = itemsOf(item, '=');
  if (key === undefined || value === undefined || surplus.length > 0) return 'BADARGUMENTS';
  const id = parseDecimal(key.slice(key.lastIndexOf('.') + 1), 'int64');
  if (id === null) return 'MARSHALLINGERROR';
  try {
    const line = readServerLine({ id, key, value, isMultiAddress: false, takesSecurePort });
    return line.client === null && line.secureClient === undefined ? 'BADARGUMENTS' : line;
  } catch (error) {
    if (error instanceof LineError) return errorCodeOf((error as LineError).id);
    throw error;
  }
}

/** @returns The addresses of a server that no other may have. */
const distinctAddresses = ({ addresses, client, secureClient }: ServerLine): readonly string[] =>
  [
    ...addresses.flatMap(({ host, quorumPort, electionPort }) => [
      { host, port: quorumPort },
      { host, port: electionPort },
    ]),
    ...(client === null ? [] : [client]),
    ...(secureClient === undefined ? [] : [secureClient]),
  ]
    .filter(({ host }) => !isLoopback(host) && !isWildcard(host))
    .map((address) => addressText(address).toLowerCase());
