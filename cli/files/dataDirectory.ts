/** Finds data directories, and reads their files as streams. Nothing is opened for writing. */
import { createReadStream, existsSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { basename, dirname, join, relative } from 'node:path';
import { createGunzip } from 'node:zlib';
import snappy from 'snappyjs';
import {
  joined,
  type SnapshotDamage,
  SnapshotReader,
  TransactionLogReader,
  viewOf,
} from '../../scenarios/analysis/disks/formats.ts';
import type { DiskFiles } from '../../scenarios/analysis/disks/serverDisk.ts';
import { InputError, systemCode } from '../terminal/errors.ts';
import { readError } from './inputFile.ts';
import { joinShown } from '../terminal/oneLine.ts';

/** The folder of one server. Its `dataDir` and `dataLogDir` are in it, or it is one of them. */
export interface DataDirectory {
  readonly shown: string;
  readonly root: string;
  /** The folders `version-2`. */
  readonly databases: readonly string[];
  /** The text of the file. */
  readonly myid: string | null;
}

/** As deep as `zk1/var/lib/zookeeper/data`. */
const DEPTH_MAX = 5;
const SMALL_BYTES = 64;
const CHUNK_BYTES = 1 << 20;

const foldersIn = (path: string): readonly string[] =>
  readdirSync(path, { withFileTypes: true })
    .filter((entry) => !/^(?:\.|lost\+found$|node_modules$)/.test(entry.name))
    .filter(
      (entry) =>
        entry.isDirectory() ||
        (entry.isSymbolicLink() &&
          statSync(join(path, entry.name), { throwIfNoEntry: false })?.isDirectory() === true),
    )
    .map(({ name }) => name)
    .sort();

const below = (path: string, depth: number): readonly string[] => [
  path,
  ...(depth === 0 || basename(path) === 'version-2'
    ? []
    : foldersIn(path).flatMap((name) => below(join(path, name), depth - 1))),
];

function smallFile(path: string): string | null {
  const stats = statSync(path, { throwIfNoEntry: false });
  return stats?.isFile() === true ? (stats.size > SMALL_BYTES ? '' : readFileSync(path, 'latin1')) : null;
}

/** @returns The server in a folder, or those in its subfolders; none if it has no `myid` and no database. */
export function dataDirectoriesIn(shown: string, root: string): readonly DataDirectory[] {
  try {
    const folders = below(root, DEPTH_MAX);
    const databases = folders.filter((path) => basename(path) === 'version-2');
    const myids = folders.flatMap((path) => smallFile(join(path, 'myid')) ?? []);
    const count = Math.max(
      myids.length,
      databases.filter((path) => existsSync(join(path, 'currentEpoch'))).length,
    );
    // A copy must not count as another voter.
    if (count > 1 && myids.length === 1)
      throw new InputError({ id: 'wrong.severalDatabases', params: { path: shown } });
    if (count > 1)
      return foldersIn(root).flatMap((name) => dataDirectoriesIn(joinShown(shown, name), join(root, name)));
    const myid = myids[0] ?? (databases[0] === root ? smallFile(join(root, '..', 'myid')) : null);
    return myid === null && databases.length === 0 ? [] : [{ shown, root, databases, myid }];
  } catch (error) {
    throw error instanceof InputError ? error : readError(error, shown);
  }
}

const hasFile = ({ databases }: DataDirectory, name: RegExp): boolean =>
  databases.some((folder) => readdirSync(folder).some((one) => name.test(one)));

/** In `zk1/data zk1/datalog` the second is no server: it is the `dataLogDir` of the one beside it. */
export function withLogDirectories(all: readonly DataDirectory[]): readonly DataDirectory[] {
  const ownerOf = (one: DataDirectory): DataDirectory | undefined => {
    if (one.myid !== null || !hasFile(one, /^log\./) || hasFile(one, /Epoch$|^snapshot\./)) return undefined;
    const beside = all.filter(({ root, myid }) => myid !== null && dirname(root) === dirname(one.root));
    return beside.length === 1 ? beside.find((owner) => !hasFile(owner, /^log\./)) : undefined;
  };
  const owners = all.map(ownerOf);
  return all
    .filter((_, index) => owners[index] === undefined)
    .map((one) => ({
      ...one,
      databases: [one, ...all.filter((_, index) => owners[index] === one)].flatMap(
        ({ databases }) => databases,
      ),
    }));
}

/** @throws InputError if a file cannot be read. Damage is no error. */
export async function readDataDirectory(
  { shown, root, databases }: DataDirectory,
  id: number,
): Promise<DiskFiles> {
  try {
    const filesOf = (pattern: RegExp) =>
      databases
        .flatMap((folder) =>
          readdirSync(folder).map((name) => ({ path: join(folder, name), digits: pattern.exec(name)?.[1] })),
        )
        .filter(({ path, digits }) => digits !== undefined && statSync(path).isFile())
        .map(({ path, digits = '' }) => ({
          path,
          file: joinShown(shown, relative(root, path)),
          zxid: Number.parseInt(digits, 16),
        }))
        .sort((a, b) => a.zxid - b.zxid);
    const logs: DiskFiles['logs'][number][] = [];
    for (const { path, file, zxid } of filesOf(/^log\.([0-9a-f]{1,16})$/)) {
      const reader = new TransactionLogReader();
      for await (const chunk of createReadStream(path, { highWaterMark: CHUNK_BYTES }))
        if (!reader.read(chunk as Buffer)) break;
      logs.push({ file, zxid, ...reader.end() });
    }
    // As a server does: from the newest, until one is sound.
    const snapshots: DiskFiles['snapshots'][number][] = [];
    for (const { path, file, zxid } of filesOf(/^snapshot\.([0-9a-f]{1,16})(?:\.gz|\.snappy)?$/).toReversed())
      snapshots.unshift({
        file,
        zxid,
        damage: snapshots[0]?.damage === null ? null : await snapshotDamage(path),
      });
    const epoch = (name: string): string | null =>
      databases.map((folder) => smallFile(join(folder, name))).find((text) => text !== null) ?? null;
    return {
      id,
      name: shown,
      acceptedEpoch: epoch('acceptedEpoch'),
      currentEpoch: epoch('currentEpoch'),
      snapshots,
      logs,
    };
  } catch (error) {
    throw readError(error, shown);
  }
}

async function snapshotDamage(path: string): Promise<SnapshotDamage | null> {
  const reader = new SnapshotReader();
  const stored = createReadStream(path, { highWaterMark: CHUNK_BYTES });
  try {
    const gunzip = path.endsWith('.gz') ? createGunzip() : null;
    if (gunzip !== null) stored.on('error', (error) => gunzip.destroy(error)).pipe(gunzip);
    for await (const chunk of gunzip ?? (path.endsWith('.snappy') ? snappyBlocks(stored) : stored))
      reader.read(chunk as Uint8Array);
    return reader.end();
  } catch (error) {
    if (systemCode(error) !== null) throw error;
    return (error as NodeJS.ErrnoException).code === 'Z_BUF_ERROR' ? 'cutShort' : 'checksum';
  } finally {
    stored.destroy();
  }
}

const SNAPPY_HEADER_BYTES = 16;
/** snappy-java writes blocks of 32 KiB. */
const BLOCK_MAX = 1 << 24;

/** The stream of snappy-java, which is not Snappy's standard framing: a header, then blocks that begin with their length. */
async function* snappyBlocks(chunks: AsyncIterable<Uint8Array>): AsyncGenerator<Uint8Array> {
  let rest: Uint8Array = new Uint8Array(0);
  let at = SNAPPY_HEADER_BYTES;
  for await (const chunk of chunks) {
    rest = joined([rest, chunk]);
    while (at + 4 <= rest.length) {
      const length = viewOf(rest).getUint32(at);
      if (length > BLOCK_MAX) throw new RangeError('a block of Snappy is too long');
      if (at + 4 + length > rest.length) break;
      yield snappy.uncompress(rest.slice(at + 4, at + 4 + length), BLOCK_MAX);
      at += 4 + length;
    }
    const used = Math.min(at, rest.length);
    rest = rest.subarray(used);
    at -= used;
  }
}
