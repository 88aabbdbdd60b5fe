/** Commands that read and write znodes. Source: `LsCommand`, `CreateCommand`, `GetCommand`, `SetCommand`, `DeleteAllCommand` and their like. */
import type { Acl, Stat } from '../../../model/index.ts';
import { type Creation, KeeperError, type ZooKeeper } from '../client/zooKeeper.ts';
import { type Command, numberOf, type Shell } from '../command.ts';
import { CommandError } from '../../../scenarios/intervention/zkCli/parse.ts';
import { bytesOf, hexDump, readAcl, statLines, textOf } from '../format.ts';
import type { Typed } from '../../../scenarios/intervention/zkCli/parse.ts';

const OPEN: readonly Acl[] = [{ scheme: 'world', id: 'anyone', perms: 31 }];
const TTL_MS_MAX = 1_099_511_627_775;
const BATCH = 1_000;

export const znodeCommands: readonly Command[] = [
  {
    name: 'ls',
    usage: '[-s] [-w] [-R] path',
    options: 'swR',
    needs: 1,
    run: async (typed, shell) => {
      const [path = ''] = typed.arguments;
      const watches = asksForWatch(typed, shell);
      if (typed.has('R')) return await visit(shell.zooKeeper, path, watches, shell.print);
      const { names, stat } = await shell.zooKeeper.getChildren(path, watches);
      shell.print(`[${names.join(', ')}]`);
      if (typed.has('s')) printStat(stat, shell);
    },
  },
  {
    name: 'create',
    usage: '[-s] [-e] [-c] [-t ttl] path [data] [acl]',
    options: 'sect:',
    needs: 1,
    run: async (typed, { zooKeeper, complain }) => {
      const [path = '', data, acl] = typed.arguments;
      const created = await zooKeeper.create({
        path,
        data: data === undefined ? null : bytesOf(data),
        acl: acl === undefined ? OPEN : readAcl(acl, complain),
        ...kindOf(typed),
      });
      complain(`Created ${created}`);
    },
  },
  {
    name: 'get',
    usage: '[-s] [-w] [-b] [-x] path',
    options: 'swbx',
    needs: 1,
    run: async (typed, shell) => {
      const [path = ''] = typed.arguments;
      const { data, stat } = await shell.zooKeeper.getData(path, asksForWatch(typed, shell));
      const bytes = data ?? 'null';
      if (typed.has('x')) shell.print(hexDump(bytes));
      else shell.print(typed.has('b') ? Buffer.from(bytes, 'latin1').toString('base64') : textOf(data));
      if (typed.has('s')) printStat(stat, shell);
    },
  },
  {
    name: 'set',
    usage: 'path data [-s] [-v version] [-b]',
    options: 'sv:b',
    needs: 2,
    run: async (typed, shell) => {
      const [path = '', text = ''] = typed.arguments;
      const data = typed.has('b') ? Buffer.from(text, 'base64').toString('latin1') : bytesOf(text);
      const stat = await shell.zooKeeper.setData(path, data, numberOf(typed, 'v', -1));
      if (typed.has('s')) printStat(stat, shell);
    },
  },
  {
    name: 'stat',
    usage: '[-w] path',
    options: 'w',
    needs: 1,
    run: async (typed, shell) => {
      const [path = ''] = typed.arguments;
      const stat = await shell.zooKeeper.exists(path, asksForWatch(typed, shell));
      if (stat === null) throw new KeeperError('NONODE', path);
      printStat(stat, shell);
    },
  },
  {
    name: 'delete',
    usage: '[-v version] path',
    options: 'v:',
    needs: 1,
    run: async (typed, { zooKeeper, complain }) => {
      const [path = '', version] = typed.arguments;
      if (version === undefined) return await zooKeeper.delete(path, numberOf(typed, 'v', -1));
      complain("'delete path [version]' has been deprecated. Please use 'delete [-v version] path' instead.");
      const old = { ...typed, valueOf: () => version };
      await zooKeeper.delete(path, numberOf(old, 'v', -1));
    },
  },
  {
    name: 'deleteall',
    usage: 'path [-b batch size]',
    options: 'b:',
    needs: 1,
    run: async (typed, { zooKeeper }) => {
      const [path = ''] = typed.arguments;
      await deleteAll(path, numberOf(typed, 'b', BATCH), zooKeeper);
    },
  },
  {
    name: 'sync',
    usage: 'path',
    needs: 1,
    run: async ({ arguments: [path = ''] }, { zooKeeper, print }) => {
      await zooKeeper.sync(path);
      print('Sync is OK');
    },
  },
  {
    name: 'getEphemerals',
    usage: '[path]',
    run: async ({ arguments: [path = '/'] }, { zooKeeper, print }) =>
      print(`[${(await zooKeeper.getEphemerals(path)).join(', ')}]`),
  },
  {
    name: 'getAllChildrenNumber',
    usage: 'path',
    needs: 1,
    run: async ({ arguments: [path = ''] }, { zooKeeper, print }) =>
      print(String(await zooKeeper.countBelow(path))),
  },
];

/** A second argument used to ask for a watch. */
function asksForWatch(typed: Typed, { complain }: Shell): boolean {
  const { command, arguments: words } = typed;
  if (words.length < 2) return typed.has('w');
  const today = command === 'get' ? 'get [-s] [-w] path' : `${command} [-w] path`;
  complain(`'${command} path [watch]' has been deprecated. Please use '${today}' instead.`);
  return true;
}

function printStat(stat: Stat | null, { print }: Shell): void {
  for (const line of stat === null ? [] : statLines(stat)) print(line);
}

/** @throws CommandError where options exclude each other. */
function kindOf(typed: Typed): Pick<Creation, 'mode' | 'ttlMs'> {
  const [isEphemeral, isSequential, isContainer] = ['e', 's', 'c'].map(typed.has);
  if (isContainer && (isEphemeral || isSequential))
    throw new CommandError(
      '-c cannot be combined with -s or -e. Containers cannot be ephemeral or sequential.',
    );
  const ttl = typed.valueOf('t');
  if (ttl === null) {
    if (isContainer) return { mode: 'container', ttlMs: 0 };
    if (isEphemeral) return { mode: isSequential ? 'ephemeralSequential' : 'ephemeral', ttlMs: 0 };
    return { mode: isSequential ? 'sequential' : 'persistent', ttlMs: 0 };
  }
  if (!/^[+-]?\d{1,18}$/.test(ttl)) throw new CommandError('-t argument must be a long value');
  if (isEphemeral) throw new CommandError('TTLs cannot be used with Ephemeral znodes');
  if (isContainer) throw new CommandError('TTLs cannot be used with Container znodes');
  const ttlMs = Number(ttl);
  if (ttlMs <= 0 || ttlMs > TTL_MS_MAX)
    throw new CommandError(`ttl must be positive and cannot be larger than: ${TTL_MS_MAX}`);
  return { mode: isSequential ? 'ttlSequential' : 'ttl', ttlMs };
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
      await zooKeeper.deleteTogether(found.slice(start, start + batch));
  } catch (error) {
    if (!(error instanceof KeeperError)) throw error;
    throw new CommandError('Failed to delete some node(s) in the subtree!');
  }
}
