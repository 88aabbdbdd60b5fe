/** Up to 0.6.0, a last zxid meant a log with nothing of earlier epochs. A stored run of such servers still begins with those logs. */
import { counterOf, epochOf, makeZxid, zxidAsPair } from '../../../model/index.ts';
import { IMPLIED_LOG_MAX } from '../../../model/server/initialDisk.ts';
import type { AuthoredInitialDisk } from '../../story/authored/authoredEnsemble.ts';
import type { Scenario } from '../../story/authored/scenario.ts';
import { changed } from '../../story/parts.ts';
import { listedServers } from '../../story/resolve/resolveEnsemble.ts';
import { readZxid, readZxidRange } from '../../story/syntax/zxidText.ts';

/** @returns 0 if the disk has none, or a wrong one, which resolving reports. */
function zxidOf({ zxid = 0 }: AuthoredInitialDisk): number {
  const read = readZxid(zxid);
  return typeof read === 'number' ? Math.max(0, read) : 0;
}

const zxidsOf = (disk: AuthoredInitialDisk): readonly number[] =>
  [disk.log ?? []]
    .flat()
    .map(readZxidRange)
    .flatMap((range) => ('id' in range ? [] : range.to))
    .concat(zxidOf(disk))
    .filter((zxid) => zxid > 0);

export function withEarlierLogs(story: Scenario): Scenario {
  const { servers: written } = story.ensemble;
  if (typeof written !== 'object') return story;
  const servers = listedServers({ servers: written });
  const firstEpoch = Math.min(...servers.flatMap((server) => zxidsOf(server.disk ?? server)).map(epochOf));
  const isContinued = (disk: AuthoredInitialDisk): boolean => {
    const counter = counterOf(zxidOf(disk));
    return (
      disk.log === undefined &&
      epochOf(zxidOf(disk)) > firstEpoch &&
      counter > 0 &&
      counter <= IMPLIED_LOG_MAX
    );
  };
  if (!servers.some((server) => isContinued(server.disk ?? server))) return story;
  const withLog = <Disk extends AuthoredInitialDisk>(disk: Disk): Disk => {
    const zxid = zxidOf(disk);
    const log = `${zxidAsPair(makeZxid(epochOf(zxid), 1))}-${zxidAsPair(zxid)}`;
    return isContinued(disk) ? { ...disk, log } : disk;
  };
  const logged = servers.map((server) =>
    server.disk === undefined ? withLog(server) : { ...server, disk: withLog(server.disk) },
  );
  return { ...story, ensemble: changed(story.ensemble, { servers: logged }) };
}
