/**
 * A server that restarts replays its log from the newest snapshot on, and so mostly what it replayed at its last start.
 *
 * Tuned: a long replay is remembered with its last record, and the next one continues there. Both give the same database.
 */
import type { Server } from '../server.ts';
import { type Database, newestSnapshot, type Snapshot, type StoredRecord } from './database.ts';

type Booting = Pick<Server, 'log' | 'snapshots' | 'release' | 'config' | 'database'>;

interface Replay extends Pick<Server, 'release' | 'config' | 'database'> {
  readonly snapshot: Snapshot | null;
  /** Of the log then. */
  readonly length: number;
}

/** A shorter log is not worth it. */
const RECORDS_MIN = 64;

const replays = new WeakMap<StoredRecord, Replay>();

/** The server has loaded its database, and has refused no record. */
export function rememberReplay({ log, snapshots, release, config, database }: Booting): void {
  const last = log.length < RECORDS_MIN ? undefined : log.last();
  if (last !== undefined)
    replays.set(last, { snapshot: newestSnapshot(snapshots), release, config, database, length: log.length });
}

/** @returns An earlier replay of the beginning of this log, from the same snapshot and by the same rules. It is handed out once. */
export function takeEarlierReplay({
  log,
  snapshots,
  release,
  config,
}: Booting): { readonly database: Database; readonly length: number } | null {
  const snapshot = newestSnapshot(snapshots);
  for (let length = log.length; length >= RECORDS_MIN; length--) {
    const stored = log.at(length - 1);
    if (stored === undefined || stored.record.zxid <= (snapshot?.zxid ?? 0)) return null;
    const replay = replays.get(stored);
    if (
      replay?.length !== length ||
      replay.snapshot !== snapshot ||
      replay.release !== release ||
      replay.config !== config
    )
      continue;
    replays.delete(stored);
    const { records, start } = replay.database.committedLog;
    // A long run may have forgotten some of it since.
    return records.start <= start ? replay : null;
  }
  return null;
}
