/**
 * What a client sees differ between releases. A check asks a rule by its name and never for a version.
 *
 * Source: the tagged sources of `PrepRequestProcessor`, `FinalRequestProcessor`, `MultiOperationRecord`, `WatchManager`, `Request`.
 */
import type { Membership } from '../../configuration/membership.ts';
import { rulesByRelease } from '../../bugs/ownRules.ts';
import type { ModelledRelease } from '../../release.ts';
import type { Variants } from '../../bugs/variants.ts';
import type { RequestType } from './request.ts';

export interface ServiceRules {
  /** Requests that are answered with UNIMPLEMENTED and a closed connection: this release does not know them. */
  readonly unknown: readonly RequestType[];
  /** Whether a check outside a multi passes as a write, which succeeds without an answer (until 3.8.5 and 3.9.3). */
  readonly takesLoneCheck: boolean;
  /** Whether a delete looks for the znode before it asks whether it may delete (until 3.6.0). */
  readonly deleteLooksFirst: boolean;
  /** Whether the identities of a connection are in a hash set, and used in its order (3.6.0). */
  readonly identitySet: boolean;
  /** Whether `exists` needs READ (3.8.4, 3.9.2). */
  readonly existsNeedsRead: boolean;
  /** Whether an event is sent only to connections that may read its znode (3.8.4, 3.9.2; CVE-2024-23944). */
  readonly eventsNeedRead: boolean;
  /** Whether events carry the zxid of their transaction (3.9.0); −1 otherwise. */
  readonly eventsHaveZxid: boolean;
  /**
   * Whether a connection may watch one path in several modes (3.9.0). Otherwise the last registration replaces the mode, and recursive
   * watches are in the table of children too.
   */
  readonly watchModesCoexist: boolean;
  /** Whether `checkWatches` finds the watches of any connection (3.6.0 until 3.9.0). */
  readonly findsWatchesOfAll: boolean;
  /** Whether `getACL` needs a permission, and hides digests (3.4.14, 3.5.5; CVE-2019-0201). */
  readonly listsAreProtected: boolean;
  /** Whether the parts of a multi keep the type they were sent with, and wrong flags spoil the whole request (3.7.2, 3.8.2). */
  readonly multiKeepsTypes: boolean;
  /** Whether any write that cannot be decoded takes a zxid, and not only a multi (until 3.9.0). */
  readonly malformedTakesZxid: boolean;
  /** Whether hard limits of quotas can be enforced (3.7.0). */
  readonly hardQuotas: boolean;
  /** Whether lists may name IPv6 addresses (3.9.4). */
  readonly ipv6: boolean;
  /** Whether sessions can stay on one server (3.5.0). */
  readonly localSessions: boolean;
  /** Whether the transaction that ends a session lists its ephemerals (ZOOKEEPER-3145; 3.6.0). */
  readonly closeListsPaths: boolean;
  /** Whether a read-only server has only local sessions (ZOOKEEPER-3863; 3.7.0). */
  readonly readOnlyIsLocal: boolean;
  /** Whether the leader deletes a container that never had a child, five minutes after its last change (ZOOKEEPER-4915; 3.10.0). */
  readonly deletesUnusedContainers?: true;
  /** Whether the version that follows −2 is 0, because −1 stands for any version (ZOOKEEPER-4743; 3.10.0). */
  readonly versionSkipsAny?: true;
  /** Whether a write is checked against an ACL that is proposed and not yet applied (CVE-2026-100235; 3.8.8, 3.9.7). */
  readonly heedsPendingAcl?: true;
  /** Whether the events that a restored watch has missed need READ, too (CVE-2026-59739; 3.8.7, 3.9.6). */
  readonly missedEventsNeedRead?: true;
  /** Whether a server closes the connection of a client that sends `deleteContainer` (CVE-2026-79993; 3.8.7, 3.9.6). */
  readonly refusesDeleteContainer?: true;
  /** How many parts a `multiRead` may have (CVE-2026-100302; 3.8.8, 3.9.7). */
  readonly multiReadPartsMax?: number;
}

const of395: ServiceRules = {
  unknown: [],
  takesLoneCheck: false,
  deleteLooksFirst: false,
  identitySet: true,
  existsNeedsRead: true,
  eventsNeedRead: true,
  eventsHaveZxid: true,
  watchModesCoexist: true,
  findsWatchesOfAll: false,
  listsAreProtected: true,
  multiKeepsTypes: true,
  malformedTakesZxid: false,
  hardQuotas: true,
  ipv6: true,
  localSessions: true,
  closeListsPaths: true,
  readOnlyIsLocal: true,
};

const of3100: ServiceRules = {
  ...of395,
  deletesUnusedContainers: true,
  versionSkipsAny: true,
  heedsPendingAcl: true,
  missedEventsNeedRead: true,
  refusesDeleteContainer: true,
  multiReadPartsMax: 1_000,
};

const of393: ServiceRules = { ...of395, ipv6: false };

const of385: ServiceRules = {
  ...of393,
  eventsHaveZxid: false,
  watchModesCoexist: false,
  findsWatchesOfAll: true,
  malformedTakesZxid: true,
};

const of380: ServiceRules = {
  ...of385,
  takesLoneCheck: true,
  existsNeedsRead: false,
  eventsNeedRead: false,
  multiKeepsTypes: false,
};

const since36: readonly RequestType[] = [
  'addWatch',
  'setWatches2',
  'multiRead',
  'getEphemerals',
  'getAllChildrenNumber',
  'whoAmI',
];

const of359: ServiceRules = {
  ...of380,
  unknown: since36,
  deleteLooksFirst: true,
  identitySet: false,
  findsWatchesOfAll: false,
  hardQuotas: false,
  closeListsPaths: false,
  readOnlyIsLocal: false,
};

const of34: ServiceRules = {
  ...of359,
  localSessions: false,
  listsAreProtected: false,
  unknown: [
    ...since36,
    'reconfig',
    'create2',
    'createContainer',
    'createTTL',
    'deleteContainer',
    'checkWatches',
    'removeWatches',
  ],
};

const of392: ServiceRules = { ...of393, takesLoneCheck: true };
const of384: ServiceRules = { ...of385, takesLoneCheck: true };
const of37: ServiceRules = { ...of380, multiKeepsTypes: true };
const of36: ServiceRules = { ...of380, unknown: ['whoAmI'], hardQuotas: false, readOnlyIsLocal: false };
const of3414: ServiceRules = { ...of34, listsAreProtected: true };

const rules: Readonly<Record<ModelledRelease, ServiceRules>> = {
  '3.4.5': of34,
  '3.4.6': of34,
  '3.4.9': of34,
  '3.4.14': of3414,
  '3.5.5': of359,
  '3.5.6': of359,
  '3.5.7': of359,
  '3.5.8': of359,
  '3.5.9': of359,
  '3.5.10': of359,
  '3.6.2': of36,
  '3.6.4': of36,
  '3.7.2': of37,
  '3.8.0': of380,
  '3.8.1': of380,
  '3.8.3': of37,
  '3.8.4': of384,
  '3.8.5': of385,
  '3.8.6': of385,
  '3.9.1': { ...of392, existsNeedsRead: false, eventsNeedRead: false },
  '3.9.2': of392,
  '3.9.3': of393,
  '3.9.4': of395,
  '3.9.5': of395,
  '3.10.0': of3100,
};

export const serviceRulesOf = rulesByRelease(rules, 'ofRequests');

/** What a server is configured to do, in `zoo.cfg` or by a system property. */
export interface ServiceSettings {
  readonly rules: ServiceRules;
  /** `zookeeper.extendedTypesEnabled`: whether TTL nodes can be made. */
  readonly extendedTypes: boolean;
  /** `zookeeper.enforceQuota`. */
  readonly enforceQuota: boolean;
  /** `zookeeper.skipACL`. */
  readonly skipAcl: boolean;
  /** `zookeeper.DigestAuthenticationProvider.superDigest`; null: there is no superuser. */
  readonly superDigest: string | null;
  /** `reconfigEnabled`. */
  readonly reconfigEnabled: boolean;
  /** Only for the checks of a `reconfig`, and not of a server that runs alone. */
  readonly leader?: LeaderMembers;
  /** `jute.maxbuffer`: no frame may be longer. */
  readonly frameBytesMax: number;
  /** Only with the variant `multi-not-undone`. */
  readonly keepsPartsOfFailedMulti?: boolean;
  /** Only with the variant `version-of-applied-znode`. */
  readonly ignoresPendingVersion?: boolean;
}

/** What the checks of a reconfig need to know of the leader. */
export interface LeaderMembers {
  readonly active: Membership;
  readonly seen: Membership;
  /** The leader, and the followers that get its proposals and have answered in time. */
  readonly synced: readonly number[];
  readonly standaloneEnabled: boolean;
  readonly takesSecurePort: boolean;
  readonly variants: Variants;
}
