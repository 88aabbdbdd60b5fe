/**
 * Which variables the common images read.
 *
 * Sources: `docker-entrypoint.sh` and the `Dockerfile` of 31z4/zookeeper-docker; `libzookeeper.sh` and `zookeeper-env.sh` of
 * bitnami/containers; `configure` and `zookeeper.properties.template` of confluentinc/kafka-images; wurstmeister/zookeeper-docker.
 */
import type { Environment } from '../sourced.ts';
import { PLACEHOLDER, templateError, toolOf } from '../templates.ts';

export interface Image {
  readonly family: 'official' | 'bitnami' | 'confluent' | 'wurstmeister';
  /** Of the repository, without the tag. */
  readonly name: RegExp;
  /** The program that writes `zoo.cfg` and `myid`, and what it runs by default. */
  readonly entry: RegExp;
  readonly command: readonly string[];
  readonly file: string;
  /** Variables; empty where it has none. */
  readonly id: string;
  readonly servers: string;
  /** From variable to key. */
  readonly keys: Readonly<Record<string, string>>;
  readonly defaults: Readonly<Record<string, string>>;
  /** Variables that its entry point reads by a rule of their own, or that change nothing about the quorum. */
  readonly others: RegExp;
}

const ZOO = {
  ZOO_TICK_TIME: 'tickTime',
  ZOO_INIT_LIMIT: 'initLimit',
  ZOO_SYNC_LIMIT: 'syncLimit',
  ZOO_DATA_LOG_DIR: 'dataLogDir',
  ZOO_MAX_CLIENT_CNXNS: 'maxClientCnxns',
  ZOO_4LW_COMMANDS_WHITELIST: '4lw.commands.whitelist',
};

const official: Image = {
  family: 'official',
  name: /^(?:(?:.*\/)?library\/|(?:docker\.io\/)?(?:31z4\/|amd64\/|arm64v8\/)?)zookeeper$/,
  entry: /^\/docker-entrypoint\.sh$/,
  command: ['/docker-entrypoint.sh', 'zkServer.sh', 'start-foreground'],
  file: '/conf/zoo.cfg',
  id: 'ZOO_MY_ID',
  servers: 'ZOO_SERVERS',
  keys: {
    ...ZOO,
    ZOO_DATA_DIR: 'dataDir',
    ZOO_AUTOPURGE_PURGEINTERVAL: 'autopurge.purgeInterval',
    ZOO_AUTOPURGE_SNAPRETAINCOUNT: 'autopurge.snapRetainCount',
    ZOO_STANDALONE_ENABLED: 'standaloneEnabled',
    ZOO_ADMINSERVER_ENABLED: 'admin.enableServer',
  },
  defaults: { tickTime: '2000', initLimit: '5', syncLimit: '2', dataDir: '/data', dataLogDir: '/datalog' },
  others: /^ZOO_(?:CFG_EXTRA|CONF_DIR|PORT)$/,
};

const bitnami: Image = {
  family: 'bitnami',
  name: /(?:^|\/)bitnami(?:legacy|secure)?\/zookeeper(?:-archived)?$/,
  entry: /^(?:\/opt\/bitnami\/scripts\/zookeeper)?\/(?:app-)?entrypoint\.sh$/,
  command: ['/entrypoint.sh', '/run.sh'],
  file: '/opt/bitnami/zookeeper/conf/zoo.cfg',
  id: 'ZOO_SERVER_ID',
  servers: 'ZOO_SERVERS',
  keys: {
    ...ZOO,
    ZOO_PORT_NUMBER: 'clientPort',
    ZOO_AUTOPURGE_INTERVAL: 'autopurge.purgeInterval',
    ZOO_AUTOPURGE_RETAIN_COUNT: 'autopurge.snapRetainCount',
    ZOO_MAX_SESSION_TIMEOUT: 'maxSessionTimeout',
    ZOO_SNAPCOUNT: 'snapCount',
    ZOO_PEER_TYPE: 'peerType',
    ZOO_RECONFIG_ENABLED: 'reconfigEnabled',
    ZOO_LISTEN_ALLIPS_ENABLED: 'quorumListenOnAllIPs',
    ZOO_TLS_QUORUM_ENABLE: 'sslQuorum',
    ZOO_ENABLE_QUORUM_AUTH: 'quorum.auth.enableSasl',
  },
  defaults: {
    tickTime: '2000',
    initLimit: '10',
    syncLimit: '5',
    dataDir: '/bitnami/zookeeper/data',
    clientPort: '2181',
    maxSessionTimeout: '40000',
  },
  others:
    /^ZOO_(?:CFG_(?!EXTRA$)\w+|(?:TLS|QUORUM|ADMIN_SERVER)_\w+|ENABLE_(?:AUTH|ADMIN_SERVER|PROMETHEUS_METRICS)|PROMETHEUS_METRICS_PORT_NUMBER|(?:CLIENT|SERVER)_(?:USER|PASSWORD)S?|MAX_CNXNS|LOG_LEVEL|PRE_ALLOC_SIZE|HC_TIMEOUT|FIPS_MODE|HEAP_SIZE)$/,
};

const confluent: Image = {
  family: 'confluent',
  name: /(?:^|\/)(?:confluentinc\/)?cp-zookeeper$/,
  entry: /^\/etc\/confluent\/docker\/run$/,
  command: ['/etc/confluent/docker/run'],
  file: '/etc/kafka/zookeeper.properties',
  id: 'ZOOKEEPER_SERVER_ID',
  servers: 'ZOOKEEPER_SERVERS',
  keys: {
    ZOOKEEPER_CLIENT_PORT: 'clientPort',
    ZOOKEEPER_CLIENT_PORT_ADDRESS: 'clientPortAddress',
    ZOOKEEPER_SECURE_CLIENT_PORT: 'secureClientPort',
    ZOOKEEPER_SERVER_CNXN_FACTORY: 'serverCnxnFactory',
    ZOOKEEPER_TICK_TIME: 'tickTime',
    ZOOKEEPER_INIT_LIMIT: 'initLimit',
    ZOOKEEPER_SYNC_LIMIT: 'syncLimit',
    ZOOKEEPER_AUTOPURGE_PURGE_INTERVAL: 'autopurge.purgeInterval',
    ZOOKEEPER_AUTOPURGE_SNAP_RETAIN_COUNT: 'autopurge.snapRetainCount',
    ZOOKEEPER_FORCE_SYNC: 'forceSync',
    ZOOKEEPER_MIN_SESSION_TIMEOUT: 'minSessionTimeout',
    ZOOKEEPER_MAX_SESSION_TIMEOUT: 'maxSessionTimeout',
    ZOOKEEPER_MAX_CLIENT_CNXNS: 'maxClientCnxns',
    ZOOKEEPER_SNAP_COUNT: 'snapCount',
    ZOOKEEPER_SYNC_ENABLED: 'syncEnabled',
    ZOOKEEPER_CNX_TIMEOUT: 'cnxTimeout',
    ZOOKEEPER_LEADER_SERVES: 'leaderServes',
    ZOOKEEPER_ELECTION_ALG: 'electionAlg',
    ZOOKEEPER_SKIP_ACL: 'skipACL',
    ZOOKEEPER_QUORUM_LISTEN_ON_ALL_IPS: 'quorumListenOnAllIPs',
    ZOOKEEPER_SSL_QUORUM: 'sslQuorum',
    ZOOKEEPER_ADMIN_ENABLE_SERVER: 'admin.enableServer',
    ZOOKEEPER_ADMIN_SERVER_PORT: 'admin.serverPort',
  },
  defaults: {
    initLimit: '10',
    syncLimit: '5',
    dataDir: '/var/lib/zookeeper/data',
    dataLogDir: '/var/lib/zookeeper/log',
  },
  others:
    /^ZOOKEEPER_(?:GROUPS|WEIGHTS|(?:SSL|ADMIN|AUTH_PROVIDER|X509|LOG4J|TOOLS_LOG4J)_\w+|GLOBAL_OUTSTANDING_LIMIT|PRE_ALLOC_SIZE|TRACE_FILE|FSYNC_WARNING_THRESHOLDMS|JUTE_MAX_BUFFER|(?:CLIENT|SERVER)_CNXN_(?:SOCKET|FACTORY)|CLIENT_PORT_UNIFICATION|4LW_COMMANDS_WHITELIST)$/,
};

/** It has ZooKeeper's sample file with purging turned on, and reads no variable. */
const wurstmeister: Image = {
  family: 'wurstmeister',
  name: /(?:^|\/)wurstmeister\/zookeeper$/,
  entry: /(?:^|\/)start-zk\.sh$/,
  command: ['start-zk.sh'],
  file: '/opt/zookeeper-3.4.13/conf/zoo.cfg',
  id: '',
  servers: '',
  keys: {},
  defaults: {
    tickTime: '2000',
    initLimit: '10',
    syncLimit: '5',
    dataDir: '/opt/zookeeper-3.4.13/data',
    clientPort: '2181',
    'autopurge.purgeInterval': '1',
  },
  others: /^$/,
};

const images = [official, bitnami, confluent, wurstmeister];

const repositoryOf = (image: string): string => image.replace(/@.*/, '').replace(/:[^/]*$/, '');

export const imageNamed = (image: string): Image | undefined =>
  images.find(({ name }) => name.test(repositoryOf(image)));

/** @returns The folders of data that an image declares as VOLUME: Docker hides a mount of their parent there. */
export function volumesOf(name: string): readonly string[] {
  const image = imageNamed(name);
  return image === bitnami ? [] : ['dataDir', 'dataLogDir'].flatMap((key) => image?.defaults[key] ?? []);
}

/** @returns The image from which another one may be derived, by its variables. */
export function imageLike(env: Environment): Image | undefined {
  const list = env.get(official.servers)?.value ?? '';
  if (list.includes('server.') || env.has(official.id)) return official;
  // Clients have a list of servers, too, with one port for each.
  return [bitnami, confluent].find(
    ({ id, servers }) => env.has(id) || /:\d+:\d+/.test(env.get(servers)?.value ?? ''),
  );
}

export const STARTS_SERVER =
  /zookeeper-server-start|zkServer\.sh start|start-zookeeper|bin\/pulsar zookeeper/;

/** Not the programs that only talk to one. */
export const isZooKeeper = (image: string): boolean =>
  /(?:^|[/_-])(?:zookeeper|zk|k8szk)(?:[-_]?(?:server|cluster|node|k8s|\d[\d.]*))?$/i.test(
    repositoryOf(image),
  );

/** @returns What a variable means to an image: `id`, `servers` or a key. */
const meaningIn = ({ id, servers, keys }: Image, name: string): string | undefined =>
  name === id ? 'id' : name === servers ? 'servers' : Object.hasOwn(keys, name) ? keys[name] : undefined;

/** @returns Whether the value of a variable matters to an image. */
export const isSetting = (image: Image, name: string): boolean => meaningIn(image, name) !== undefined;

const OF_OFFICIAL: ReadonlyMap<string, string> = new Map([
  ...Object.entries(official.keys).flatMap(([name, key]) =>
    key in official.defaults ? [[name, official.defaults[key] ?? ''] as const] : [],
  ),
  ['ZOO_CONF_DIR', '/conf'],
  ['ZOO_LOG_DIR', '/logs'],
]);

/** @returns What a script finds in a variable that the manifest does not set; null if the image or the platform may set it. */
export function presetOf(image: Image | undefined, name: string): string | null {
  if (image === undefined) return null;
  if (name === image.id || name === image.servers) return '';
  return (
    (image === official ? OF_OFFICIAL.get(name) : undefined) ??
    (/^[^A-Za-z_]|^ZOO|_(?:HOST|PORT|HOME|DIR)$|^(?:PATH|HOME|USER|PWD|RANDOM)$/.test(name) ? null : '')
  );
}

/** Variables whose options reach Java. Of two that set the same, the later one counts. */
export const javaOptionsOf = (image: Image | undefined): readonly string[] => [
  'JAVA_TOOL_OPTIONS',
  'JDK_JAVA_OPTIONS',
  ...(image === confluent
    ? ['KAFKA_HEAP_OPTS', 'KAFKA_JVM_PERFORMANCE_OPTS', 'KAFKA_JMX_OPTS', 'KAFKA_OPTS', 'EXTRA_ARGS']
    : ['SERVER_JVMFLAGS', 'JVMFLAGS']),
  '_JAVA_OPTIONS',
];

/** @throws ConfigurationError if a setting has a placeholder. In a host name or a path that is only a doubt. */
export function refuseOpenVariables(image: Image | undefined, env: Environment, shell?: 'compose'): void {
  for (const [name, found] of env) {
    const isDoubt = /SERVERS$|DIR$/.test(name) && (shell === undefined || /:\d+:\d|\//.test(found.value));
    const [open] = isDoubt ? [] : (PLACEHOLDER.exec(found.value) ?? []);
    if (open !== undefined && image !== undefined && isSetting(image, name))
      throw templateError(found, open, toolOf(open, found, shell));
  }
}

/** Of ZooKeeper's own start scripts: logging and memory. */
const HARMLESS = /^(?:ZOO_LOG_(?:DIR|FILE)|ZOO_LOG4J_PROP|ZK_(?:SERVER|CLIENT)_HEAP|SERVER_JVMFLAGS)$/;
/** An entry point that is known reads none of the other variables that a container may have. */
const SUSPECT =
  /^(?:ZOO|ZK)|^(?:MY_?ID|(?:SERVER|NODE)_?(?:ID|COUNT)|SERVERS|TICK_?TIME|(?:INIT|SYNC)_?LIMIT)$/i;

export const isUnknownVariable = (image: Image | undefined, name: string): boolean =>
  SUSPECT.test(name) &&
  !HARMLESS.test(name) &&
  !(image === bitnami && name.endsWith('_FILE') && !isUnknownVariable(image, name.replace(/_FILE$/, ''))) &&
  !(image !== undefined && (isSetting(image, name) || image.others.test(name)));

/** @returns The variable of this image for what another image calls `name`. */
export function ownNameOf(image: Image, name: string): string | undefined {
  const meaning = images.map((other) => meaningIn(other, name)).find((one) => one !== undefined);
  return [image.id, image.servers, ...Object.keys(image.keys)].find(
    (own) => own !== '' && meaning !== undefined && meaningIn(image, own) === meaning,
  );
}

/** @returns The release in the tag of an image; null where the tag is not ZooKeeper's version. */
export function releaseOfImage(image: string): string | null {
  const known = imageNamed(image);
  const tag = image.replace(/@.*/, '').slice(repositoryOf(image).length);
  const [, release] = /^:(?:v?|[\d.]+-)(3\.(?:[4-9]|\d\d)(?:\.\d+)?)(?![\d.])/.exec(tag) ?? [];
  if (known === wurstmeister) return release ?? '3.4.13';
  return known === confluent || image.includes('kafka') ? null : (release ?? null);
}
