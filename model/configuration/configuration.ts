/** Makes the configuration of each server from what a story says about its ensemble. */
import { assert } from '../../sim/index.ts';
import type {
  Configuration,
  EnsembleConfig,
  EnsembleServer,
  OwnZooCfg,
  ServiceOptions,
} from './ensembleConfig.ts';
import { flagsOf } from './flags.ts';
import { processConfigurationOf } from './processSettings.ts';
import type { LearnerType } from './learnerType.ts';
import { inBucketOrder, type Membership, usualAddresses } from './membership.ts';
import type { QuorumGroup, QuorumSystem } from './quorum.ts';
import { openBugs, type VariantName, variantsNamed, withVariants } from '../bugs/variants.ts';
import type { ServerLine } from './zooCfg/serverLine.ts';
import { epochOf, isZxid, makeZxid, type Zxid } from '../zxid.ts';
import { mapped } from '../../sim/data/mapped.ts';

export * from './ensembleConfig.ts';

const noOptions: ServiceOptions = {
  superDigest: null,
  readOnlyMode: false,
  reconfigEnabled: false,
  clientAddress: null,
};

function serviceOf({ service = noOptions, superDigest, eventsNeedRead }: EnsembleConfig): ServiceOptions {
  const options = superDigest === undefined ? service : { ...service, superDigest };
  return eventsNeedRead ? { ...options, eventsNeedRead } : options;
}

const COMMIT_LOG_COUNT = 500;

/** @throws RangeError when a variant has no such name. */
export function configurationOf(config: EnsembleConfig): Configuration {
  const ids = config.servers.map(({ id }) => id);
  assert(new Set(ids).size === ids.length, 'no two servers have the same sid');
  assert(config.servers.every(isConsistentDisk), 'epoch of the last zxid ≤ currentEpoch ≤ acceptedEpoch');
  const isDynamic =
    config.reconfigEnabled === undefined && (config.isDynamic ?? config.service?.reconfigEnabled ?? false);
  const hasOneList = config.servers.every(({ isSpare, zooCfg }) => isSpare ?? zooCfg?.servers === undefined);
  const membership = membershipOf(config, isDynamic && hasOneList ? FIRST_VERSION : 0);
  return inOneShape({
    membership,
    quorum: membership.quorum,
    observers: membership.observers,
    existing: ids,
    source: null,
    misaddressed: [],
    wrongQuorumPorts: [],
    hidesAddress: false,
    isOwn: false,
    tickTime: config.tickTime,
    initLimit: config.initLimit,
    syncLimit: config.syncLimit,
    cnxTimeout: config.cnxTimeout,
    leavingMs: config.leavingMs ?? [0, 0],
    release: config.release,
    startupMs: config.startupMs ?? 0,
    listeningMs: config.listeningMs ?? config.startupMs ?? 0,
    commitLogCount: Math.max(COMMIT_LOG_COUNT, config.commitLogCount ?? COMMIT_LOG_COUNT),
    snapCount: Math.max(2, config.snapCount ?? 100_000),
    snapshotSizeFactor: config.snapshotSizeFactor ?? 0.33,
    connectToLearnerMasterLimit: config.connectToLearnerMasterLimit || config.initLimit,
    connectRetryMs: config.leaderConnectDelayDuringRetryMs ?? null,
    minNotificationInterval: config.minNotificationInterval ?? 200,
    maxNotificationInterval: config.maxNotificationInterval ?? 60_000,
    maxTimeToWaitForEpoch: config.maxTimeToWaitForEpoch ?? -1,
    electionPortBindRetry: config.electionPortBindRetry ?? 3,
    minSessionTimeout: config.minSessionTimeout ?? null,
    maxSessionTimeout: config.maxSessionTimeout ?? null,
    maxClientCnxns: config.maxClientCnxns ?? null,
    process: processConfigurationOf(config),
    isNewEnsemble: config.servers.every(hasNoData),
    counterMax: config.counterMax ?? 4_294_967_294,
    isStandalone: config.standalone ?? false,
    extendedTypes: config.extendedTypesEnabled ?? config.service !== undefined,
    service: serviceOf(config),
    variants: variantsNamed(
      config.bugs === 'as-released' ? [...config.variants, ...openBugs] : config.variants,
    ),
    rules: config.rules ?? null,
    ...flagsOf(config),
    reconfigEnabled: config.reconfigEnabled ?? isDynamic,
  });
}

/** V8 gives the result of each spread a shape of its own, and the rules read a configuration at every step. A literal has one shape. */
const inOneShape = (config: Configuration): Configuration => ({
  membership: config.membership,
  quorum: config.quorum,
  observers: config.observers,
  existing: config.existing,
  source: config.source,
  misaddressed: config.misaddressed,
  wrongQuorumPorts: config.wrongQuorumPorts,
  hidesAddress: config.hidesAddress,
  isOwn: config.isOwn,
  tickTime: config.tickTime,
  initLimit: config.initLimit,
  syncLimit: config.syncLimit,
  cnxTimeout: config.cnxTimeout,
  leavingMs: config.leavingMs,
  release: config.release,
  startupMs: config.startupMs,
  listeningMs: config.listeningMs,
  commitLogCount: config.commitLogCount,
  snapCount: config.snapCount,
  snapshotSizeFactor: config.snapshotSizeFactor,
  connectToLearnerMasterLimit: config.connectToLearnerMasterLimit,
  connectRetryMs: config.connectRetryMs,
  minNotificationInterval: config.minNotificationInterval,
  maxNotificationInterval: config.maxNotificationInterval,
  maxTimeToWaitForEpoch: config.maxTimeToWaitForEpoch,
  electionPortBindRetry: config.electionPortBindRetry,
  minSessionTimeout: config.minSessionTimeout,
  maxSessionTimeout: config.maxSessionTimeout,
  maxClientCnxns: config.maxClientCnxns,
  process: config.process,
  isNewEnsemble: config.isNewEnsemble,
  counterMax: config.counterMax,
  isStandalone: config.isStandalone,
  extendedTypes: config.extendedTypes,
  service: config.service,
  variants: config.variants,
  rules: config.rules,
  tcpKeepAlive: config.tcpKeepAlive,
  forceSync: config.forceSync,
  snapshotTrustEmpty: config.snapshotTrustEmpty,
  dbAutocreate: config.dbAutocreate,
  leaderServes: config.leaderServes,
  skipACL: config.skipACL,
  enforceQuota: config.enforceQuota,
  localSessionsEnabled: config.localSessionsEnabled,
  localSessionsUpgradingEnabled: config.localSessionsUpgradingEnabled,
  reconfigEnabled: config.reconfigEnabled,
  standaloneEnabled: config.standaloneEnabled,
  quorumListenOnAllIPs: config.quorumListenOnAllIPs,
});

/** What the first leader of a new ensemble makes of version 0. */
export const FIRST_VERSION = makeZxid(1, 0);

/** Real clients connect to the addresses that they read here, so an ensemble that serves them lists only those that it was given. */
function membershipOf({ servers, addresses, service }: EnsembleConfig, version: Zxid): Membership {
  const lines = mapped(
    servers.filter(({ isSpare }) => isSpare !== true),
    ({ id, role }): ServerLine => {
      const given = addresses?.[id];
      const { addresses: own, client } = given ?? usualAddresses(id);
      return {
        id,
        role,
        addresses: own,
        client: given === undefined && service !== undefined ? null : client,
      };
    },
  );
  return {
    version,
    servers: inBucketOrder(lines, ({ id }) => id),
    quorum: quorumSystemOf(servers),
    observers: idsOf(servers, 'observer'),
  };
}

/** @returns What a server knows that has another active configuration. Its lines replace any wrong address. */
export const withActive = (config: Configuration, membership: Membership): Configuration =>
  inOneShape({
    ...config,
    membership,
    quorum: membership.quorum,
    observers: membership.observers,
    misaddressed: [],
    wrongQuorumPorts: [],
  });

/** @returns What a server knows whose release has these bugs. */
export const withOwnBugs = (config: Configuration, bugs: readonly VariantName[]): Configuration =>
  bugs.length === 0 ? config : inOneShape({ ...config, variants: withVariants(config.variants, bugs) });

/** @returns What a server knows that has a `zoo.cfg` of its own. */
export function ownConfigurationOf(ensemble: EnsembleConfig, own: OwnZooCfg): Configuration {
  const { misaddressed = [], wrongQuorumPorts = [], hidesAddress = false, ...others } = own;
  const ofFile = configurationOf({ ...ensemble, ...others });
  const membership = own.servers === undefined ? ofFile.membership : { ...ofFile.membership, version: 0 };
  const existing = ensemble.servers.map(({ id }) => id);
  return inOneShape({
    ...ofFile,
    membership,
    existing,
    source: own,
    misaddressed,
    wrongQuorumPorts,
    hidesAddress,
    isOwn: true,
  });
}

/** Source: `QuorumPeerConfig.createQuorumVerifier`: hierarchical as soon as a group or a weight is named. */
export function quorumSystemOf(servers: readonly EnsembleServer[]): QuorumSystem {
  const voters = idsOf(servers, 'participant');
  const isHierarchical = servers.some(({ weight, group }) => weight !== undefined || group !== undefined);
  if (!isHierarchical) return { kind: 'majority', voters };
  const participants = servers.filter(({ id }) => voters.includes(id));
  const groupNumbers = [...new Set(participants.map(({ group }) => group ?? 1))].sort((a, b) => a - b);
  const groups = mapped(
    groupNumbers,
    (number): QuorumGroup => ({
      group: number,
      members: mapped(
        participants.filter(({ group }) => (group ?? 1) === number),
        ({ id, weight }) => ({ sid: id, weight: weight ?? 1 }),
      ).sort((a, b) => a.sid - b.sid),
    }),
  );
  return { kind: 'hierarchical', voters, groups };
}

/** Else the process would refuse to start (`QuorumPeer.loadDataBase`). */
export function isConsistentDisk({ disk = {} }: EnsembleServer): boolean {
  const { zxid = 0, currentEpoch = 0, acceptedEpoch = currentEpoch } = disk;
  return isZxid(zxid) && epochOf(zxid) <= currentEpoch && currentEpoch <= acceptedEpoch;
}

export const hasNoData = ({ disk = {} }: EnsembleServer): boolean =>
  (disk.zxid ?? 0) === 0 && (disk.currentEpoch ?? 0) === 0 && disk.log === undefined;

const idsOf = (servers: readonly EnsembleServer[], role: LearnerType): readonly number[] =>
  mapped(
    servers.filter((server) => server.role === role && server.isSpare !== true),
    ({ id }) => id,
  ).sort((a, b) => a - b);
