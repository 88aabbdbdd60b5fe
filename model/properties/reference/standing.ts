/** Questions on which the servers decide, answered again for the properties. A check that asked the servers' code would share its mistakes. */
import { equalValues } from '../../../sim/data/equalValues.ts';
import type { SharedLog } from '../../../sim/index.ts';
import type { Membership } from '../../configuration/membership.ts';
import type { Snapshot, StoredRecord } from '../../server/database/database.ts';
import type { Server } from '../../server/server.ts';
import type { Vote } from '../../server/vote.ts';
import type { Request, WriteRequest } from '../../znodes/requests/request.ts';

export const isSameVote = (a: Vote | null, b: Vote | null): boolean =>
  a?.leader === b?.leader && a?.zxid === b?.zxid && a?.peerEpoch === b?.peerEpoch;

export const isMember = ({ quorum, observers }: Membership, id: number): boolean =>
  quorum.voters.includes(id) || observers.includes(id);

/** The order of the lines and the version do not count. */
export const hasSameMembers = (a: Membership, b: Membership): boolean =>
  a === b ||
  (a.servers.length === b.servers.length &&
    equalValues(a.quorum, b.quorum) &&
    equalValues(a.unusedWeights, b.unusedWeights) &&
    a.servers.every((line) => b.servers.some((other) => equalValues(line, other))));

/** Whether a server is in the broadcast phase, or runs standalone. */
export function isServing({ role }: Readonly<Server>): boolean {
  if (role.kind === 'leading') return role.step === 'broadcast';
  return role.kind === 'standalone' || (role.kind !== 'looking' && role.stage.kind === 'broadcasting');
}

export function servesClients(server: Readonly<Server>): boolean {
  const { role, config, elapsedUs } = server;
  const refuses = role.kind === 'leading' && (!config.leaderServes || elapsedUs < role.servesFromUs);
  return !refuses && isServing(server);
}

export const lastLoggedZxid = ({ log }: Readonly<Server>): number => log.last()?.record.zxid ?? 0;

/** @param snapshots - Oldest first. */
export const newestSnapshot = (snapshots: readonly Snapshot[]): Snapshot | null => snapshots.at(-1) ?? null;

/** @returns Where the transactions after a zxid begin. Only one that was logged again can follow a higher zxid. */
export function firstBeyond(log: SharedLog<StoredRecord>, zxid: number): number {
  let first = log.length;
  for (let index = log.length - 1; index >= log.start; index--) {
    const { record, opensFile, repeats } = log.at(index) as StoredRecord;
    if (record.zxid > zxid) first = index;
    else if (opensFile || !repeats) break;
  }
  return first;
}

const WRITES: ReadonlySet<string> = new Set<WriteRequest['type']>([
  'create',
  'create2',
  'createContainer',
  'createTTL',
  'delete',
  'deleteContainer',
  'setData',
  'setACL',
  'check',
  'multi',
  'createSession',
  'closeSession',
  'reconfig',
  'malformed',
]);

/** Whether a request must go through the leader. */
export const isWrite = (request: Request): request is WriteRequest => WRITES.has(request.type);
