/**
 * How the parser of `zoo.cfg` differs between releases.
 *
 * Source: `QuorumPeerConfig.parseProperties` in each tag from 3.4.5 to 3.10.0.
 */
import { isEarlier } from '../../releaseOrder.ts';
import type { Release } from '../../release.ts';
import type { SettingKey } from './settings.ts';

/** By the beginning of a key, the first release that knows it; the first match counts. Release 3.4.5 knows all other keys. */
const firstReleases: readonly (readonly [release: string, prefixes: readonly string[]])[] = [
  ['3.4.6', ['syncEnabled', 'quorumListenOnAllIPs']],
  ['3.4.10', ['quorum.auth.', 'quorum.cnxn.']],
  ['3.5.0', ['dynamicConfigFile', 'localSessions', 'standaloneEnabled']],
  ['3.5.1', ['secureClientPort']],
  ['3.5.3', ['reconfigEnabled']],
  ['3.5.5', ['sslQuorum', 'portUnification']],
  ['3.5.10', ['jvm.pause.']],
  ['3.6.0', ['clientPortListenBacklog', 'connectToLearnerMasterLimit', 'observerMasterPort']],
  ['3.6.0', ['metricsProvider.', 'multiAddress.']],
  ['3.8.0', ['oraclePath']],
];

/** @returns The later release that first reads a key; null if this release reads it. */
export function laterReaderOf(key: SettingKey, release: Release): string | null {
  const [first] =
    firstReleases.find(([, prefixes]) => prefixes.some((prefix) => key.startsWith(prefix))) ?? [];
  return first !== undefined && isEarlier(release, first) ? first : null;
}

/** Whether a flag must be `true` or `false`. Otherwise any other word means false. */
export const isStrictFlag = (key: SettingKey, release: Release): boolean =>
  key === 'standaloneEnabled' || key === 'reconfigEnabled' || !isEarlier(release, '3.7.0');

/** Whether the election algorithms 0, 1 and 2 exist. */
export const hasOldElections = (release: Release): boolean => isEarlier(release, '3.6.0');

/** Whether the parser looks at the form of a directory's path. */
export const checksPaths = (release: Release): boolean => !isEarlier(release, '3.5.0');

/** Whether `autopurge.purgeInterval` may have a unit (ZOOKEEPER-4829). */
export const takesUnits = (release: Release): boolean => !isEarlier(release, '3.10.0');
