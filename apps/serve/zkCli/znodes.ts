/** Commands that read and write znodes. Source: `LsCommand`, `CreateCommand`, `GetCommand`, `SetCommand`, `DeleteAllCommand` and their like. */
import type { Acl, Stat } from '../../../model/index.ts';
import { KeeperError, type ZooKeeper } from '../../../clients/session/zooKeeper.ts';
import { bytesOf } from '../../../model/znodes/wire/utf8.ts';
import { readAcl } from '../../../scenarios/story/syntax/aclText.ts';
import {
  dataOf,
  kindOf,
  numberOf,
  versionOf,
} from '../../../scenarios/story/intervention/zkCli/arguments.ts';
import type { Commands, Shell } from './command.ts';
import { CommandError, type Typed } from '../../../scenarios/story/intervention/zkCli/parse.ts';
import { base64 } from '../../../sim/data/base64.ts';
import { hexDump, statLines, textOf } from './format.ts';

const OPEN: readonly Acl[] = [{ scheme: 'world', id: 'anyone', perms: 31 }];
const BATCH = 1_000;

export const znodeCommands = {
  ls: async (typed, shell) => {
    const [path = ''] = typed.arguments;
    const watches = asksForWatch(typed, shell);
    if (typed.has('R')) return await visit(shell.zooKeeper, path, watches, shell.print);
    const { names, stat } = await shell.zooKeeper.getChildren(path, watches);
    shell.print(`[${names.join(', ')}]`);
    if (typed.has('s')) printStat(stat, shell);
  },
  create: async (typed, { zooKeeper, complain }) => {
    const [path = '', data, acl] = typed.arguments;
    const created = await zooKeeper.create({
      path,
      data: data === undefined ? null : bytesOf(data),
      acl: acl === undefined ? OPEN : readAcl(acl, complain),
      ...kindOf(typed),
    });
    complain(`Created ${created}`);
  },
  get: async (typed, shell) => {
    const [path = ''] = typed.arguments;
    const { data, stat } = await shell.zooKeeper.getData(path, asksForWatch(typed, shell));
    const bytes = data ?? 'null';
    if (typed.has('x')) shell.print(hexDump(bytes));
    else shell.print(typed.has('b') ? base64(bytes) : textOf(data));
    if (typed.has('s')) printStat(stat, shell);
  },
  set: async (typed, shell) => {
    const [path = '', , version] = typed.arguments;
    const stat = await shell.zooKeeper.setData(path, dataOf(typed), versionOf(typed, version));
    if (typed.has('s')) printStat(stat, shell);
  },
  stat: async (typed, shell) => {
    const [path = ''] = typed.arguments;
    const stat = await shell.zooKeeper.exists(path, asksForWatch(typed, shell));
    if (stat === null) throw new KeeperError('NONODE', path);
    printStat(stat, shell);
  },
  delete: async (typed, { zooKeeper, complain }) => {
    const [path = '', version] = typed.arguments;
    const wanted = versionOf(typed, version);
    if (version !== undefined)
      complain("'delete path [version]' is an old form. Please use 'delete [-v version] path' instead.");
    await zooKeeper.delete(path, wanted);
  },
  deleteall: async (typed, { zooKeeper }) => {
    const [path = ''] = typed.arguments;
    await deleteAll(path, numberOf(typed, 'b', BATCH), zooKeeper);
  },
  sync: async ({ arguments: [path = ''] }, { zooKeeper, print }) => {
    await zooKeeper.sync(path);
    print('Sync is OK');
  },
  getEphemerals: async ({ arguments: [path = '/'] }, { zooKeeper, print }) =>
    print(`[${(await zooKeeper.getEphemerals(path)).join(', ')}]`),
  getAllChildrenNumber: async ({ arguments: [path = ''] }, { zooKeeper, print }) =>
    print(String(await zooKeeper.countBelow(path))),
} satisfies Partial<Commands>;

/** In the zkCli of 3.4, a second argument asks for a watch. */
function asksForWatch(typed: Typed, { complain }: Shell): boolean {
  const { command, arguments: words } = typed;
  if (words.length < 2) return typed.has('w');
  const today = command === 'get' ? 'get [-s] [-w] path' : `${command} [-w] path`;
  complain(`'${command} path [watch]' is an old form. Please use '${today}' instead.`);
  return true;
}

function printStat(stat: Stat | null, { print }: Shell): void {
  for (const line of stat === null ? [] : statLines(stat)) print(line);
}

const below = (path: string, name: string): string => (path === '/' ? `/${name}` : `${path}/${name}`);

/** Calls `see` with a path, then with those of its children, then goes down into each of them. */
export async function visit(
  zooKeeper: ZooKeeper,
  path: string,
  watches: boolean,
  see: (path: string) => Promise<void> | void,
): Promise<void> {
  await zooKeeper.getData(path, watches);
  await see(path);
  const descend = async (from: string): Promise<void> => {
    const children = (await childrenOf(zooKeeper, from, watches)).map((name) => below(from, name));
    for (const child of children) await see(child);
    for (const child of children) await descend(child);
  };
  await descend(path);
}

/** A znode may be deleted after it was listed. */
async function childrenOf(zooKeeper: ZooKeeper, path: string, watches: boolean): Promise<readonly string[]> {
  try {
    return (await zooKeeper.getChildren(path, watches)).names;
  } catch (error) {
    if (error instanceof KeeperError && error.code === 'NONODE') return [];
    throw error;
  }
}

/** Deletes what is deepest first. */
async function deleteAll(path: string, batch: number, zooKeeper: ZooKeeper): Promise<void> {
  const found = [path];
  for (const parent of found) {
    const { names } = await zooKeeper.getChildren(parent);
    // One by one: a call takes a limited number of arguments.
    for (const name of names) found.push(below(parent, name));
  }
  found.reverse();
  if (batch <= 0) {
    for (const one of found) await zooKeeper.delete(one, -1);
    return;
  }
  try {
    for (let start = 0; start < found.length; start += batch)
      await zooKeeper.multi(
        found.slice(start, start + batch).map((path) => ({ type: 'delete', path, version: -1 })),
      );
  } catch (error) {
    if (!(error instanceof KeeperError)) throw error;
    throw new CommandError('Failed to delete some node(s) in the subtree!');
  }
}
