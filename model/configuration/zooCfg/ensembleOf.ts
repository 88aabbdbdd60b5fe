/** What a story says about an ensemble, from what a server reads in its files. */
import { flagDefaults, type FlagName, flagNames, type Flags, flagsOf } from '../flags.ts';
import { rulesOf } from '../../bugs/ownRules.ts';
import type { Release } from '../../release.ts';
import { assert } from '../../../sim/index.ts';
import type {
  EnsembleConfig,
  EnsembleServer,
  ListedMember,
  OwnZooCfg,
  SharedSettings,
} from '../configuration.ts';
import { isLoopback, isWildcard } from './address.ts';
import type { ErrorId, ErrorParams } from './problem.ts';
import type { ServerLine } from './serverLine.ts';
import { settingRows } from './settings.ts';
import { propertyRows } from './systemProperties.ts';
import type { ZooCfg, ZooCfgSettings } from './zooCfg.ts';

/** What is said of an ensemble in `zoo.cfg`; the rest belongs to the story. */
export type ZooCfgEnsemble = Omit<EnsembleConfig, 'startupMs' | 'listeningMs' | 'clients' | 'counterMax'>;

type RequiredNumber = 'tickTime' | 'initLimit' | 'syncLimit' | 'cnxTimeout';

type OptionalNumber =
  | 'connectToLearnerMasterLimit'
  | 'commitLogCount'
  | 'snapCount'
  | 'snapshotSizeFactor'
  | 'leaderConnectDelayDuringRetryMs'
  | 'minNotificationInterval'
  | 'maxNotificationInterval'
  | 'maxTimeToWaitForEpoch'
  | 'electionPortBindRetry'
  | 'minSessionTimeout'
  | 'maxSessionTimeout'
  | 'maxClientCnxns';

type NumberSetting = {
  [Name in keyof ZooCfgSettings]: ZooCfgSettings[Name] extends number ? Name : never;
}[keyof ZooCfgSettings];

interface Field {
  readonly setting: NumberSetting;
  /** In the file. */
  readonly key: string;
  readonly min: number;
  readonly max: number;
  /** What a server that runs alone has, for which it does not matter: as in the file that comes with ZooKeeper. */
  readonly alone?: number;
}

const MS_MAX = 3_600_000;
const TICKS_MAX = 1_000_000;
const INT32_MAX = 2_147_483_647;

/** The numbers that the model follows, and the range it takes. */
const sharedFields: Readonly<Record<RequiredNumber | OptionalNumber, Field>> = {
  tickTime: { setting: 'tickTimeMs', key: 'tickTime', min: 1, max: MS_MAX },
  initLimit: { setting: 'initLimitTicks', key: 'initLimit', min: 1, max: TICKS_MAX, alone: 10 },
  syncLimit: { setting: 'syncLimitTicks', key: 'syncLimit', min: 1, max: TICKS_MAX, alone: 5 },
  cnxTimeout: { setting: 'cnxTimeoutMs', key: 'cnxTimeout', min: 1, max: MS_MAX },
  connectToLearnerMasterLimit: {
    setting: 'connectToLearnerMasterLimitTicks',
    key: 'connectToLearnerMasterLimit',
    min: 0,
    max: TICKS_MAX,
  },
  commitLogCount: { setting: 'commitLogCount', key: 'commitLogCount', min: 500, max: INT32_MAX },
  snapCount: { setting: 'snapCount', key: 'snapCount', min: 2, max: INT32_MAX },
  snapshotSizeFactor: { setting: 'snapshotSizeFactor', key: 'snapshotSizeFactor', min: -INT32_MAX, max: 1 },
  leaderConnectDelayDuringRetryMs: {
    setting: 'leaderConnectDelayDuringRetryMs',
    key: 'leaderConnectDelayDuringRetryMs',
    min: 0,
    max: MS_MAX,
  },
  minNotificationInterval: {
    setting: 'minNotificationIntervalMs',
    key: 'fastleader.minNotificationInterval',
    min: 1,
    max: MS_MAX,
  },
  maxNotificationInterval: {
    setting: 'maxNotificationIntervalMs',
    key: 'fastleader.maxNotificationInterval',
    min: 1,
    max: MS_MAX,
  },
  maxTimeToWaitForEpoch: {
    setting: 'maxTimeToWaitForEpochMs',
    key: 'leader.maxTimeToWaitForEpoch',
    min: -INT32_MAX,
    max: INT32_MAX,
  },
  electionPortBindRetry: {
    setting: 'electionPortBindRetry',
    key: 'electionPortBindRetry',
    min: 0,
    max: INT32_MAX,
  },
  minSessionTimeout: {
    setting: 'minSessionTimeoutMs',
    key: 'minSessionTimeout',
    min: -INT32_MAX,
    max: INT32_MAX,
  },
  maxSessionTimeout: {
    setting: 'maxSessionTimeoutMs',
    key: 'maxSessionTimeout',
    min: -INT32_MAX,
    max: INT32_MAX,
  },
  maxClientCnxns: {
    setting: 'maxClientConnectionsPerAddress',
    key: 'maxClientCnxns',
    min: -INT32_MAX,
    max: INT32_MAX,
  },
};

/** Properties of the Java process are numbers. */
const isSet = (value: number | boolean): boolean => value === 1 || value === true;

/** @returns The flags that are not as they are by default. */
function flagsIn({ settings }: ZooCfg): Partial<Flags> {
  const set = flagNames.filter((name) => isSet(settings[name]) !== flagDefaults[name]);
  return Object.fromEntries(set.map((name) => [name, !flagDefaults[name]]));
}

/** @returns The key in `zoo.cfg` of a setting that a story names otherwise; null if the file has none. */
export const fileKeyOf = (setting: string): string | null =>
  Object.entries(sharedFields).find(([name]) => name === setting)?.[1].key ??
  (isFlag(setting) ? keyOfFlag(setting) : null);

const keyOfFlag = (flag: FlagName): string =>
  flag in settingRows ? flag : propertyRows[flag as 'skipACL'].key;

/** @returns The name in a story of what `zoo.cfg` calls `key`; null if a story cannot set it. */
export const settingOfFileKey = (key: string): string | null =>
  [...Object.keys(sharedFields), ...flagNames].find((setting) => fileKeyOf(setting) === key) ?? null;

/** @returns The word for a value in `zoo.cfg`: some keys want `yes` and `no`. */
export function fileValueOf(setting: string, value: unknown): string {
  const isYesOrNo = setting === 'forceSync' || setting === 'leaderServes' || setting === 'skipACL';
  return isYesOrNo ? (value === true ? 'yes' : 'no') : String(value);
}

const isFlag = (setting: string): setting is FlagName => flagNames.some((name) => name === setting);

const REQUIRED: readonly string[] = ['tickTime', 'initLimit', 'syncLimit', 'cnxTimeout'];
export const ID_MAX = 255;
const WEIGHT_MAX = 1_000_000;

/**
 * @param files - What each server makes of its own; one or more.
 * @param named - Keys that any of the files names: settings that none names are left to the model.
 * @param release - Older ones dial a server at the address that it names, even at 0.0.0.0.
 * @returns An ensemble of fresh servers of that release. Its settings are those of the first file; a server with another `zoo.cfg`
 *   keeps that.
 */
export function ensembleOf(
  files: readonly ZooCfg[],
  named: ReadonlySet<string>,
  release: Release,
): ZooCfgEnsemble {
  const [first] = files;
  assert(first !== undefined, 'an ensemble has a server');
  const numbers = numbersOf(first, named);
  const members = new Map<number, ListedMember>();
  for (const file of files)
    for (const member of membersOf(file)) if (!members.has(member.id)) members.set(member.id, member);
  const all = [...members.values()].sort((a, b) => a.id - b.id);
  const isAlone = first.kind === 'standalone' && all.length === 1;
  return {
    servers: all.map((member) => {
      const file = files.find(({ myid }) => myid === member.id) ?? fileThatLists(member.id, files) ?? first;
      const own = differencesOf(file, { all, numbers, named, isAlone, files, id: member.id, release });
      return Object.keys(own).length === 0 ? member : { ...member, zooCfg: own };
    }),
    ...numbers,
    ...flagsIn(first),
    release,
    variants: [],
    ...(isAlone ? { standalone: true } : {}),
  };
}

/** @returns All that a `zoo.cfg` says which a server finds at a later start. */
export function wholeZooCfgOf(file: ZooCfg, id: number): OwnZooCfg {
  const named = new Set(Object.values(sharedFields).map(({ key }) => key));
  // Clients outside have no limit unless a file names one.
  if (!file.places.some(({ key }) => key === 'maxClientCnxns')) named.delete('maxClientCnxns');
  const misaddressed = misaddressedIn(file, id);
  return {
    servers: membersOf(file),
    ...numbersOf(file, named),
    ...flagsOf(flagsIn(file)),
    standalone: file.kind === 'standalone',
    ...(misaddressed.length === 0 ? {} : { misaddressed, wrongQuorumPorts: misaddressed }),
    ...(listsLoopback(file, id) && { listsLoopback: true }),
    ...(isHidden(file, id) ? { hidesAddress: true } : {}),
  };
}

const fileThatLists = (id: number, files: readonly ZooCfg[]): ZooCfg | undefined =>
  files.find((file) => membersOf(file).some((member) => member.id === id));

interface Common {
  readonly all: readonly ListedMember[];
  readonly numbers: SharedSettings;
  readonly named: ReadonlySet<string>;
  readonly isAlone: boolean;
  readonly files: readonly ZooCfg[];
  readonly id: number;
  readonly release: Release;
}

/** What the `zoo.cfg` of a server says that the ensemble as a whole does not. */
function differencesOf(
  file: ZooCfg,
  { all, numbers, named, isAlone, files, id, release }: Common,
): OwnZooCfg {
  const servers = membersOf(file);
  const ownAddress = misaddressedIn(file, id);
  const ports = otherPorts(file, files);
  const misaddressed = [
    ...ownAddress,
    ...ports.filter((port) => port.isElection).map(({ server }) => server),
  ];
  // Who reads 0.0.0.0 finds no leader there either.
  const wrongQuorumPorts = [
    ...ownAddress,
    ...ports.filter((port) => !port.isElection).map(({ server }) => server),
  ];
  const own = Object.entries(numbersOf(file, named)).filter(
    ([field, value]) => numbers[field as keyof SharedSettings] !== value,
  );
  // Only a server that others do not list, or list wrongly, needs to name its address.
  const isSought = files.some(
    (other) =>
      !membersOf(other).some((member) => member.id === id) || misaddressedIn(other, other.myid).includes(id),
  );
  return {
    ...(JSON.stringify(servers) === JSON.stringify(all) ? {} : { servers }),
    ...Object.fromEntries(own),
    ...Object.fromEntries(
      flagNames
        .filter((name) => file.settings[name] !== files[0]?.settings[name])
        .map((name) => [name, isSet(file.settings[name])]),
    ),
    ...(misaddressed.length === 0 ? {} : { misaddressed }),
    ...(wrongQuorumPorts.length === 0 ? {} : { wrongQuorumPorts }),
    ...((isSought || !rulesOf(release).skipsWildcards) && isHidden(file, id) ? { hidesAddress: true } : {}),
    ...(listsLoopback(file, id) && { listsLoopback: true }),
    ...(file.kind === 'standalone' && !isAlone ? { standalone: true } : {}),
  };
}

const membersOf = (file: ZooCfg): readonly ListedMember[] =>
  file.kind === 'standalone'
    ? [{ id: aloneId(file), role: 'participant' }]
    : file.servers.map(({ id, role }) => ({ id, role, ...placeInQuorum(file, id) }));

const numbersOf = (file: ZooCfg, named: ReadonlySet<string>): SharedSettings =>
  // The table names every field of these, and none is undefined.
  Object.fromEntries(
    Object.entries(sharedFields)
      .filter(([field, { key }]) => REQUIRED.includes(field) || named.has(key))
      .map(([field, row]) => [field, numberOf(file, row)]),
  ) as unknown as SharedSettings;

/**
 * Servers whose address leads back to the reader: 0.0.0.0 or localhost, unless all of them share one machine and have ports of their own.
 *
 * Source: `QuorumCnxManager.connectOne`, which dials what the list says.
 */
export function misaddressedIn({ kind, servers }: ZooCfg, reader: number | null): readonly number[] {
  const own = servers.find(({ id }) => id === reader);
  if (kind === 'standalone' || own === undefined) return [];
  return servers
    .filter(({ id, addresses }) => id !== reader && addresses.every((address) => isOwn(address, own)))
    .map(({ id }) => id);
}

interface OtherPort {
  readonly server: number;
  readonly isElection: boolean;
  /** In the list of the reader, and in the server's own file, where it listens. */
  readonly listed: number;
  readonly own: number;
}

/** @returns Ports at which a server expects another one that listens elsewhere. */
export function otherPorts(reader: ZooCfg, files: readonly ZooCfg[]): readonly OtherPort[] {
  if (reader.kind === 'standalone') return [];
  return reader.servers.flatMap(({ id: server, addresses: [listed] }) => {
    const file = files.find(({ myid, kind }) => myid === server && kind === 'quorum');
    const own = file?.servers.find(({ id }) => id === server)?.addresses[0];
    if (listed === undefined || own === undefined || server === reader.myid) return [];
    return [
      { server, isElection: true, listed: listed.electionPort, own: own.electionPort },
      { server, isElection: false, listed: listed.quorumPort, own: own.quorumPort },
    ].filter((port) => port.listed !== port.own);
  });
}

function isOwn(address: ServerLine['addresses'][number], own: ServerLine): boolean {
  if (!isLocal(address.host)) return false;
  return !own.addresses.some(
    ({ host, electionPort }) => isLocal(host) && electionPort !== address.electionPort,
  );
}

const isLocal = (host: string): boolean => isWildcard(host) || isLoopback(host);

const listsLoopback = ({ servers }: ZooCfg, own: number): boolean =>
  servers.length > 1 &&
  servers.some(({ id }) => id === own) &&
  servers.every(({ id, addresses }) =>
    addresses.every(({ host }) => (id === own ? isLoopback(host) : !isLocal(host))),
  );

/** Source: `InitialMessage.parse`, which skips wildcards. */
const isHidden = ({ servers }: ZooCfg, id: number): boolean =>
  servers.find((server) => server.id === id)?.addresses.every(({ host }) => isWildcard(host)) ?? false;

function numberOf({ kind, settings }: ZooCfg, { setting, alone = 0 }: Field): number {
  const value = settings[setting];
  return kind === 'standalone' && value === 0 ? alone : value;
}

/** A server that runs alone needs no number, but has one here. */
const aloneId = ({ servers, myid }: ZooCfg): number => servers[0]?.id ?? myid ?? 1;

function placeInQuorum(
  { isHierarchical, groups, weights, servers }: ZooCfg,
  id: number,
): Pick<EnsembleServer, 'group' | 'weight'> {
  const isVoter = servers.some((server) => server.id === id && server.role === 'participant');
  if (!isHierarchical || !isVoter) return {};
  const group = groups.find((other) => other.servers.includes(id))?.group;
  const weight = weights.find(({ server }) => server === id)?.weight;
  return { ...(group === undefined ? {} : { group }), ...(weight === undefined ? {} : { weight }) };
}

interface OutsideModel<Id extends ErrorId = ErrorId> {
  readonly id: Id;
  readonly params: ErrorParams[Id];
  /** The key that says so. */
  readonly key: string;
}

/** @returns What ZooKeeper would run and this model cannot. */
export function outsideModel(zooCfg: ZooCfg): readonly OutsideModel[] {
  const isAlone = zooCfg.kind === 'standalone';
  const ids = isAlone ? [] : zooCfg.servers.map(({ id }) => [`server.${id}`, id, 0, ID_MAX] as const);
  const weights = zooCfg.weights.map(
    ({ server, weight }) => [`weight.${server}`, weight, 0, WEIGHT_MAX] as const,
  );
  const numbers = Object.values(sharedFields).map(
    (row) => [row.key, numberOf(zooCfg, row), row.min, row.max] as const,
  );
  const ranges = [...ids, ...numbers, ...(isAlone ? [] : weights)]
    .filter(([, value, min, max]) => value < min || value > max)
    .map(
      ([key, value, min, max]) =>
        ({ id: 'zooCfg.outsideModel', key, params: { key, value, min, max } }) as const,
    );
  return isAlone ? ranges : [...ranges, ...groupsOutsideModel(zooCfg)];
}

/** Here a group is what its voters say. There it may hold others, whose weight counts and whose vote never comes. */
function groupsOutsideModel({ groups, servers, weights }: ZooCfg): readonly OutsideModel[] {
  const voters = servers.filter(({ role }) => role === 'participant').map(({ id }) => id);
  const found: OutsideModel[] = [];
  groups.forEach(({ group, servers: members }, index) => {
    const key = `group.${group}`;
    const stranger = members.find(
      (id) => !voters.includes(id) && weights.some(({ server, weight }) => server === id && weight !== 0),
    );
    if (stranger !== undefined)
      found.push({ id: 'zooCfg.groupMemberNotVoter', key, params: { server: stranger, group } });
    if (members.length === 0) found.push({ id: 'zooCfg.groupWithoutMembers', key, params: { group } });
    if (groups.findIndex((other) => other.group === group) !== index)
      found.push({ id: 'zooCfg.groupTwice', key, params: { group } });
  });
  return found;
}
