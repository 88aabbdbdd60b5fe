/**
 * ZooKeeper's transaction logs and snapshots, checked piece by piece. Only zxids are kept: znodes hold secrets.
 *
 * Source: `FileTxnLog`, `Util.readTxnBytes`, `FileSnap`, `SnapStream`.
 */
import type { Span } from './histories.ts';

const MODULUS = 65_521;
/** The sums stay below 2^31 for this many bytes. */
const UNREDUCED_MAX = 3_800;

function adler32(bytes: Uint8Array, before = 1): number {
  let low = before & 0xffff;
  let high = before >>> 16;
  for (let at = 0; at < bytes.length; ) {
    for (const end = Math.min(bytes.length, at + UNREDUCED_MAX); at < end; at++) {
      low += bytes[at] as number;
      high += low;
    }
    low %= MODULUS;
    high %= MODULUS;
  }
  return high * 65_536 + low;
}

export function joined(pieces: readonly Uint8Array[]): Uint8Array {
  if (pieces.length === 1) return pieces[0] as Uint8Array;
  const all = new Uint8Array(pieces.reduce((sum, { length }) => sum + length, 0));
  let at = 0;
  for (const piece of pieces) {
    all.set(piece, at);
    at += piece.length;
  }
  return all;
}

export const viewOf = (bytes: Uint8Array): DataView =>
  new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
const longAt = (view: DataView, at: number): number =>
  view.getUint32(at) * 4_294_967_296 + view.getUint32(at + 4);

/** `torn`: the last record is incomplete, and a server drops it. With any other damage it refuses to start. */
export type LogDamage = 'torn' | 'checksum' | 'length' | 'header';

export interface TransactionLog {
  /** Up to the damage. */
  readonly spans: readonly Span[];
  readonly damage: { readonly kind: LogDamage; readonly offset: number } | null;
}

const LOG_MAGIC = 0x5a4b4c47;
const HEADER_BYTES = 16;
/** A checksum and a length. */
const FRAME_BYTES = 12;
/** Session, cxid, zxid, time and type. */
const PAYLOAD_MIN = 32;
const ZXID_AT = 12;
/** Far beyond any `jute.maxbuffer`. */
const PAYLOAD_MAX = 1 << 26;
/** A record that claims more and is not there has a damaged length. */
const TORN_MAX = 1 << 22;
const END_OF_RECORD = 0x42;

export class TransactionLogReader {
  private readonly spans: { from: number; to: number }[] = [];
  private damage: TransactionLog['damage'] = null;
  private pending: Uint8Array[] = [];
  private pendingBytes = 0;
  private needed = HEADER_BYTES;
  private offset = 0;
  private isOver = false;

  /** @returns Whether more is of interest: after the last record a log has up to 64 MiB of zeros. */
  read(piece: Uint8Array): boolean {
    if (this.isOver) return false;
    this.pending.push(piece);
    this.pendingBytes += piece.length;
    if (this.pendingBytes < this.needed) return true;
    const bytes = joined(this.pending);
    const used = this.readRecords(bytes);
    this.offset += used;
    this.pending = [bytes.subarray(used)];
    this.pendingBytes -= used;
    return !this.isOver;
  }

  end(): TransactionLog {
    const isCut = !this.isOver && joined(this.pending).some((byte) => byte !== 0);
    if (!this.isOver && this.offset === 0) this.stop('header', 0);
    else if (isCut) this.stop(this.needed > TORN_MAX ? 'length' : 'torn', 0);
    return { spans: this.spans, damage: this.damage };
  }

  /** @returns How many bytes are done with. */
  private readRecords(bytes: Uint8Array): number {
    const view = viewOf(bytes);
    if (this.offset === 0 && view.getUint32(0) !== LOG_MAGIC) return this.stop('header', 0);
    for (let at = this.offset === 0 ? HEADER_BYTES : 0; ; at += this.needed) {
      this.needed = FRAME_BYTES;
      if (at + FRAME_BYTES > bytes.length) return at;
      const length = view.getInt32(at + 8);
      if (length === 0) return this.stop(null, at);
      if (length < PAYLOAD_MIN || length > PAYLOAD_MAX) return this.stop('length', at);
      this.needed = FRAME_BYTES + length + 1;
      if (at + this.needed > bytes.length) return at;
      if (bytes[at + this.needed - 1] !== END_OF_RECORD) return this.stop('torn', at);
      if (longAt(view, at) !== adler32(bytes.subarray(at + FRAME_BYTES, at + FRAME_BYTES + length)))
        return this.stop('checksum', at);
      this.add(longAt(view, at + FRAME_BYTES + ZXID_AT));
    }
  }

  /** Some releases log a transaction twice. */
  private add(zxid: number): void {
    const last = this.spans.at(-1);
    if (last?.to === zxid - 1) last.to = zxid;
    else if (zxid > (last?.to ?? 0)) this.spans.push({ from: zxid, to: zxid });
  }

  private stop(kind: LogDamage | null, at: number): number {
    this.isOver = true;
    this.damage = kind && { kind, offset: this.offset + at };
    return at;
  }
}

export type SnapshotDamage = 'cutShort' | 'checksum' | 'header';

const SNAPSHOT_MAGIC = 0x5a4b534e;
/** The checksum of all before it, and the string `/`. */
const SEAL_BYTES = 13;

/** Each release ends a snapshot with a seal over all of it, so its znodes need not be parsed. */
export class SnapshotReader {
  private checksum = 1;
  private magic: number | null = null;
  private tail: Uint8Array = new Uint8Array(0);

  read(piece: Uint8Array): void {
    const bytes = joined([this.tail, piece]);
    if (this.magic === null && bytes.length >= 4) this.magic = viewOf(bytes).getUint32(0);
    const kept = Math.max(0, bytes.length - SEAL_BYTES);
    this.checksum = adler32(bytes.subarray(0, kept), this.checksum);
    this.tail = bytes.slice(kept);
  }

  /** @returns Null if it is sound. */
  end(): SnapshotDamage | null {
    if (this.magic !== null && this.magic !== SNAPSHOT_MAGIC) return 'header';
    const view = viewOf(this.tail);
    if (this.tail.length < SEAL_BYTES || view.getUint32(8) !== 1 || this.tail[12] !== 0x2f) return 'cutShort';
    return longAt(view, 0) === this.checksum ? null : 'checksum';
  }
}
