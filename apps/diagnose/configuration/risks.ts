/** What is dangerous about a configuration, whatever happens to it. */
import { isLoopback, isSameHost, isWildcard } from '../../../model/configuration/zooCfg/address.ts';
import { readZooCfg } from '../../../model/configuration/zooCfg/index.ts';
import { readerOf } from '../../../model/configuration/zooCfg/propertyNames.ts';
import { isMembershipKey } from '../../../model/configuration/zooCfg/members.ts';
import { isSettingKey } from '../../../model/configuration/zooCfg/settings.ts';
import { nearestKey } from '../../../scenarios/text/mistakes/zooCfgWords.ts';
import { duration } from '../../../scenarios/text/format.ts';
import type { Release } from '../../../model/release.ts';
import { endOnHost } from './containers/storage.ts';
import { type Notice, notice, ofKind } from './notices.ts';
import {
  clientPartsOf,
  hostOf,
  idsIn,
  keyOf,
  lineWith,
  serverOf,
  type Settings,
  type SourcedLine,
  type Texts,
  valueIn,
  valueOf,
} from './sourced.ts';
import { configurationText } from './texts.ts';

export interface Risk extends Omit<Notice, 'kind' | 'subjects'> {
  /** It needs no fault and takes months: the ensemble is sound all the same. */
  readonly isSlow?: true;
  /** It follows from what the files do not say. */
  readonly isOfDefault?: boolean;
}

interface Read {
  readonly sources: readonly (readonly SourcedLine[])[];
  readonly isListOnly: boolean;
  readonly notices: readonly Notice[];
}

/** @returns What one file shows without a run: no port for clients, and what the model leaves out although a quorum depends on it. */
export function noticesOf({ lines, id }: Settings): readonly Notice[] {
  const servers = lines.filter((line) => serverOf(line) !== null);
  const isOn = (key: string): boolean => /^true$/i.test(valueIn(lines, key));
  const own = servers.filter((line) => id === serverOf(line) || !idsIn(lines).includes(id ?? -1));
  const hasPlainPort =
    lineWith(lines, 'clientPort') !== undefined || own.some((line) => clientPartsOf(line)[0] !== '');
  const outside = [...['sslQuorum', 'quorum.auth.enableSasl'].filter(isOn), 'oraclePath'].flatMap(
    (key) => lineWith(lines, key) ?? [],
  );
  const wildcard = servers.find(
    (line) => isOn('reconfigEnabled') && isWildcard(hostOf(line).replaceAll(/[[\]]/g, '')),
  );
  const commented = lines.filter(
    (line) => /^(?:dataDir|dataLogDir|forceSync)$/.test(keyOf(line)) && /\s#/.test(valueOf(line)),
  );
  const local = lines.find((line) =>
    isLoopback(
      keyOf(line) === 'clientPortAddress'
        ? valueOf(line)
        : (/^server\.[^;]*;\s*([^;]+):\d+(?:;|$)/.exec(line.text)?.[1] ?? 'other'),
    ),
  );
  const secure = lineWith(lines, 'secureClientPort') ?? own.find((line) => clientPartsOf(line)[1] !== '');
  // From 3.10.0 on, a secure port gets Netty unless the file names another class.
  const nettySpan = lineWith(lines, 'serverCnxnFactory') === undefined ? { until: '3.10.0' } : {};
  const misspelt = lines.flatMap((line) => {
    const meant = /[=:]/.test(line.text) ? keyMeantBy(keyOf(line)) : null;
    return meant === null || lineWith(lines, meant) !== undefined ? [] : { line, key: keyOf(line), meant };
  });
  return [
    ...(hasPlainPort || secure !== undefined
      ? []
      : [notice('failure', servers[0] ?? null, 'noClientPort', { isListed: servers.length > 0 })]),
    ...(servers.length > 1
      ? outside.map((line) => notice('unsimulated', line, 'notSimulated', { key: keyOf(line) }))
      : []),
    ...(wildcard !== undefined && servers.length > 1
      ? [notice('unsimulated', wildcard, 'wildcardReconfig', { key: 'reconfigEnabled' })]
      : []),
    ...commented.map((line) => notice('risk', line, 'comment', { key: keyOf(line) })),
    ...(secure !== undefined && !valueIn(lines, 'serverCnxnFactory').includes('Netty')
      ? [
          {
            ...notice('unsimulated', secure, 'secureWithoutNetty', { key: 'secureClientPort' }),
            ...nettySpan,
          },
        ]
      : []),
    ...(secure !== undefined && !hasPlainPort
      ? [notice('unsimulated', secure, 'secureOnly', { key: 'secureClientPort' })]
      : []),
    ...(local !== undefined && servers.some((line) => !isLoopback(hostOf(line)))
      ? [notice('risk', local, 'localClients')]
      : []),
    ...misspelt.slice(0, 1).map(({ line }) => notice('risk', line, 'misspelt', { keys: misspelt })),
  ];
}

/** @returns The key of ZooKeeper that a line has missed by a letter or two, by its case, or by a `zookeeper.` before it. */
function keyMeantBy(key: string): string | null {
  if (key === 'version' || isSettingKey(key) || isMembershipKey(key) || readerOf(key) !== 'none') return null;
  const nearest = nearestKey(key);
  return nearest !== null && (key.endsWith(nearest) || Math.abs(key.length - nearest.length) <= 2)
    ? nearest
    : null;
}

/** The runs have disks that keep what was synced. With such a risk, their power failure shows nothing. */
export const isOfLostData = ({ id }: Risk): boolean =>
  ['temporaryData', 'ephemeralData', 'dataInMemory', 'dataWithoutVolume'].includes(id);

/** Clients give up long before. */
const LONG_LIMIT_MS = 600_000;
const LONG_SYNC_MS = 40_000;
/** Ordinary pauses of a JVM are as long. */
const SHORT_SYNC_MS = 2_000;

/** @param texts - Of `ensemble.zooCfg`, after the changes of the command line. */
export function risksOf(
  { sources, isListOnly, notices }: Read,
  texts: readonly string[],
  release: Release,
): readonly Risk[] {
  if (ofKind(notices, 'unread').length > 0) return [];
  const hasDoubt = ofKind(notices, 'doubt').length > 0;
  const all: readonly Risk[] = [
    ...ofKind(notices, 'loss', 'hazard', 'risk'),
    ...texts.flatMap((text, index) => risksIn(text, sources[index] ?? [], release)),
  ];
  return all
    .filter(
      ({ id, isOfDefault }) => !(isListOnly && id === 'noPurging') && !(hasDoubt && isOfDefault === true),
    )
    .filter(({ id }, index, kept) => kept.findIndex((risk) => risk.id === id) === index);
}

function risksIn(zooCfg: string, lines: readonly SourcedLine[], release: Release): readonly Risk[] {
  const { settings, servers, isHierarchical, groups, weights } = readZooCfg({ zooCfg, release });
  const { tickTimeMs, initLimitTicks, syncLimitTicks } = settings;
  const voters = servers.filter(({ role }) => role === 'participant');
  const hosts = voters.map(({ addresses }) => addresses[0]?.host ?? '');
  const isQuorum = voters.length > 1;
  const counting = groups.filter((group) =>
    group.servers.some((id) => weights.find(({ server }) => server === id)?.weight !== 0),
  );
  const temporary = (['dataDir', 'dataLogDir'] as const).find(
    (key) => endOnHost(settings[key] ?? '') === 'cleaning',
  );
  const risk = (id: string, key: string, texts: Texts): Risk => {
    const line = key === '' ? undefined : lineWith(lines, key);
    const isOfDefault = line === undefined ? key !== '' || servers.length === 0 : line.isDefault === true;
    return {
      id,
      place: line === undefined ? null : { file: line.file, line: line.line },
      isOfDefault,
      ...texts,
    };
  };
  const [initMs, syncMs] = [initLimitTicks * tickTimeMs, syncLimitTicks * tickTimeMs];
  const ofLimit = (id: 'longInitLimit' | 'longSyncLimit' | 'shortSyncLimit', key: string, ms: number) =>
    isQuorum && risk(id, key, configurationText(id, { time: duration(ms * 1_000) }));
  const found: readonly (Risk | false)[] = [
    settings.forceSync === 0 && risk('forceSync', 'forceSync', configurationText('forceSync')),
    !isQuorum && risk('oneServer', '', configurationText('oneServer')),
    voters.length === 2 && !isHierarchical && risk('twoServers', '', configurationText('twoServers')),
    counting.length === 2 && risk('twoGroups', '', configurationText('twoGroups')),
    isQuorum &&
      hosts.every((host) => isLoopback(host) || isSameHost(host, hosts[0] ?? '')) &&
      risk('oneMachine', '', configurationText('oneMachine')),
    temporary !== undefined &&
      risk('temporaryData', temporary, configurationText('temporaryData', { key: temporary })),
    initMs > LONG_LIMIT_MS && ofLimit('longInitLimit', 'initLimit', initMs),
    syncMs > LONG_SYNC_MS && ofLimit('longSyncLimit', 'syncLimit', syncMs),
    syncMs < SHORT_SYNC_MS && ofLimit('shortSyncLimit', 'syncLimit', syncMs),
    settings.autopurgePurgeIntervalHours <= 0 && {
      ...risk('noPurging', 'autopurge.purgeInterval', configurationText('noPurging')),
      isSlow: true,
    },
  ];
  return found.filter((one) => one !== false);
}
