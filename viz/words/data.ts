/** Words of the panel Data: English. */
import { count, list } from '../../scenarios/text/format.ts';
import type { WatchFacts } from '../trace/inspection.ts';

const servers = (ids: readonly number[]): string =>
  `${ids.length === 1 ? 'Server' : 'Servers'} ${list(ids, 'en')}`;

export interface Range {
  readonly count: number;
  readonly first: string;
  readonly last: string;
}

const range = ({ count: amount, first, last }: Range): string =>
  amount === 1 ? first : `${first} to ${last} (${count(amount, 'transaction')})`;

export const dataInEnglish = {
  tree: 'Znodes of each server',
  treeHelp: 'Arrow keys move; the right arrow opens a znode, the left arrow closes it',
  node: 'Znode',
  open: (p: { name: string }) => `Open ${p.name}`,
  close: (p: { name: string }) => `Close ${p.name}`,
  server: (p: { id: number }) => `Server ${p.id}`,
  down: 'down',
  allEqual: 'All running servers have the same data.',
  oneRuns: (p: { id: number }) => `Only server ${p.id} runs.`,
  noneRuns: 'No server is running, so there is no data in memory.',
  lacks: (p: { id: number; range: Range }) => `Server ${p.id} has not applied ${range(p.range)} yet.`,
  hasAlone: (p: { id: number; range: Range }) =>
    `Server ${p.id} has applied ${range(p.range)}, which the newest tree does not have.`,
  noDataHere: 'no data',
  notHere: 'not there',
  isDifferent: 'differs from the newest tree',
  differsBelow: (p: { servers: readonly number[] }) => `${servers(p.servers)}: differs below`,
  differsBelowSign: 'differs below',
  tags: { persistent: '', ephemeral: 'ephemeral', container: 'container', ttl: 'TTL' },

  // One znode.
  details: (p: { path: string }) => `Znode ${p.path}`,
  onServers: (p: { servers: readonly number[] }) => servers(p.servers),
  fields: {
    data: 'Data',
    kind: 'Kind',
    acl: 'Access list',
    version: 'Version of the data',
    created: 'Created',
    written: 'Last write',
    children: 'Children',
    childrenChanged: 'Last change of children',
    aclVersion: 'Version of the access list',
  },
  /** As the stat of ZooKeeper calls them. */
  stats: {
    data: '',
    kind: 'ephemeralOwner',
    acl: 'getAcl',
    version: 'dataVersion',
    created: 'cZxid, ctime',
    written: 'mZxid, mtime',
    children: 'numChildren, cversion',
    childrenChanged: 'pZxid',
    aclVersion: 'aclVersion',
  },
  notThere: 'no such znode',
  noData: 'none',
  cutData: (p: { text: string; bytes: number }) => `${p.text}… (${p.bytes} bytes)`,
  fromTheStart: 'exists from the start',
  zxidAt: (p: { zxid: string; time: string }) => `${p.zxid}, at ${p.time}`,
  lifetimes: {
    persistent: 'persistent: stays until it is deleted',
    container: 'container: deleted after its last child',
  },
  ephemeralOf: (p: { session: string; client: string | null }) =>
    `ephemeral: deleted when the session of ${p.client ?? 'its client'} ends (${p.session})`,
  ttlOf: (p: { time: string }) => `TTL: deleted ${p.time} after the last write, unless it has children`,
  childCount: (p: { count: number; changes: number }) => `${p.count}, changed ${count(p.changes, 'time')}`,
  anyone: 'anyone',
  mayDo: (p: { who: string; permissions: readonly string[]; letters: string }) =>
    `${p.who} may ${list(p.permissions, 'en')} (${p.letters})`,
  permissions: {
    c: 'create children',
    d: 'delete children',
    r: 'read',
    w: 'write',
    a: 'change this list',
  },

  // Sessions and watches.
  sessions: 'Sessions',
  sessionsAt: (p: { id: number }) => `Sessions at server ${p.id}`,
  noSessions: 'None.',
  client: 'Client',
  connectedTo: 'Server',
  expires: 'Expires',
  ephemerals: 'Ephemerals',
  unknownClient: 'unknown',
  unconnected: 'none',
  never: 'never',
  isClosing: 'is being closed',
  expiresIn: (p: { left: string; timeout: string }) => `in ${p.left}, timeout ${p.timeout}`,
  timeout: (p: { timeout: string }) => `timeout ${p.timeout}`,
  none: 'none',
  andMore: (p: { count: number }) => `and ${p.count} more`,
  watches: 'Watches',
  watchesAt: (p: { id: number }) => `Watches at server ${p.id}`,
  noWatches: 'None.',
  path: 'Path',
  kind: 'Fires on',
  watchKinds: {
    data: 'creation, data, deletion; once',
    children: 'a child created or deleted; once',
    persistent: 'each change of it or its children',
    recursive: 'each change of it or anything below',
  } satisfies Record<WatchFacts['kind'], string>,
  showAll: 'Show all servers',
};

export type DataWords = typeof dataInEnglish;
