/**
 * From the text of a configuration to its members: the argument of a `reconfig`, and the data of its transaction.
 *
 * Source: `QuorumPeerConfig.parseDynamicConfig`.
 */
import { assert } from '../../../sim/index.ts';
import type { LearnerType } from '../../configuration/configuration.ts';
import type { LogRecord } from '../../server/database/record.ts';
import type { ErrorCode } from './errorCode.ts';
import { textOf } from '../wire/utf8.ts';
import { type Members, readMembers } from '../../configuration/zooCfg/members.ts';
import { type ErrorId, Findings } from '../../configuration/zooCfg/problem.ts';
import { readProperties } from '../../configuration/zooCfg/properties.ts';
import type { ServerLine } from '../../configuration/zooCfg/serverLine.ts';
import type { Zxid } from '../../zxid.ts';
import type { Membership } from '../../configuration/membership.ts';

/** Java throws a `ConfigException` for most mistakes. For these it throws an unchecked one, which the server takes for unreadable bytes. */
const UNCHECKED: readonly ErrorId[] = [
  'zooCfg.notANumber',
  'zooCfg.notANumberInKey',
  'zooCfg.portOutOfRange',
  'zooCfg.javaException',
];

export const errorCodeOf = (id: ErrorId): ErrorCode =>
  UNCHECKED.includes(id) ? 'MARSHALLINGERROR' : 'BADARGUMENTS';

/**
 * @param takesSecurePort - False for the argument of a `reconfig` in a release without such ports.
 * @returns The configuration, with its servers in the order of the text; or the error of a `reconfig` that brings this text.
 */
export function readMembership(text: string, version: Zxid, takesSecurePort = true): Membership | ErrorCode {
  const { list } = readProperties(text);
  if (!list.every(({ key }) => /^(?:server\.|group|weight|version$)/.test(key))) return 'BADARGUMENTS';
  const findings = new Findings();
  const source = { file: 'dynamic', isMultiAddress: true, hasOracle: false, takesSecurePort } as const;
  const members = readMembers(list, source, findings);
  const [error] = findings.errors;
  if (error !== undefined) return errorCodeOf(error.id);
  const placeOf = ({ id }: ServerLine): number => members.places.get(`server.${id}`)?.line ?? 0;
  const servers = members.servers.toSorted((a, b) => placeOf(a) - placeOf(b));
  const membership = majorityOf(servers, version);
  return members.isHierarchical ? withGroups(membership, members) : membership;
}

export function majorityOf(servers: readonly ServerLine[], version: Zxid): Membership {
  const idsOf = (role: LearnerType): readonly number[] =>
    servers.flatMap((line) => (line.role === role ? [line.id] : [])).sort((a, b) => a - b);
  const quorum = { kind: 'majority', voters: idsOf('participant') } as const;
  return { version, servers, quorum, observers: idsOf('observer') };
}

function withGroups(membership: Membership, { groups, weights }: Members): Membership | ErrorCode {
  const { voters } = membership.quorum;
  const grouped = groups.flatMap(({ servers }) => servers);
  if (!voters.every((sid) => grouped.includes(sid))) return 'BADARGUMENTS';
  const given = new Map(weights.map(({ server, weight }) => [server, weight]));
  if (!grouped.every((sid) => voters.includes(sid) || given.has(sid))) return 'MARSHALLINGERROR';
  const weighed = groups
    .toSorted((a, b) => a.group - b.group)
    .map(({ group, servers }) => ({
      group,
      members: servers.toSorted((a, b) => a - b).map((sid) => ({ sid, weight: given.get(sid) ?? 1 })),
    }));
  const unusedWeights = [...given]
    .flatMap(([sid, weight]) => (grouped.includes(sid) ? [] : [{ sid, weight }]))
    .sort((a, b) => a.sid - b.sid);
  const quorum = { kind: 'hierarchical', voters, groups: weighed } as const;
  return { ...membership, quorum, ...(unusedWeights.length > 0 && { unusedWeights }) };
}

export const isReconfig = ({ txn }: LogRecord): boolean =>
  txn.type === 'service' && txn.body.type === 'reconfig';

/** Tuned: each server reads a transaction several times, in each fork of a run. */
const known = new WeakMap<object, Membership>();

/** @returns The configuration that a `reconfig` transaction proposes. */
export function membershipIn({ txn }: LogRecord): Membership {
  assert(txn.type === 'service' && txn.body.type === 'reconfig', 'only a reconfig has a configuration');
  const earlier = known.get(txn.body);
  if (earlier !== undefined) return earlier;
  const text = textOf(txn.body.data ?? '');
  const membership = readMembership(text, Number.parseInt(text.slice(text.lastIndexOf('=') + 1), 16));
  assert(typeof membership !== 'string', 'a leader proposes only what it could read');
  known.set(txn.body, membership);
  return membership;
}
