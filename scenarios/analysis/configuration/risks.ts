/** What is dangerous about a configuration, whatever happens to it. */
import { isLoopback, isSameHost } from '../../../model/configuration/zooCfg/address.ts';
import { readZooCfg } from '../../../model/configuration/zooCfg/index.ts';
import { duration } from '../../text/format.ts';
import type { ReadConfiguration } from './readConfiguration.ts';
import { lineWith, type Place, type SourcedLine, type Texts } from './sourced.ts';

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
  const risk = (id: string, key: string, en: string, zh: string): Risk => {
    const line = key === '' ? undefined : lineWith(lines, key);
    return { id, place: line === undefined ? null : { file: line.file, line: line.line }, en, 'zh-CN': zh };
  };
  const found: readonly (Risk | false)[] = [
    settings.forceSync === 0 &&
      risk(
        'forceSync',
        'forceSync',
        'forceSync=no: a power failure can lose writes that were answered. Remove the line',
        'forceSync=no：断电可能丢失已应答的写入。请删除这一行',
      ),
    !isQuorum &&
      risk(
        'oneServer',
        '',
        'One server: while it is down there is no service, and with its disk all data are lost. Run three servers',
        '只有一台服务器：它停机期间没有服务，磁盘损坏则数据全部丢失。请运行三台服务器',
      ),
    voters.length === 2 &&
      !isHierarchical &&
      risk(
        'twoServers',
        '',
        'Two servers: the loss of either stops the service. Run three servers',
        '只有两台服务器：失去任何一台都会停止服务。请运行三台服务器',
      ),
    isQuorum &&
      hosts.every((host) => isLoopback(host) || isSameHost(host, hosts[0] ?? '')) &&
      risk(
        'oneMachine',
        '',
        'All servers are on one machine, and fail together with it',
        '所有服务器都在同一台机器上，会随它一起失效',
      ),
    temporary !== undefined &&
      risk(
        'temporaryData',
        temporary,
        `${temporary} is a temporary directory: a reboot or a cleaning job deletes the data. Move it`,
        `${temporary} 是临时目录：重启或清理任务会删除数据。请换一个目录`,
      ),
    isQuorum &&
      initLimitTicks * tickTimeMs > LONG_LIMIT_MS &&
      risk(
        'longInitLimit',
        'initLimit',
        `initLimit counts ticks, not milliseconds: a leader without followers blocks the ensemble for ${ticks(initLimitTicks)}. 10 is usual`,
        `initLimit 的单位是 tick，不是毫秒：没有跟随者的领导者会使集群停顿 ${ticks(initLimitTicks)}。通常取 10`,
      ),
    isQuorum &&
      syncLimitTicks * tickTimeMs > LONG_SYNC_MS &&
      risk(
        'longSyncLimit',
        'syncLimit',
        `syncLimit × tickTime is ${ticks(syncLimitTicks)}: that long a lost leader goes unnoticed, and clients of a server that is cut off keep believing in their locks`,
        `syncLimit × tickTime 为 ${ticks(syncLimitTicks)}：失去领导者要这么久才被发现，被隔离服务器的客户端也会一直以为自己持有锁`,
      ),
    isQuorum &&
      syncLimitTicks * tickTimeMs < SHORT_SYNC_MS &&
      risk(
        'shortSyncLimit',
        'syncLimit',
        `syncLimit × tickTime is only ${ticks(syncLimitTicks)}: an ordinary pause of the JVM causes an election`,
        `syncLimit × tickTime 只有 ${ticks(syncLimitTicks)}：JVM 的一次普通暂停就会引发选举`,
      ),
    settings.autopurgePurgeIntervalHours <= 0 && {
      ...risk(
        'noPurging',
        'autopurge.purgeInterval',
        'Old snapshots and logs are never purged, and fill the disk. Set autopurge.purgeInterval=1, unless a job of yours removes them',
        '旧的快照和日志从不清理，最终会占满磁盘。除非另有任务清理，请设置 autopurge.purgeInterval=1',
      ),
      isSlow: true,
    },
  ];
  return found.filter((one) => one !== false);
}
