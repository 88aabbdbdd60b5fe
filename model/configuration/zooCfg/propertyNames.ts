/**
 * The properties that release 3.9.5 reads besides those of `settings.ts` and `systemProperties.ts`, without their `zookeeper.`: to tell a
 * setting that this model does not have from a typing mistake. ZooKeeper says nothing about either.
 */
import { propertyRows } from './systemProperties.ts';

const OTHERS = `
  4lw.commands.whitelist admin.commandURL admin.enableServer admin.forceHttps admin.httpVersion admin.idleTimeout
  admin.needClientAuth admin.portUnification admin.rateLimiterIntervalInMS admin.restore.enabled admin.serverAddress
  admin.serverPort admin.snapshot.enabled allowSaslFailedClients audit.enable audit.impl.class authProvider
  bitHashCacheSize client.certReload client.portUnification clientTcpKeepAlive closeSessionTxn.enabled
  commitProcessor.maxCommitBatchSize commitProcessor.maxReadBatchSize commitProcessor.numWorkerThreads
  commitProcessor.shutdownTimeout connection_throttle_decrease_ratio connection_throttle_drop_decrease
  connection_throttle_drop_increase connection_throttle_fill_count connection_throttle_fill_time
  connection_throttle_freeze_time connection_throttle_global_session_weight connection_throttle_local_session_weight
  connection_throttle_renew_session_weight connection_throttle_tokens connection_throttle_weight_enabled
  datadir.autocreate digest.enabled DigestAuthenticationProvider.digestAlg DigestAuthenticationProvider.enabled
  DigestAuthenticationProvider.superDigest electionPortBindRetry emulate353TTLNodes enableEagerACLCheck
  enforce.auth.enabled enforce.auth.schemes ensembleAuthName extendedTypesEnabled fips-mode flushDelay
  follower.skipLearnerRequestToNextProcessor forceSnapshotSync forward_learner_requests_to_commit_processor_disabled
  fsync.warningthresholdms globalOutstandingLimit intBufferStartingSizeBytes IPAuthenticationProvider.usexforwardedfor
  jmx.log4j.disable jmx.log4j.mbean jute.maxbuffer.extrasize kerberos.canonicalizeHostNames kerberos.minReLoginTimeMs
  kerberos.removeHostFromPrincipal kerberos.removeRealmFromPrincipal kinit largeRequestMaxBytes largeRequestThreshold
  leader.ackLoggingFrequency leader.closeSocketAsync leader.maxConcurrentDiffSyncs leader.maxConcurrentSnapSyncs
  learner.asyncSending learner.closeSocketAsync letAnySaslUserDoX maxBatchSize maxCnxns
  maxGetChildrenResponseCacheSize maxInProcessingDeadWatchers maxResponseCacheSize maxWriteQueuePollTime
  messageTracker.BufferSize messageTracker.Enabled netty.advancedFlowControl.enabled
  netty.server.earlyDropSecureConnectionHandshakes netty.server.outstandingHandshake.limit nio.directBufferBytes
  nio.numSelectorThreads nio.numWorkerThreads nio.sessionlessCnxnTimeout nio.shutdownTimeout observer.election.DelayMs
  observer.reconnectDelayMs observer.syncEnabled observerMaster.sizeLimit pathStats.delay pathStats.enabled
  pathStats.initialDelay pathStats.maxDepth pathStats.sampleRate pathStats.slotCapacity pathStats.slotDuration
  pathStats.topPathMax preAllocSize quorumCnxnTimeoutMs request_stale_connection_check request_stale_latency_check
  request_throttle_drop_stale request_throttle_max_requests request_throttle_stall_time
  request_throttler.shutdownTimeout requireKerberosConfig sasl.serverconfig SASLAuthenticationProvider.superPassword
  security.auth_to_local serializeLastProcessedZxid.enabled serverCnxnFactory sessionRequireClientSASLAuth
  snapshot.compression.method snapSizeLimitInKb superUser throttled_op_wait_time txnLogSizeLimitInKb
  watcherCleanIntervalInSeconds watcherCleanThreadsNum watcherCleanThreshold watchManagerName
  X509AuthenticationProvider.superUser
`;

const others: readonly string[] = OTHERS.trim().split(/\s+/);

/** Families: what follows is the name of a file, a password, a class. */
const prefixes: readonly string[] = ['ssl.', 'authProvider.'];

/** Read by their own name, which a key of `zoo.cfg` never becomes. */
const jvmOnly: readonly string[] = [
  'follower.nodelay',
  'jute.maxbuffer',
  'leader.nodelay',
  'readonlymode.enabled',
  'znode.container.checkIntervalMs',
  'znode.container.maxNeverUsedIntervalMs',
  'znode.container.maxPerMinute',
];

/** What the manual calls some of them: as keys of `zoo.cfg`, these names have no effect. */
const NAMES_OF_MANUAL: Readonly<Record<string, string>> = {
  advancedFlowControlEnabled: 'netty.advancedFlowControl.enabled',
  connectionDecreaseRatio: 'connection_throttle_decrease_ratio',
  connectionDropDecrease: 'connection_throttle_drop_decrease',
  connectionDropIncrease: 'connection_throttle_drop_increase',
  connectionFreezeTime: 'connection_throttle_freeze_time',
  connectionMaxTokens: 'connection_throttle_tokens',
  connectionTokenFillCount: 'connection_throttle_fill_count',
  connectionTokenFillTime: 'connection_throttle_fill_time',
  maxConcurrentDiffSyncs: 'leader.maxConcurrentDiffSyncs',
  maxConcurrentSnapSyncs: 'leader.maxConcurrentSnapSyncs',
  maxTimeToWaitForEpoch: 'leader.maxTimeToWaitForEpoch',
  'outstandingHandshake.limit': 'netty.server.outstandingHandshake.limit',
  requestStaleConnectionCheck: 'request_stale_connection_check',
  requestStaleLatencyCheck: 'request_stale_latency_check',
  requestThrottleDropStale: 'request_throttle_drop_stale',
  requestThrottleLimit: 'request_throttle_max_requests',
  requestThrottleStallTime: 'request_throttle_stall_time',
  throttledOpWaitTime: 'throttled_op_wait_time',
};

/** @returns The key that ZooKeeper reads instead of a name of the manual that it does not read; null for other keys. */
export const rightNameOf = (key: string): string | null => NAMES_OF_MANUAL[key] ?? null;

const modelled: readonly string[] = Object.values(propertyRows).map(({ key }) => key);

/** Every property that a key of `zoo.cfg` can set to some effect, in ZooKeeper. */
export const propertyNames: readonly string[] = [...modelled, ...others];

/** Who reads `zookeeper.<key>`: this model too, ZooKeeper only, only Java by another name, or no one. */
export type PropertyReader = 'model' | 'zooKeeper' | 'jvmOnly' | 'none';

export function readerOf(key: string): PropertyReader {
  if (modelled.includes(key)) return 'model';
  if (others.includes(key) || prefixes.some((prefix) => key.startsWith(prefix))) return 'zooKeeper';
  return jvmOnly.includes(key) ? 'jvmOnly' : 'none';
}
