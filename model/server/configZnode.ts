/**
 * `/zookeeper/config`. Transactions change it like any znode. Besides, each server writes its active configuration into it: at its start, as
 * it begins to synchronise, and at each activation. Servers share their trees in memory, so such a write is kept beside the tree; it holds
 * until a transaction changes the data again.
 *
 * Source: `ZKDatabase.initConfigInZKDatabase`; the constructor of `DataTree`.
 */
import { znodesOf } from './database/tree.ts';
import type { Request } from '../znodes/requests/request.ts';
import type { Server } from './server.ts';
import type { Result } from '../znodes/tree/applyTransaction.ts';
import type { DataTree } from '../znodes/tree/dataTree.ts';
import { statOf, type Znode } from '../znodes/tree/znode.ts';
import { bytesOf, textOf } from '../znodes/wire/utf8.ts';
import { CONFIG_PATH, membershipText } from '../configuration/membership.ts';
import { setReconfig } from './roles/reconfigState.ts';

const PARENT = '/zookeeper';

export function writeConfigZnode(self: Server): void {
  const znodeOver = znodesOf(self.database.tree).nodes.get(CONFIG_PATH)?.mzxid ?? 0;
  setReconfig(self, { znodeOver, znodeTimeMs: Math.floor(self.clockUs / 1_000) });
}

/** The parts of a server that decide which znodes it shows. */
export type ZnodeHolder = Readonly<Pick<Server, 'config' | 'release' | 'reconfig'>> & {
  readonly database: Readonly<Pick<Server['database'], 'tree'>>;
};

/** @returns The znodes of a server, with what it has written itself. */
export function znodesAt({ database, config, release, reconfig }: ZnodeHolder): DataTree {
  const tree = znodesOf(database.tree);
  const node = tree.nodes.get(CONFIG_PATH);
  if (node === undefined || node.mzxid !== reconfig.znodeOver) return tree;
  if (!release.knowsReconfig) return withoutConfig(tree);
  if (config.isStandalone) return tree;
  const { membership } = config;
  const data = bytesOf(membershipText(membership));
  const written = { ...node, data, version: -1, mzxid: membership.version, mtimeMs: reconfig.znodeTimeMs };
  return { ...tree, nodes: tree.nodes.set(CONFIG_PATH, written) };
}

function withoutConfig(tree: DataTree): DataTree {
  const parent = tree.nodes.get(PARENT);
  if (parent === undefined) return tree;
  const children = parent.children.delete('config');
  return { ...tree, nodes: tree.nodes.delete(CONFIG_PATH).set(PARENT, { ...parent, children }) };
}

/** As `znodesAt`, and faster for a request that cannot tell the difference. */
export const znodesFor = (self: Readonly<Server>, request: Request): DataTree =>
  namesConfig(request) ? znodesAt(self) : znodesOf(self.database.tree);

export const znodeAt = (self: ZnodeHolder, path: string): Znode | undefined =>
  (isAffected(path) ? znodesAt(self) : znodesOf(self.database.tree)).nodes.get(path);

/** @returns Null if the znode does not exist, or has no data. */
export const dataOf = (node: Znode | undefined): string | null =>
  node === undefined || node.data === null ? null : textOf(node.data);

export const dataAt = (self: ZnodeHolder, path: string): string | null => dataOf(znodeAt(self, path));

const isAffected = (path: string): boolean => path === CONFIG_PATH || path === PARENT;

function namesConfig(request: Request): boolean {
  if ('path' in request) return isAffected(request.path);
  if ('parts' in request) return request.parts.some(({ path }) => isAffected(path));
  return 'exist' in request && [...request.data, ...request.exist, ...request.child].some(isAffected);
}

/** @returns The result of a write as this server answers it: a `reconfig` with its active configuration, a `setACL` with its own stat. */
export function resultAt(self: Readonly<Server>, result: Result): Result {
  if (result.path !== CONFIG_PATH) return result;
  if (result.type === 'reconfig') return { ...result, data: bytesOf(membershipText(self.config.membership)) };
  const node = znodesAt(self).nodes.get(CONFIG_PATH);
  return node === undefined || result.stat === undefined ? result : { ...result, stat: statOf(node) };
}
