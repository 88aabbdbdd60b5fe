/**
 * The reference server judges what a leader makes of the `reconfig` of a story, if its servers have the usual addresses.
 *
 * Source: "Dynamic Reconfiguration" of ZooKeeper's documentation.
 */
import type { Membership } from '../../configuration/membership.ts';
import type { Server } from '../../server/server.ts';
import type { ErrorCode } from '../../znodes/requests/errorCode.ts';
import type { ReconfigRequest } from '../../znodes/requests/request.ts';
import { pendingAt } from './quorums.ts';
import type { Judgement } from './replies.ts';

type Roles = Map<number, string>;

const rolesIn = ({ quorum, observers }: Membership): Roles =>
  new Map([
    ...quorum.voters.map((id) => [id, 'participant'] as const),
    ...observers.map((id) => [id, 'observer'] as const),
  ]);

const textOf = (roles: Roles): string => [...roles].sort(([a], [b]) => a - b).join(' ');

/** @returns The members that a request asks for; null if it has another form. */
function rolesAsked({ members, joining, leaving }: ReconfigRequest, active: Membership): Roles | null {
  if (active.quorum.kind !== 'majority' || !/^(\d{1,3}(,\d{1,3})*)?$/.test(leaving ?? '')) return null;
  const roles = members === null ? rolesIn(active) : new Map<number, string>();
  for (const id of leaving?.split(',') ?? []) roles.delete(Number(id));
  const named = new Set<number>();
  for (const line of (members ?? joining)?.split(',') ?? []) {
    const id = Number.parseInt(line.slice('server.'.length), 10);
    const role = line.includes(':observer;') ? 'observer' : 'participant';
    const usual = `server.${id}=localhost:${2_887 + id}:${3_887 + id}:${role};localhost:${2_180 + id}`;
    if (line !== usual || named.has(id)) return null;
    named.add(id);
    roles.set(id, role);
  }
  return [...roles.values()].filter((role) => role === 'participant').length < 2 ? null : roles;
}

/** These depend on the session, and on which followers have answered the leader in time. */
const UNKNOWN: readonly ErrorCode[] = ['SESSIONEXPIRED', 'SESSIONMOVED', 'NEWCONFIGNOQUORUM'];

/** @param leader - As it proposes the transaction. @param error - Null if it accepts the request. */
export function judgeChange(
  request: ReconfigRequest,
  error: ErrorCode | null,
  leader: Readonly<Server>,
): Judgement {
  const { config, role, reconfig } = leader;
  if (request.isSuperuser !== true || role.kind !== 'leading' || !config.reconfigEnabled) return null;
  const { version } = config.membership;
  const asked = rolesAsked(request, config.membership);
  if (asked === null || (error !== null && UNKNOWN.includes(error))) return null;
  const isOutdated = request.from !== -1 && request.from !== version;
  if (error !== null) {
    if (reconfig.seen.version < version) return null;
    const expected = pendingAt(leader) !== null ? 'RECONFIGINPROGRESS' : isOutdated ? 'BADVERSION' : 'OK';
    return expected === error ? null : { expected, got: error };
  }
  // A second pending change violates "one change at a time".
  if ((role.proposals.outstanding.at(-2)?.joint ?? null) !== null) return null;
  if (isOutdated) return { expected: 'BADVERSION', got: 'OK' };
  const [expected, got] = [textOf(asked), textOf(rolesIn(reconfig.seen))];
  return expected === got ? null : { expected, got };
}
