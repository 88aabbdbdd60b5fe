/** Why servers cannot form a quorum: English. */
import type { BootRefusal } from '../../model/index.ts';
import { list } from './format.ts';

export const refusals: Readonly<Record<BootRefusal, string>> = {
  epochsInconsistent: 'its epoch files are older than its log',
  recordTooLarge: 'a transaction in its log is too large',
  logWithoutSnapshot: 'it has a log but no snapshot',
  logEmpty: 'the newest file of its log is empty',
  logGap: 'transactions are missing in its log',
  logCorrupt: 'its log is damaged',
  myidTaken: 'its myid is that of another server',
  notAMember: 'its configuration does not list it',
  myidNotListed: 'its myid is not listed',
  noValidSnapshot: 'none of its snapshots can be read',
  parentMissing: 'its log creates a znode whose parent is missing',
  epochUnreadable: 'an epoch file cannot be read',
};

export const untrusted = (p: { servers: readonly number[] }): string =>
  `the empty ${p.servers.length === 1 ? 'database of' : 'databases of'} ${list(p.servers, 'en')} ${p.servers.length === 1 ? 'is' : 'are'} not trusted, and the other servers are not a quorum`;

export const moved = (p: { servers: readonly number[] }): string =>
  `${list(p.servers, 'en')} ${p.servers.length === 1 ? 'has a new address' : 'have new addresses'}`;
