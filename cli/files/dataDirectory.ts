/** Finds data directories below a folder. Nothing is opened for writing. */
import { closeSync, lstatSync, openSync, readdirSync, readSync, realpathSync, statSync } from 'node:fs';
import { basename, dirname, join, sep } from 'node:path';
import { InputError, systemCode } from '../terminal/errors.ts';
import { reading } from './inputFile.ts';
import { joinShown } from '../terminal/oneLine.ts';

export interface Folder {
  readonly path: string;
  readonly shown: string;
  /** Of all its entries, sorted. */
  readonly names: readonly string[];
}

/** The folder of one server. Its `dataDir` and `dataLogDir` are in it, or it is one of them. */
export interface DataDirectory {
  readonly shown: string;
  readonly root: string;
  /** The folders `version-2`. */
  readonly databases: readonly Folder[];
  /** The beginning of the file. */
  readonly myid: string | null;
  /** What may hold data outside them, as it is printed: copies of databases, and links that lead nowhere. */
  readonly unknown: readonly string[];
}

/** As deep as `all/zk1/var/lib/zookeeper/data/version-2`. */
const DEPTH_MAX = 6;
const SMALL_BYTES = 64;
const DATABASE = 'version-2';
/** What file systems and tools leave in any folder. */
export const CLUTTER = /^(?:\.|lost\+found$|node_modules$)/;
const DATA_FILE = /^(?:log|snapshot)\.[0-9a-f]{9,16}(?:\.|$)|^snapshot\.0$|^(?:current|accepted)Epoch$/;
/** What a `dataDir` has before its first start. */
const NO_DATA = /^(?:myid|initialize|zoo\.cfg.*|.*\.(?:pid|log|out))$/;

interface Walked extends Folder {
  readonly deadLinks: readonly string[];
}

/** @returns The beginning of a file: nothing of another kind of entry, and null if there is none. */
export function smallFile({ path, shown }: Pick<Folder, 'path' | 'shown'>, name: string): string | null {
  const file = join(path, name);
  return reading(joinShown(shown, name), () => {
    if (lstatSync(file, { throwIfNoEntry: false }) === undefined) return null;
    if (!statSync(file).isFile()) return '';
    const [bytes, descriptor] = [Buffer.alloc(SMALL_BYTES), openSync(file, 'r')];
    try {
      return bytes.toString('latin1', 0, readSync(descriptor, bytes));
    } finally {
      closeSync(descriptor);
    }
  });
}

/** @returns Null if it leads nowhere. */
function targetOf(link: string): string | null {
  try {
    return realpathSync(link);
  } catch (error) {
    if (systemCode(error) === null) throw error;
    return null;
  }
}

const isWithin = (path: string, folder: string): boolean => join(path, sep).startsWith(join(folder, sep));

/** @returns Each folder once, however many links lead to it. Links upwards are not followed: other servers are there. */
function foldersBelow(shown: string, root: string): readonly Walked[] {
  const top = { shown, path: root, real: reading(shown, () => realpathSync(root)), depth: 0 };
  const [direct, linked] = [[top], [] as (typeof top)[]];
  const folders = new Map<string, Walked>();
  for (let next = direct.pop(); next !== undefined; next = direct.pop() ?? linked.shift()) {
    const { path, real, depth } = next;
    const isDatabase = basename(path) === DATABASE;
    // A link with that name makes a database of any folder.
    if (folders.has(real) && (!isDatabase || basename(folders.get(real)?.path ?? '') === DATABASE)) continue;
    const entries = reading(next.shown, () => readdirSync(path, { withFileTypes: true }));
    const deadLinks: string[] = [];
    folders.set(real, { path, shown: next.shown, names: entries.map(({ name }) => name).sort(), deadLinks });
    for (const entry of isDatabase || depth === DEPTH_MAX ? [] : entries) {
      if (CLUTTER.test(entry.name) || !(entry.isDirectory() || entry.isSymbolicLink())) continue;
      const below = {
        shown: joinShown(next.shown, entry.name),
        path: join(path, entry.name),
        depth: depth + 1,
      };
      if (entry.name === DATABASE) reading(below.shown, () => statSync(below.path));
      const target = entry.isDirectory() ? join(real, entry.name) : targetOf(below.path);
      if (target === null) deadLinks.push(below.shown);
      else if (entry.isDirectory()) direct.push({ ...below, real: target });
      else if (statSync(target).isDirectory() && !isWithin(real, target) && !isWithin(top.real, target))
        linked.push({ ...below, real: target });
    }
  }
  return [...folders.values()].sort((a, b) => (a.path < b.path ? -1 : 1));
}

/** @returns The server in a folder, or those in its subfolders; none if it has no `myid` and no database. */
export const dataDirectoriesIn = (shown: string, root: string): readonly DataDirectory[] =>
  serversIn(shown, root, foldersBelow(shown, root));

function serversIn(shown: string, root: string, folders: readonly Walked[]): readonly DataDirectory[] {
  const databases = folders.filter(({ path }) => basename(path) === DATABASE);
  const myids = folders.flatMap((folder) => smallFile(folder, 'myid') ?? []);
  const count = Math.max(
    myids.length,
    databases.filter(({ names }) => names.includes('currentEpoch')).length,
  );
  // A copy must not count as another voter.
  if (count > 1 && myids.length === 1)
    throw new InputError({ id: 'wrong.severalDatabases', params: { path: shown } });
  if (count > 1)
    return folders
      .filter(({ path }) => path !== root && dirname(path) === root)
      .flatMap((one) =>
        serversIn(
          one.shown,
          one.path,
          folders.filter(({ path }) => isWithin(path, one.path)),
        ),
      );
  const above = { path: dirname(root), shown: joinShown(shown, '..') };
  const myid = myids[0] ?? (databases[0]?.path === root ? smallFile(above, 'myid') : null);
  if (myid === null && databases.length === 0) return [];
  return [{ shown, root, databases, myid, unknown: unknownIn(folders) }];
}

/** The directory of a server that has lost its disk is empty. */
export const withoutDatabase = (shown: string, root: string): DataDirectory => ({
  shown,
  root,
  databases: [],
  myid: null,
  unknown: unknownIn(foldersBelow(shown, root)),
});

/** Without a database any file may be what is left of it, such as an archive. */
function unknownIn(folders: readonly Walked[]): readonly string[] {
  const others = folders.filter(({ path }) => basename(path) !== DATABASE);
  const paths = new Set(folders.map(({ path }) => path));
  return others.flatMap(({ path, shown, names, deadLinks }) => {
    if (names.some((name) => DATA_FILE.test(name))) return shown;
    if (others.length < folders.length) return deadLinks;
    return names
      .filter((name) => !CLUTTER.test(name) && !NO_DATA.test(name) && !paths.has(join(path, name)))
      .map((name) => joinShown(shown, name));
  });
}

export const hasFile = (folders: readonly Folder[], name: RegExp): boolean =>
  folders.some(({ names }) => names.some((one) => name.test(one)));

/** @param database - A folder `version-2`. @returns Whether the folder around it is named as a `dataLogDir` usually is. */
export const isNamedForLogs = (database: Folder): boolean =>
  /log|txn|wal/i.test(basename(dirname(database.path)));

/** In `zk1/data zk1/datalog` the second is no server: it is the `dataLogDir` of the one beside it. */
export function withLogDirectories(all: readonly DataDirectory[]): readonly DataDirectory[] {
  const ownerOf = ({ myid, databases, root }: DataDirectory): DataDirectory | undefined => {
    if (myid !== null || hasFile(databases, /Epoch$/)) return undefined;
    const [owner, other] = all.filter((one) => one.myid !== null && dirname(one.root) === dirname(root));
    if (owner === undefined || other !== undefined) return undefined;
    const hasItsLogs =
      hasFile(databases, /^log\./) &&
      !hasFile(databases, /^snapshot\./) &&
      !hasFile(owner.databases, /^log\./);
    return hasItsLogs || databases.some(isNamedForLogs) ? owner : undefined;
  };
  const owners = all.map(ownerOf);
  return all
    .filter((_, index) => owners[index] === undefined)
    .map((one) => {
      const parts = [one, ...all.filter((_, index) => owners[index] === one)];
      return {
        ...one,
        databases: parts.flatMap(({ databases }) => databases),
        unknown: parts.flatMap(({ unknown }) => unknown),
      };
    });
}
