/** What is dangerous about a configuration, whatever happens to it. */
import { isLoopback, isSameHost } from '../../../model/configuration/zooCfg/address.ts';
import { readZooCfg } from '../../../model/configuration/zooCfg/index.ts';
import { duration } from '../../text/format.ts';
import type { ReadConfiguration } from './readConfiguration.ts';
import { lineWith, type Place, type SourcedLine, type Texts } from './sourced.ts';
import { configurationText } from './texts.ts';

export interface Risk extends Texts {
  readonly id: string;
  /** Null where the risk is that a key is missing. */
  readonly place: Place | null;
  /** It needs no fault and takes months: the ensemble is sound all the same. */
  readonly isSlow?: true;
}

const TEMPORARY = /^(?:\/tmp|\/var\/tmp|\/dev\/shm|\/private\/tmp|\/run)(?:\/|$)|[\\/]te?mp(?:[\\/]|$)/i;
/** Clients give up long before. */
const LONG_LIMIT_MS = 600_000;
const LONG_SYNC_MS = 40_000;
/** Ordinary pauses of a JVM are as long. */
const SHORT_SYNC_MS = 2_000;

/** @param texts - Of `ensemble.zooCfg`, after the changes of the command line. */
export function risksOf(
  { sources, isListOnly }: ReadConfiguration,
  texts: readonly string[],
): readonly Risk[] {
  const all = texts.flatMap((text, index) => risksIn(text, sources[index] ?? []));
  return all.filter(
    ({ id }, index) =>
      all.findIndex((risk) => risk.id === id) === index && !(isListOnly && id === 'noPurging'),
  );
}

function risksIn(zooCfg: string, lines: readonly SourcedLine[]): readonly Risk[] {
  const { settings, servers, isHierarchical } = readZooCfg({ zooCfg });
  const { tickTimeMs, initLimitTicks, syncLimitTicks } = settings;
  const voters = servers.filter(({ role }) => role === 'participant');
  const hosts = voters.map(({ addresses }) => addresses[0]?.host ?? '');
  const isQuorum = voters.length > 1;
  const ticks = (count: number): string => duration(count * tickTimeMs * 1_000);
  const temporary = (['dataDir', 'dataLogDir'] as const).find((key) => TEMPORARY.test(settings[key] ?? ''));
  const risk = (id: string, key: string, texts: Texts): Risk => {
    const line = key === '' ? undefined : lineWith(lines, key);
    return { id, place: line === undefined ? null : { file: line.file, line: line.line }, ...texts };
  };
  const found: readonly (Risk | false)[] = [
    settings.forceSync === 0 && risk('forceSync', 'forceSync', configurationText('forceSync')),
    !isQuorum && risk('oneServer', '', configurationText('oneServer')),
    voters.length === 2 && !isHierarchical && risk('twoServers', '', configurationText('twoServers')),
    isQuorum &&
      hosts.every((host) => isLoopback(host) || isSameHost(host, hosts[0] ?? '')) &&
      risk('oneMachine', '', configurationText('oneMachine')),
    temporary !== undefined &&
      risk('temporaryData', temporary, configurationText('temporaryData', { key: temporary })),
    isQuorum &&
      initLimitTicks * tickTimeMs > LONG_LIMIT_MS &&
      risk('longInitLimit', 'initLimit', configurationText('longInitLimit', { time: ticks(initLimitTicks) })),
    isQuorum &&
      syncLimitTicks * tickTimeMs > LONG_SYNC_MS &&
      risk('longSyncLimit', 'syncLimit', configurationText('longSyncLimit', { time: ticks(syncLimitTicks) })),
    isQuorum &&
      syncLimitTicks * tickTimeMs < SHORT_SYNC_MS &&
      risk(
        'shortSyncLimit',
        'syncLimit',
        configurationText('shortSyncLimit', { time: ticks(syncLimitTicks) }),
      ),
    settings.autopurgePurgeIntervalHours <= 0 && {
      ...risk('noPurging', 'autopurge.purgeInterval', configurationText('noPurging')),
      isSlow: true,
    },
  ];
  return found.filter((one) => one !== false);
}
