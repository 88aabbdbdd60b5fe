/**
 * The files of a server whose story gives it a disk with data, as bytes.
 *
 * Source: `FileTxnLog.append`, `FileSnap.serialize`, `DataTree.serialize`.
 */
import type { EnsembleConfig, EnsembleServer } from '../../../model/index.ts';
import type { StoredRecord } from '../../../model/server/database/database.ts';
import type { LogRecord } from '../../../model/server/database/record.ts';
import { initialDiskOf } from '../../../model/server/initialDisk.ts';
import { JuteWriter } from '../../../model/znodes/wire/juteWriter.ts';
import { opcodes } from '../../../model/znodes/wire/opcode.ts';
import { writeAcl } from '../../../model/znodes/wire/requestFrame.ts';
import { adler32, joined } from '../../diagnose/disks/bytes.ts';

const [LOG_MAGIC, SNAPSHOT_MAGIC, VERSION] = [0x5a4b4c47, 0x5a4b534e, 2];
const END_OF_RECORD = Uint8Array.of(0x42);
/** In a snapshot, this number stands for the ACL that allows everything. */
const OPEN_ACL = -1;

function written(write: (to: JuteWriter) => void): Uint8Array {
  const to = new JuteWriter();
  write(to);
  return to.frame().subarray(4);
}

const headerOf = (magic: number): Uint8Array =>
  written((to) => {
    to.int(magic);
    to.int(VERSION);
    to.long(0);
  });

/** @returns The contents of `version-2`, by name. */
export function firstDiskOf(
  member: EnsembleServer,
  ensemble: EnsembleConfig,
): ReadonlyMap<string, Uint8Array | string> {
  const { log, cells, files } = initialDiskOf(member, ensemble);
  const records = Array.from({ length: log.length }, (_, index) => (log.at(index) as StoredRecord).record);
  const all = new Map<string, Uint8Array | string>(
    Object.entries(cells).map(([name, epoch]) => [name, JSON.stringify(epoch)]),
  );
  if (Object.keys(files).length > 0) all.set('snapshot.0', emptySnapshot());
  if (records[0] !== undefined)
    all.set(
      `log.${records[0].zxid.toString(16)}`,
      joined([headerOf(LOG_MAGIC), ...records.flatMap(creationOf)]),
    );
  return all;
}

/** Each transaction from before a story creates a znode below the root. */
function creationOf({ zxid, txn }: LogRecord, index: number): readonly Uint8Array[] {
  const payload = written((to) => {
    to.long(1);
    to.int(index);
    to.long(zxid);
    to.long(0);
    to.int(opcodes.create);
    to.text(txn.type === 'set' ? txn.path : null);
    to.text(txn.type === 'set' ? txn.value : null);
    writeAcl([{ perms: 31, scheme: 'world', id: 'anyone' }], to);
    to.bool(false);
    to.int(index + 1);
  });
  const front = written((to) => {
    to.long(adler32(payload));
    to.int(payload.length);
  });
  return [front, payload, END_OF_RECORD];
}

function emptySnapshot(): Uint8Array {
  const tree = written((to) => {
    // No sessions, and no ACLs.
    to.int(0);
    to.int(0);
    for (const path of ['', '/zookeeper', '/zookeeper/config', '/zookeeper/quota']) {
      to.text(path);
      to.buffer('');
      to.long(OPEN_ACL);
      // Six longs and three ints of its stat.
      for (let word = 0; word < 15; word++) to.int(0);
    }
    to.text('/');
  });
  const body = joined([headerOf(SNAPSHOT_MAGIC), tree]);
  const seal = written((to) => {
    to.long(adler32(body));
    to.text('/');
  });
  return joined([body, seal]);
}
