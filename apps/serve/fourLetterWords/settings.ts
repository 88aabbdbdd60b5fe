/** `conf`, `envi` and `dirs`. Source: `ConfCommand`, `QuorumZooKeeperServer.dumpConf`, `EnviCommand`, `DirsCommand`. */
import { lineOf, membershipText, type Server } from '../../../model/index.ts';
import { usualAddresses } from '../../../model/configuration/membership.ts';
import { connectionsMaxOf } from '../../../scenarios/story/inputs/serviceForTests.ts';
import type { ServerInfo } from './serverInfo.ts';
import { versionOf } from './version.ts';
import { minorOf } from './words.ts';

/** The disks are simulated: the directory does not exist. */
const DIRECTORY = '/simulated/version-2';

export function conf({ state, port }: ServerInfo): string {
  const { config, release, id } = state;
  const { tickTime, isStandalone } = config;
  const minor = minorOf(release.name);
  const ofServer = {
    clientPort: port.port,
    ...(minor >= 5 ? { secureClientPort: -1 } : {}),
    dataDir: DIRECTORY,
    ...(minor >= 5 ? { dataDirSize: 0 } : {}),
    dataLogDir: DIRECTORY,
    ...(minor >= 5 ? { dataLogSize: 0 } : {}),
    tickTime,
    maxClientCnxns: connectionsMaxOf(config) ?? 0,
    minSessionTimeout: config.minSessionTimeout ?? 2 * tickTime,
    maxSessionTimeout: config.maxSessionTimeout ?? 20 * tickTime,
    ...(minor >= 6 ? { clientPortListenBacklog: -1 } : {}),
    serverId: isStandalone ? 0 : id,
  };
  return `${linesOf(ofServer)}${isStandalone ? '' : ofMember(state)}`;
}

function ofMember({ id, config, role, release }: Readonly<Server>): string {
  const { initLimit, syncLimit, observers } = config;
  const [own] = (lineOf(config.membership, id) ?? usualAddresses(id)).addresses;
  const peerType = role.kind === 'observing' || observers.includes(id) ? 1 : 0;
  const settings = linesOf({
    initLimit,
    syncLimit,
    electionAlg: 3,
    electionPort: own?.electionPort ?? 0,
    quorumPort: own?.quorumPort ?? 0,
    peerType,
  });
  if (minorOf(release.name) < 5) return settings;
  return `${settings}membership: \n${membershipText(config.membership)}`;
}

export const envi = ({ state, port }: ServerInfo): string =>
  `Environment:\n${linesOf({ 'zookeeper.version': versionOf(state.release.name), ...port.environment })}`;

export const dirs = (): string => 'datadir_size: 0\nlogdir_size: 0\n';

const linesOf = (values: Readonly<Record<string, string | number>>): string =>
  Object.entries(values)
    .map(([key, value]) => `${key}=${value}\n`)
    .join('');
