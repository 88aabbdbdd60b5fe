/**
 * A configuration in ZooKeeper's sense: the members of an ensemble with their roles and addresses, and a version.
 *
 * Source: `QuorumMaj`, `QuorumHierarchical`, `QuorumPeer.QuorumServer`.
 */
import { equalValues } from '../../sim/index.ts';
import { isVoter, type QuorumMember, type QuorumSystem } from './quorum.ts';
import { type Address, addressText } from './zooCfg/address.ts';
import type { ServerAddress, ServerLine } from './zooCfg/serverLine.ts';
import type { Zxid } from '../zxid.ts';

export const CONFIG_PATH = '/zookeeper/config';

/** A configuration: who votes, who observes, and where they listen. */
export interface Membership {
  /** 0: written by hand. `epoch << 32`: established by the first leader. Otherwise the zxid of the `reconfig` that made it. */
  readonly version: Zxid;
  /** In the order of their lines. */
  readonly servers: readonly ServerLine[];
  readonly quorum: QuorumSystem;
  readonly observers: readonly number[];
  /** Weights of servers that are in no group, such as observers. They count nowhere, but stay in the text. */
  readonly unusedWeights?: readonly QuorumMember[];
}

/** Where a server listens. */
export type Addresses = Readonly<{
  addresses: readonly Readonly<ServerAddress>[];
  client: Readonly<Address> | null;
}>;

/** The simulated network finds a server by its id. These stand in the text of a configuration if the story names no others. */
export const usualAddresses = (id: number): Addresses => ({
  addresses: [{ host: 'localhost', quorumPort: 2_887 + id, electionPort: 3_887 + id }],
  client: { host: 'localhost', port: 2_180 + id },
});

/** @returns The line of a server; undefined if it is not a member. */
export const lineOf = ({ servers }: Membership, sid: number): ServerLine | undefined =>
  servers.find(({ id }) => id === sid);

/** @returns Whether a server votes or observes in this configuration. */
export const isMember = ({ quorum, observers }: Membership, sid: number): boolean =>
  isVoter(quorum, sid) || observers.includes(sid);

/** @returns Whether two configurations differ in their versions at most. */
export const hasSameMembers = (a: Membership, b: Membership): boolean =>
  a.servers.length === b.servers.length &&
  equalValues(a.quorum, b.quorum) &&
  equalValues(a.unusedWeights, b.unusedWeights) &&
  a.servers.every((line) => equalValues(line, lineOf(b, line.id)));

/** @returns Whether a server votes in both, and listens for its followers at the same address. */
export function canGoOnLeading(sid: number, before: Membership, after: Membership): boolean {
  const addressesIn = (membership: Membership) =>
    lineOf(membership, sid)?.addresses.map(({ host, quorumPort }) => `${host}:${quorumPort}`);
  return (
    isVoter(before.quorum, sid) &&
    isVoter(after.quorum, sid) &&
    equalValues(addressesIn(before), addressesIn(after))
  );
}

/** A Java `HashMap` has this many buckets at first, and twice as many whenever three quarters are used. */
const BUCKETS = 16;

/** @returns The items in the order in which a Java `HashMap` or `HashSet` of their ids lists them: 1, 17, 2, 3. */
export function inBucketOrder<Item>(
  items: readonly Item[],
  idOf: (item: Item) => number,
  initialBuckets = BUCKETS,
): readonly Item[] {
  let buckets = initialBuckets;
  while (4 * items.length > 3 * buckets) buckets *= 2;
  const bucketOf = (item: Item): number => (idOf(item) ^ (idOf(item) >>> 16)) & (buckets - 1);
  return items.toSorted((a, b) => bucketOf(a) - bucketOf(b));
}

/** @returns The configuration as a server has it that has read its text. The leader that made it may list the servers in another order. */
export const asRead = (membership: Membership): Membership => ({
  ...membership,
  servers: inBucketOrder(
    membership.servers.toSorted((a, b) => a.id - b.id),
    ({ id }) => id,
  ),
});

/** @returns `server.4=localhost:2891:3891:observer;localhost:2184`. */
export function lineText({ id, role, addresses, client, secureClient }: ServerLine): string {
  const own = addresses.map(
    ({ host, quorumPort, electionPort }) => `${addressText({ host, port: quorumPort })}:${electionPort}`,
  );
  const plain = client === null ? '' : addressText(client);
  const ports = secureClient === undefined ? plain : `${plain};${addressText(secureClient)}`;
  return `server.${id}=${own.join('|')}:${role}${ports === '' ? '' : `;${ports}`}`;
}

/** @returns What `/zookeeper/config` contains. */
export function membershipText({ servers, quorum, version, unusedWeights = [] }: Membership): string {
  const groups = inBucketOrder(quorum.kind === 'hierarchical' ? quorum.groups : [], ({ group }) => group);
  const bySid = (members: readonly QuorumMember[]) =>
    inBucketOrder(
      members.toSorted((a, b) => a.sid - b.sid),
      ({ sid }) => sid,
    );
  const sidsOf = (members: readonly QuorumMember[]) => bySid(members).map(({ sid }) => sid);
  return [
    ...servers.map(lineText),
    ...groups.map(({ group, members }) => `group.${group}=${sidsOf(members).join(':')}`),
    ...bySid([...groups.flatMap(({ members }) => members), ...unusedWeights]).map(
      ({ sid, weight }) => `weight.${sid}=${weight}`,
    ),
    `version=${version.toString(16)}`,
  ].join('\n');
}
