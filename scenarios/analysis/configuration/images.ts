/** How the common container images turn environment variables into a `zoo.cfg`. */
import { made, type Place, type Settings, type SourcedLine } from './sourced.ts';

export type Environment = ReadonlyMap<string, Place & { readonly value: string }>;

interface Image {
  readonly id: string;
  readonly servers: string;
  readonly port?: string;
  /** From variable to key. */
  readonly keys: Readonly<Record<string, string>>;
  readonly defaults: Readonly<Record<string, string>>;
}

const ZOO = {
  ZOO_TICK_TIME: 'tickTime',
  ZOO_INIT_LIMIT: 'initLimit',
  ZOO_SYNC_LIMIT: 'syncLimit',
  ZOO_DATA_DIR: 'dataDir',
  ZOO_DATA_LOG_DIR: 'dataLogDir',
};

/** Docker's official image. */
const official: Image = {
  id: 'ZOO_MY_ID',
  servers: 'ZOO_SERVERS',
  keys: {
    ...ZOO,
    ZOO_AUTOPURGE_PURGEINTERVAL: 'autopurge.purgeInterval',
    ZOO_STANDALONE_ENABLED: 'standaloneEnabled',
  },
  defaults: { tickTime: '2000', initLimit: '5', syncLimit: '2', dataDir: '/data' },
};

const bitnami: Image = {
  id: 'ZOO_SERVER_ID',
  port: 'ZOO_PORT_NUMBER',
  servers: 'ZOO_SERVERS',
  keys: {
    ...ZOO,
    ZOO_AUTOPURGE_INTERVAL: 'autopurge.purgeInterval',
    ZOO_MAX_SESSION_TIMEOUT: 'maxSessionTimeout',
    ZOO_SNAPCOUNT: 'snapCount',
  },
  defaults: { tickTime: '2000', initLimit: '10', syncLimit: '5', dataDir: '/bitnami/zookeeper/data' },
};

const confluent: Image = {
  id: 'ZOOKEEPER_SERVER_ID',
  port: 'ZOOKEEPER_CLIENT_PORT',
  servers: 'ZOOKEEPER_SERVERS',
  keys: {
    ZOOKEEPER_TICK_TIME: 'tickTime',
    ZOOKEEPER_INIT_LIMIT: 'initLimit',
    ZOOKEEPER_SYNC_LIMIT: 'syncLimit',
    ZOOKEEPER_AUTOPURGE_PURGE_INTERVAL: 'autopurge.purgeInterval',
    ZOOKEEPER_FORCE_SYNC: 'forceSync',
    ZOOKEEPER_MIN_SESSION_TIMEOUT: 'minSessionTimeout',
    ZOOKEEPER_MAX_SESSION_TIMEOUT: 'maxSessionTimeout',
    ZOOKEEPER_SNAP_COUNT: 'snapCount',
    ZOOKEEPER_SYNC_ENABLED: 'syncEnabled',
    ZOOKEEPER_CNX_TIMEOUT: 'cnxTimeout',
    ZOOKEEPER_LEADER_SERVES: 'leaderServes',
  },
  defaults: { initLimit: '10', syncLimit: '5', dataDir: '/var/lib/zookeeper/data' },
};

/** Confluent's lists with semicolons, whose entries become numbered keys. */
const NUMBERED: ReadonlyMap<string, string> = new Map([
  ['ZOOKEEPER_GROUPS', 'group'],
  ['ZOOKEEPER_WEIGHTS', 'weight'],
]);

const images = [official, bitnami, confluent];

/** Variables with `-Dzookeeper.key=value`. */
const JAVA_OPTIONS: readonly string[] = ['JVMFLAGS', 'SERVER_JVMFLAGS', 'KAFKA_OPTS'];

/** @returns Whether a variable matters, so that it must have a value. */
export const isSetting = (name: string): boolean =>
  images.some(({ servers, keys }) => name === servers || Object.hasOwn(keys, name));

/** Clients have a list of servers, too, with one port for each. */
export const isZooKeeper = (image: string, env: Environment): boolean =>
  /(?:^|[/-])zookeeper(?:[:@]|$)/i.test(image) ||
  images.some(({ id, servers }) => env.has(id) || /:\d+:\d+/.test(env.get(servers)?.value ?? ''));

export const hasServers = (env: Environment): boolean =>
  images.some(({ servers }) => (env.get(servers)?.value.trim() ?? '') !== '');

function imageOf(name: string, env: Environment): Image {
  if (/confluent|cp-zookeeper/.test(name) || env.has(confluent.servers) || env.has(confluent.id))
    return confluent;
  const servers = env.get(bitnami.servers)?.value ?? 'server.';
  return name.includes('bitnami') || env.has(bitnami.id) || !servers.includes('server.') ? bitnami : official;
}

/** @returns The release in the tag of an image; null where the tag is not ZooKeeper's version. */
export const releaseOfImage = (image: string): string | null =>
  /confluent|cp-zookeeper/.test(image) ? null : (/:v?(3\.[4-9](?:\.\d+)?)(?![\d.])/.exec(image)?.[1] ?? null);

export function settingsOfImage(name: string, env: Environment, place: Place): Settings {
  const image = imageOf(name, env);
  const set = new Map<string, SourcedLine>();
  const put = (entry: string, at: Place): void => void set.set(entry.split('=', 1)[0] ?? '', made(entry, at));
  for (const [key, value] of Object.entries(image.defaults)) put(`${key}=${value}`, place);
  for (const [variable, at] of env) {
    const key = Object.hasOwn(image.keys, variable) ? image.keys[variable] : undefined;
    if (key !== undefined && at.value !== '') put(`${key}=${at.value}`, at);
    if (variable === image.port && /^\d+$/.test(at.value)) put(`clientPort=${at.value}`, at);
    if (image === confluent && NUMBERED.has(variable) && at.value !== '')
      at.value
        .split(';')
        .forEach((entry, index) => put(`${NUMBERED.get(variable)}.${index + 1}=${entry}`, at));
    if (variable === 'ZOO_CFG_EXTRA')
      for (const entry of at.value.split(/\s+/)) if (entry.includes('=')) put(entry, at);
    if (JAVA_OPTIONS.includes(variable))
      for (const [, entry = ''] of at.value.matchAll(/-Dzookeeper\.(\S+=\S+)/g)) put(entry, at);
  }
  const listed = env.get(image.servers);
  const servers =
    listed === undefined ? [] : serverLines(image, listed.value).map((text) => made(text, listed));
  if (!set.has('clientPort') && !servers.some(({ text }) => text.includes(';')))
    put('clientPort=2181', place);
  const id = env.get(image.id)?.value ?? '';
  return { lines: [...set.values(), ...servers], id: /^\d{1,9}$/.test(id) ? Number(id) : null };
}

/** `server.1=a:2888:3888 server.2=…`, `a:2888:3888,b:2888:3888::7` with an optional id, or the same with semicolons. */
function serverLines(image: Image, list: string): readonly string[] {
  const entries = list.split(image === confluent ? /[;\s]+/ : /[,\s]+/).filter((entry) => entry !== '');
  return entries.map((entry, index) => {
    if (entry.includes('=')) return entry;
    const [, address = entry, id = index + 1] = /^(.*\d.*)::(\d+)$/.exec(entry) ?? [];
    return `server.${id}=${address}`;
  });
}
