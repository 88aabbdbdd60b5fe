/**
 * The keys that the model does not follow, each with the kind of value that it takes. With such a value a server starts and serves.
 *
 * Source: the readers of each key in the releases 3.4.14 to 3.9.5, and the classes in their jars.
 */
import { decodeInteger, parseDecimal, parseDouble } from '../../../model/configuration/zooCfg/javaText.ts';
import { readerOf } from '../../../model/configuration/zooCfg/propertyNames.ts';

/** `refused`: the release cannot use it. `open`: zablab cannot tell what follows from it. */
type ValueVerdict = 'accepted' | 'refused' | 'open';

/** The kinds that a message can describe. `outside`: the value depends on files or machines. */
export type KindName = 'text' | 'flag' | 'count' | 'size' | 'port' | 'share' | 'words' | 'class' | 'outside';

interface Kind {
  readonly name: KindName;
  /** @param minor - The 8 of release 3.8.4. */
  readonly judge: (value: string, minor: number) => ValueVerdict;
}

const matching = (name: KindName, pattern: RegExp): Kind => ({
  name,
  judge: (value) => (pattern.test(value) ? 'accepted' : 'open'),
});

/** `Integer.getInteger` takes the default in place of what it cannot read, and `Integer.parseInt` throws. */
const integer = (name: KindName, min: number, max: number, reader: 'getInteger' | 'parseInt'): Kind => ({
  name,
  judge(value) {
    const number = reader === 'parseInt' ? parseDecimal(value, 'int32') : decodeInteger(value);
    if (number === null) return reader === 'parseInt' ? 'refused' : 'open';
    if (name === 'port' && reader === 'parseInt' && (number < 0 || number > max)) return 'refused';
    return number >= min && number <= max ? 'accepted' : 'open';
  },
});

const PACKAGE = 'org.apache.zookeeper.';

/** @param lines - For each class that comes with ZooKeeper, the first and the last minor release that has it. */
const classAmong = (lines: Readonly<Record<string, readonly [number, number?]>>): Kind => ({
  name: 'class',
  judge(value, minor) {
    // A jar of the user may have any other class.
    if (!value.startsWith(PACKAGE)) return /^[\w$]+(?:\.[\w$]+)+$/.test(value) ? 'open' : 'refused';
    const [, [first, last = Infinity] = [Infinity]] =
      Object.entries(lines).find(([name]) => PACKAGE + name === value) ?? [];
    return minor >= first && minor <= last ? 'accepted' : 'refused';
  },
});

const INT32_MAX = 2_147_483_647;
const WORD = 'conf|cons|crst|dirs|dump|envi|gtmk|hash|isro|mntr|ruok|srst|srvr|stat|stmk|wchc|wchp|wchs|\\*';

const text = matching('text', /^/);
const flag = matching('flag', /^(?:true|false)$/i);
const off = matching('outside', /^(?:false|0)$/i);
const count = integer('count', 1, INT32_MAX, 'getInteger');
/** 0 or -1 turns the limit or the feature off. */
const size = integer('size', -1, INT32_MAX, 'getInteger');
const parsedCount = integer('count', 1, INT32_MAX, 'parseInt');
const parsedSize = integer('size', 0, INT32_MAX, 'parseInt');
const share: Kind = {
  name: 'share',
  judge(value) {
    const number = parseDouble(value);
    return number === null ? 'refused' : number >= 0 && number <= 1 ? 'accepted' : 'open';
  },
};
const longSize = matching('size', /^(?:-1|\d{1,15})$/);

interface Row {
  /** Separated by white space. `*` at the end stands for any rest. */
  readonly keys: string;
  readonly kind: Kind;
  /** The first minor release that reads the keys. An older one ignores any value. */
  readonly since?: number;
  /** Whether a server reads the keys, by the other keys of its file. */
  readonly isRead?: (values: Values) => boolean;
}

type Values = ReadonlyMap<string, string>;

const isPrometheus = (values: Values): boolean =>
  values.get('metricsProvider.className')?.endsWith('.PrometheusMetricsProvider') === true;
const ofPrometheus = { since: 6, isRead: isPrometheus };

/** Logging, monitoring, and the sizes of files, caches and queues. Servers with different values work together. */
const LOCAL: readonly Row[] = [
  {
    keys: `log.* log4j.* logback.* root.logger console.* trace* zookeeper.log.* zookeeper.log4j.* zookeeper.logback.*
      zookeeper.root.logger zookeeper.console.* zookeeper.trace* zookeeper.audit.* zookeeper.fsync.warningthresholdms
      jmx.log4j.mbean admin.serverAddress admin.commandURL`,
    kind: text,
  },
  // The parser of zoo.cfg checks these values.
  {
    keys: `autopurge.purgeInterval autopurge.snapRetainCount clientPortListenBacklog jvm.pause.monitor
      jvm.pause.info-threshold.ms jvm.pause.warn-threshold.ms jvm.pause.sleep.time.ms`,
    kind: text,
  },
  {
    keys: `admin.enableServer admin.forceHttps admin.needClientAuth admin.portUnification admin.restore.enabled
      admin.snapshot.enabled audit.enable clientTcpKeepAlive jmx.log4j.disable messageTracker.Enabled
      metricsProvider.exportJvmInfo pathStats.enabled`,
    kind: flag,
  },
  {
    keys: `admin.httpVersion globalOutstandingLimit messageTracker.BufferSize pathStats.delay pathStats.maxDepth
      pathStats.slotCapacity pathStats.slotDuration pathStats.topPathMax preAllocSize`,
    kind: count,
  },
  {
    keys: `admin.idleTimeout fsync.warningthresholdms leader.ackLoggingFrequency pathStats.initialDelay
      snapSizeLimitInKb txnLogSizeLimitInKb`,
    kind: longSize,
  },
  {
    keys: 'maxGetChildrenResponseCacheSize maxResponseCacheSize',
    kind: integer('size', 0, 1e8, 'getInteger'),
  },
  { keys: 'admin.serverPort', kind: integer('port', 0, 65_535, 'getInteger') },
  // Only the AdminServer fails if it cannot read this number.
  { keys: 'admin.rateLimiterIntervalInMS', kind: parsedSize, isRead: () => false },
  { keys: 'pathStats.sampleRate', kind: share, since: 6 },
  {
    keys: '4lw.commands.whitelist',
    kind: matching('words', new RegExp(`^(?:${WORD})(?:\\s*,\\s*(?:${WORD}))*,?$`)),
  },
  { keys: 'metricsProvider.httpPort', kind: integer('port', 0, 65_535, 'parseInt'), ...ofPrometheus },
  { keys: 'metricsProvider.numWorkerThreads', kind: parsedSize, ...ofPrometheus, since: 8 },
  {
    keys: 'metricsProvider.maxQueueSize metricsProvider.workerShutdownTimeoutMs',
    kind: parsedCount,
    ...ofPrometheus,
    since: 8,
  },
  // A server exits if its machine lacks the address.
  {
    keys: 'metricsProvider.httpHost',
    kind: matching('outside', /^(?:0\.0\.0\.0|127\.0\.0\.1|localhost|::)$/),
    since: 8,
  },
  {
    keys: 'metricsProvider.className',
    kind: classAmong({
      'metrics.impl.DefaultMetricsProvider': [6],
      'metrics.impl.NullMetricsProvider': [6],
      'metrics.prometheus.PrometheusMetricsProvider': [6],
    }),
    since: 6,
  },
  {
    keys: 'audit.impl.class',
    kind: classAmong({ 'audit.Log4jAuditLogger': [6, 7], 'audit.Slf4jAuditLogger': [8] }),
    since: 6,
    isRead: (values) => /^true$/i.test(values.get('audit.enable') ?? ''),
  },
  {
    keys: 'serverCnxnFactory',
    kind: classAmong({ 'server.NIOServerCnxnFactory': [4], 'server.NettyServerCnxnFactory': [4] }),
  },
];

/** An ensemble works with these. A change of one may still lock out clients, or divide the servers. */
const SHARED: readonly Row[] = [
  {
    keys: `ssl.* DigestAuthenticationProvider.superDigest SASLAuthenticationProvider.superPassword
      X509AuthenticationProvider.superUser superUser ensembleAuthName enforce.auth.schemes kinit letAnySaslUserDoX
      sasl.serverconfig security.auth_to_local`,
    kind: text,
  },
  {
    keys: `allowSaslFailedClients client.certReload client.portUnification closeSessionTxn.enabled digest.enabled
      connection_throttle_weight_enabled datadir.autocreate DigestAuthenticationProvider.enabled emulate353TTLNodes
      enableEagerACLCheck extendedTypesEnabled fips-mode follower.skipLearnerRequestToNextProcessor forceSnapshotSync
      forward_learner_requests_to_commit_processor_disabled IPAuthenticationProvider.usexforwardedfor
      kerberos.canonicalizeHostNames kerberos.removeHostFromPrincipal kerberos.removeRealmFromPrincipal
      leader.closeSocketAsync learner.asyncSending learner.closeSocketAsync netty.advancedFlowControl.enabled
      netty.server.earlyDropSecureConnectionHandshakes observer.syncEnabled request_stale_connection_check
      request_stale_latency_check request_throttle_drop_stale serializeLastProcessedZxid.enabled`,
    kind: flag,
  },
  {
    keys: `bitHashCacheSize commitProcessor.maxCommitBatchSize commitProcessor.shutdownTimeout
      connection_throttle_fill_count connection_throttle_fill_time connection_throttle_global_session_weight
      connection_throttle_local_session_weight connection_throttle_renew_session_weight kerberos.minReLoginTimeMs
      largeRequestMaxBytes leader.maxConcurrentDiffSyncs leader.maxConcurrentSnapSyncs nio.numSelectorThreads
      nio.sessionlessCnxnTimeout nio.shutdownTimeout observerMaster.sizeLimit request_throttle_stall_time
      request_throttler.shutdownTimeout watcherCleanIntervalInSeconds watcherCleanThreadsNum watcherCleanThreshold`,
    kind: count,
  },
  {
    keys: `commitProcessor.maxReadBatchSize commitProcessor.numWorkerThreads connection_throttle_freeze_time
      connection_throttle_tokens flushDelay jute.maxbuffer.extrasize largeRequestThreshold maxBatchSize maxCnxns
      maxInProcessingDeadWatchers maxWriteQueuePollTime netty.server.outstandingHandshake.limit nio.directBufferBytes
      nio.numWorkerThreads observer.election.DelayMs observer.reconnectDelayMs quorumCnxnTimeoutMs
      request_throttle_max_requests throttled_op_wait_time`,
    kind: size,
  },
  { keys: 'intBufferStartingSizeBytes', kind: integer('count', 32, INT32_MAX, 'getInteger') },
  {
    keys: 'connection_throttle_decrease_ratio connection_throttle_drop_decrease connection_throttle_drop_increase',
    kind: share,
    since: 6,
  },
  { keys: 'snapshot.compression.method', kind: matching('outside', /^(?:gz|snappy|)$/i), since: 6 },
  {
    keys: 'DigestAuthenticationProvider.digestAlg',
    kind: matching('outside', /^SHA(?:-?1|-(?:256|384|512))$/),
    since: 7,
  },
  {
    keys: 'watchManagerName',
    kind: classAmong({ 'server.watch.WatchManager': [6], 'server.watch.WatchManagerOptimized': [6] }),
    since: 6,
  },
  // A server that cannot load such a class only warns.
  {
    keys: 'authProvider authProvider.*',
    kind: classAmong({
      'server.auth.DigestAuthenticationProvider': [4],
      'server.auth.IPAuthenticationProvider': [4],
      'server.auth.SASLAuthenticationProvider': [4],
      'server.auth.X509AuthenticationProvider': [5],
      'server.auth.EnsembleAuthenticationProvider': [6],
      'server.auth.KeyAuthenticationProvider': [6],
    }),
    isRead: () => false,
  },
  // No client is served unless its authentication works, and no observer unless the follower passes the commits on.
  {
    keys: 'enforce.auth.enabled sessionRequireClientSASLAuth requireKerberosConfig observerMasterPort',
    kind: off,
  },
];

const hasKey = ({ keys }: Row, key: string): boolean =>
  keys.split(/\s+/).some((name) => (name.endsWith('*') ? key.startsWith(name.slice(0, -1)) : name === key));

const rowOf = (key: string): Row | undefined => [...LOCAL, ...SHARED].find((row) => hasKey(row, key));

/** @returns Undefined for a key without a declared kind. */
export const kindOfKey = (key: string): KindName | undefined => rowOf(key)?.kind.name;

/** Whether a rollout may change the key to any value that is accepted. */
export const isLocalKey = (key: string): boolean => LOCAL.some((row) => hasKey(row, key));

/** @param values - All keys of the file. @param release - Such as `3.8.4`. */
export function judgeValue(key: string, values: Values, release: string): ValueVerdict {
  const row = rowOf(key);
  if (row === undefined) return readerOf(key) === 'zooKeeper' ? 'open' : 'accepted';
  const [major = 3, line = 0] = release.split('.').map(Number);
  const minor = major > 3 ? Infinity : line;
  if (minor < (row.since ?? 0)) return 'accepted';
  const value = values.get(key) ?? '';
  const verdict = row.kind.judge(value, minor);
  const isPlaceholder = /\$|\{[{%]|<%/.test(value);
  return verdict === 'refused' && (isPlaceholder || row.isRead?.(values) === false) ? 'open' : verdict;
}

/** Whether some release accepts the value as a number, a flag, a word or a class of ZooKeeper. Such a value is no secret. */
export function isPublicValue(key: string, value: string): boolean {
  const kind = rowOf(key)?.kind;
  return (
    kind !== undefined && kind !== text && [7, 8].some((minor) => kind.judge(value, minor) === 'accepted')
  );
}
