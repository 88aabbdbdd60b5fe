/** The data directory of a real server, and what a power failure does to it. */
import {
  closeSync,
  existsSync,
  mkdirSync,
  openSync,
  readdirSync,
  readFileSync,
  readSync,
  rmSync,
  writeFileSync,
  writeSync,
} from 'node:fs';
import { join } from 'node:path';
import type { CueOf, Kept } from '../../apps/conform/lockstep/cue.ts';
import {
  type Durable,
  EMPTY,
  EPOCH_FILES,
  zxidOfFile as zxidOf,
} from '../../apps/conform/lockstep/durable.ts';
import type { Zxid } from '../../model/index.ts';

/** Source: `FileTxnLog`. A record has a checksum, a length, a transaction with its zxid, and one more byte. */
const [HEADER_BYTES, LENGTH_AT, ZXID_AT, FRAME_BYTES] = [16, 8, 24, 13];

interface Logged {
  readonly file: string;
  readonly offset: number;
  readonly zxid: Zxid;
}

const nameOf = ({ file, offset, zxid }: Logged): string => `${file} ${offset} ${zxid}`;

export class DataFiles {
  durable = EMPTY;
  /** Syncs of `zoo.cfg` and its dynamic files that the model has not made yet. */
  configSyncs = 0;
  private readonly id: number;
  private readonly data: string;
  private readonly files: string;
  /** Snapshots and records. */
  private readonly synced = new Set<string>();

  constructor(id: number, folder: string, first: ReadonlyMap<string, Uint8Array | string>) {
    this.id = id;
    this.data = join(folder, 'data');
    this.files = join(this.data, 'version-2');
    this.wipe();
    if (first.size > 0) mkdirSync(this.files);
    for (const [name, content] of first) {
      writeFileSync(join(this.files, name), content);
      this.noteSync(name, true);
    }
  }

  wipe(): void {
    rmSync(this.data, { recursive: true, force: true });
    mkdirSync(this.data, { recursive: true });
    writeFileSync(join(this.data, 'myid'), `${this.id}\n`);
    this.synced.clear();
    this.durable = EMPTY;
  }

  /** The first start of a new ensemble trusts its empty database by this file. */
  markAsNew(): void {
    writeFileSync(join(this.data, 'initialize'), '');
  }

  epoch(name: string): number | null {
    const path = join(this.files, name);
    return existsSync(path) ? Number(readFileSync(path, 'utf8')) : null;
  }

  zxids(): readonly Zxid[] {
    return this.records().map(({ zxid }) => zxid);
  }

  noteSync(name: string, isFirst = false): void {
    const final = name.replace(/\.tmp$/, '');
    const records = name.startsWith('log.') ? this.recordsIn(name) : [];
    for (const one of [final, ...records.map(nameOf)]) this.synced.add(one);
    this.configSyncs += Number(name.startsWith('zoo.cfg'));
    // An epoch that is renamed before its sync can be empty after a power failure.
    const file = EPOCH_FILES.find((one) => one === final && (isFirst || name !== final));
    this.durable = {
      ...this.durable,
      ...(file !== undefined && { [file]: this.epoch(name) }),
      ...(records.length > 0 && { log: records.at(-1)?.zxid }),
      ...(name.startsWith('snapshot.') && { snapshot: zxidOf(name) }),
    } as Durable;
  }

  isSynced({ file, value }: NonNullable<CueOf<'diskEnds'>['synced']>): boolean {
    if (file !== 'log') return this.durable[file] === value;
    const record = this.records().findLast((one) => one.zxid === value);
    return record !== undefined && this.synced.has(nameOf(record));
  }

  /** Changes the checksum of a record, counted from the end of the log. @returns Its zxid; 0 if the log is shorter. */
  flip(fromEnd: number): Zxid {
    const record = this.records().at(-1 - fromEnd);
    if (record === undefined) return 0;
    const [file, byte, at] = [
      openSync(join(this.files, record.file), 'r+'),
      Buffer.alloc(1),
      record.offset + LENGTH_AT - 1,
    ];
    try {
      readSync(file, byte, 0, 1, at);
      writeSync(
        file,
        byte.map((value) => ~value),
        0,
        1,
        at,
      );
    } finally {
      closeSync(file);
    }
    return record.zxid;
  }

  /** Removes what was never synced, beyond what the disk of the model has kept. @returns What is gone. */
  losePower(kept: Kept, isLogEarly: boolean): readonly (string | Zxid)[] {
    const snapshots = this.names('snapshot.').filter(
      (name) => !this.synced.has(name) && zxidOf(name) > kept.snapshot,
    );
    const records = this.records().filter(
      (record) => (isLogEarly || !this.synced.has(nameOf(record))) && !kept.log.includes(record.zxid),
    );
    const epochs = EPOCH_FILES.filter((name) => (this.epoch(name) ?? 0) !== this.durable[name]);
    const temporary = EPOCH_FILES.map((name) => `${name}.tmp`).filter(
      (name) => this.epoch(name) !== null && !kept.files.includes(name),
    );
    for (const name of epochs) writeFileSync(join(this.files, name), String(this.durable[name]));
    for (const name of [...snapshots, ...temporary]) rmSync(join(this.files, name));
    for (const { file, offset } of records.toReversed())
      if (offset === HEADER_BYTES) rmSync(join(this.files, file));
      // A log keeps its padding, which counts towards the size of a DIFF.
      else writeFileSync(join(this.files, file), readFileSync(join(this.files, file)).fill(0, offset));
    return [...snapshots, ...temporary, ...epochs, ...records.map(({ zxid }) => zxid)];
  }

  private names(prefix: string): readonly string[] {
    const all = existsSync(this.files) ? readdirSync(this.files) : [];
    return all.filter((name) => name.startsWith(prefix)).sort((a, b) => zxidOf(a) - zxidOf(b));
  }

  private records(): readonly Logged[] {
    return this.names('log.').flatMap((file) => this.recordsIn(file));
  }

  private recordsIn(file: string): readonly Logged[] {
    const path = join(this.files, file);
    const bytes = existsSync(path) ? readFileSync(path) : Buffer.alloc(0);
    const records: Logged[] = [];
    for (let offset = HEADER_BYTES; offset + ZXID_AT + 8 <= bytes.length;) {
      const length = bytes.readInt32BE(offset + LENGTH_AT);
      if (length <= 0 || offset + FRAME_BYTES + length > bytes.length) break;
      records.push({ file, offset, zxid: Number(bytes.readBigInt64BE(offset + ZXID_AT)) });
      offset += FRAME_BYTES + length;
    }
    return records;
  }
}
