/** Reads the files of a data directory that its server would read, and names the others. Nothing is opened for writing. */
import { statSync } from 'node:fs';
import { join } from 'node:path';
import {
  type DiskFiles,
  EPOCH_FILES,
  isLoadable,
  type LogFile,
  type NamedFile,
  type SnapshotFile,
  zxidInName,
} from '../../apps/diagnose/disks/diskFiles.ts';
import type { StartRules } from '../../apps/diagnose/disks/startRules.ts';
import { TransactionLogReader } from '../../apps/diagnose/disks/transactionLog.ts';
import { joinShown } from '../terminal/oneLine.ts';
import {
  CLUTTER,
  type DataDirectory,
  type Folder,
  hasFile,
  isNamedForLogs,
  smallFile,
} from './dataDirectory.ts';
import { chunksOf, reading } from './inputFile.ts';
import { glanceAt, readSnapshot } from './snapshotFile.ts';

type Entry = NamedFile & { readonly path: string };

/** A server gives up after this many snapshots. */
const SNAPSHOTS_TRIED = 100;
const NOWHERE: Folder = { path: '', shown: '', names: [] };

/** @returns Which of its databases are in `dataDir` and `dataLogDir`. They may be the same. */
function rolesOf(databases: readonly Folder[]): { readonly data: Folder; readonly log: Folder } {
  const data =
    databases.find((one) => hasFile([one], /Epoch$/)) ??
    databases.find((one) => !isNamedForLogs(one) && hasFile([one], /^snapshot\./)) ??
    databases.find((one) => !isNamedForLogs(one)) ??
    databases[0] ??
    NOWHERE;
  const others = databases.filter((one) => one !== data);
  const withLogs = [data, ...others].find((one) => hasFile([one], /^log\./));
  return { data, log: others.find(isNamedForLogs) ?? withLogs ?? data };
}

/** @throws InputError if a file cannot be read. Damage is no error. */
export async function readDataDirectory(
  { shown, databases, myid, unknown }: DataDirectory,
  id: number,
  rules: StartRules,
): Promise<DiskFiles> {
  const { data, log } = rolesOf(databases);
  const entriesOf = (folder: Folder, kind: 'log' | 'snapshot'): readonly Entry[] =>
    folder.names
      .flatMap((name) => {
        const zxid = zxidInName(name, kind, rules);
        return zxid === null
          ? []
          : { path: join(folder.path, name), file: joinShown(folder.shown, name), zxid };
      })
      .sort((a, b) => a.zxid - b.zxid);
  const shownIn = (folder: Folder, isMeant: (name: string) => boolean): readonly string[] =>
    folder.names.filter(isMeant).map((name) => joinShown(folder.shown, name));
  const [logs, snapshots] = [entriesOf(log, 'log'), entriesOf(data, 'snapshot')];
  const epochs = new Map(
    EPOCH_FILES.filter((name) => data.names.includes(name)).map((name) => [
      name,
      smallFile(data, name) ?? '',
    ]),
  );
  const misplaced =
    data === log
      ? []
      : [
          ...shownIn(data, (name) => name.startsWith('log.')),
          ...shownIn(log, (name) => name.startsWith('snapshot.')),
        ];
  const known = new Set([
    ...[...logs, ...snapshots].map(({ file }) => file),
    ...[...epochs.keys()].map((name) => joinShown(data.shown, name)),
    ...misplaced,
  ]);
  const others = databases.flatMap((folder) => shownIn(folder, (name) => !CLUTTER.test(name)));
  const snapshotFiles = await readSnapshots(snapshots, rules);
  const snapshotZxid = snapshotFiles.find(isLoadable)?.zxid ?? 0;
  return {
    id,
    name: shown,
    myid,
    epochs,
    logs: logs.map((entry) => readLog(entry, rules, snapshotZxid)),
    snapshots: snapshotFiles,
    misplaced,
    unknown: [...unknown, ...others.filter((file) => !known.has(file))],
  };
}

const isFile = ({ path, file }: Entry): boolean => reading(file, () => statSync(path).isFile());

function readLog(entry: Entry, rules: StartRules, snapshotZxid: number): LogFile {
  const { path, file, zxid } = entry;
  if (!isFile(entry)) return { file, zxid, spans: [], changedZxid: 0, damage: { kind: 'noFile', offset: 0 } };
  const reader = new TransactionLogReader(rules, snapshotZxid);
  for (const chunk of chunksOf(path, file)) if (!reader.read(chunk)) break;
  return { file, zxid, ...reader.end() };
}

/** As a server does: from the newest, until one is sound. Others with the zxid of that one are read too, since a server may try them first. */
async function readSnapshots(entries: readonly Entry[], rules: StartRules): Promise<readonly SnapshotFile[]> {
  const snapshots: SnapshotFile[] = [];
  let triesLeft = SNAPSHOTS_TRIED;
  let soundZxid: number | null = null;
  for (const entry of entries.toReversed()) {
    const { path, file, zxid } = entry;
    if (soundZxid === null ? triesLeft === 0 : zxid < soundZxid) {
      snapshots.push({ file, zxid, isCandidate: false, damage: null, changedZxid: null });
      continue;
    }
    const atGlance = isFile(entry) ? reading(file, () => glanceAt(path)) : ({ kind: 'noFile' } as const);
    const { damage, changedZxid } =
      atGlance === null ? await readSnapshot(path, file, rules) : { damage: atGlance, changedZxid: null };
    snapshots.push({ file, zxid, isCandidate: atGlance === null, damage, changedZxid });
    if (damage === null) soundZxid = zxid;
    else if (atGlance === null) triesLeft--;
  }
  return snapshots.reverse();
}
