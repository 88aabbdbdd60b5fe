/**
 * A transaction log, read piece by piece as a server reads it. Only zxids are kept: znodes hold secrets.
 *
 * Source: `FileTxnLog.FileTxnIterator`, `Util.readTxnBytes`, `BinaryInputArchive.checkLength`.
 */
import { adler32, joined, longAt, viewOf } from './bytes.ts';
import type { Span } from './histories.ts';
import type { StartRules } from './startRules.ts';

/**
 * A server takes `torn` (an incomplete last record) and `hidden` (more follows what looks like the end) for the end of the file, and
 * refuses the others. `tooLarge` and `type` are sound records that it cannot read.
 */
export type LogDamage =
  | {
      readonly kind: 'torn' | 'hidden' | 'checksum' | 'length' | 'header' | 'empty' | 'noFile';
      readonly offset: number;
    }
  | { readonly kind: 'tooLarge'; readonly offset: number; readonly bytes: number }
  | { readonly kind: 'type'; readonly offset: number; readonly type: number };

export interface TransactionLog {
  /** As far as its records are sound. */
  readonly spans: readonly Span[];
  /** Of its last create, delete or set that the snapshot must contain; 0 without one. */
  readonly changedZxid: number;
  /** The first that a server meets. */
  readonly damage: LogDamage | null;
}

const LOG_MAGIC = 0x5a4b4c47;
const HEADER_BYTES = 16;
/** A checksum and a length. */
const FRAME_BYTES = 12;
/** Session, cxid, zxid, time and type. */
const PAYLOAD_MIN = 32;
const ZXID_AT = 12;
const TYPE_AT = 28;
/** Up to here a record that is too long for the server is checked: a larger `jute.maxbuffer` helps only if it is sound. */
const CHECKED_MAX = 1 << 26;
/** After the last record a log has up to 64 MiB of zeros. This many are looked at. */
const ZEROS_CHECKED = 1 << 21;
const END_OF_RECORD = 0x42;
/** These leave their zxid in a stat: the kinds of create and delete, and setData. A multi may have failed. */
const CHANGING_TYPES = new Set([1, 2, 5, 15, 19, 20, 21]);

function hasData(bytes: Uint8Array): boolean {
  for (let at = 0; at < bytes.length; at++) if (bytes[at] !== 0) return true;
  return false;
}

export class TransactionLogReader {
  private readonly rules: Pick<StartRules, 'bytesMax' | 'types'>;
  private readonly spans: { from: number; to: number }[] = [];
  private readonly snapshotZxid: number;
  private changedZxid = 0;
  private damage: LogDamage | null = null;
  private pending: Uint8Array[] = [];
  private pendingBytes = 0;
  private needed = HEADER_BYTES;
  private offset = 0;
  /** Null until the records have ended at `offset`; then how many more bytes must be zeros. */
  private zeros: number | null = null;

  /** @param snapshotZxid - In the name of the snapshot that the server loads. */
  constructor(rules: Pick<StartRules, 'bytesMax' | 'types'>, snapshotZxid = 0) {
    this.snapshotZxid = snapshotZxid;
    this.rules = rules;
  }

  /** @returns Whether more is of interest. */
  read(piece: Uint8Array): boolean {
    if (this.zeros !== null) this.expectZeros(piece);
    else {
      this.pending.push(piece);
      this.pendingBytes += piece.length;
      if (this.pendingBytes >= this.needed) this.readRecords(joined(this.pending));
    }
    return this.zeros !== 0;
  }

  end(): TransactionLog {
    if (this.zeros === null) {
      if (this.offset === 0) this.stop(this.pendingBytes === 0 ? 'empty' : 'header');
      else if (this.isTooLong()) this.stop('length');
      else if (this.pending.some(hasData)) this.damage ??= { kind: 'torn', offset: this.offset };
    }
    return { spans: this.spans, changedZxid: this.changedZxid, damage: this.damage };
  }

  private readRecords(bytes: Uint8Array): void {
    const view = viewOf(bytes);
    if (this.offset === 0 && view.getUint32(0) !== LOG_MAGIC) {
      this.stop('header');
      return;
    }
    const start = this.offset;
    this.offset ||= HEADER_BYTES;
    while (this.readRecord(bytes, view, this.offset - start)) this.offset += this.needed;
    this.pending = [bytes.subarray(this.offset - start)];
    this.pendingBytes = bytes.length - (this.offset - start);
  }

  /** @returns Whether a whole record of `needed` bytes was there. */
  private readRecord(bytes: Uint8Array, view: DataView, at: number): boolean {
    this.needed = FRAME_BYTES;
    if (at + FRAME_BYTES > bytes.length) return false;
    const length = view.getInt32(at + 8);
    if (length === 0) return this.endBefore(bytes.subarray(at + FRAME_BYTES));
    if (length < 0 || length > Math.max(CHECKED_MAX, this.rules.bytesMax)) return this.stop('length');
    this.needed = FRAME_BYTES + length + 1;
    const [payload, end] = [at + FRAME_BYTES, at + this.needed];
    if (end > bytes.length) return false;
    const isEnded = bytes[end - 1] === END_OF_RECORD;
    const isSound = isEnded && longAt(view, at) === adler32(bytes.subarray(payload, end - 1));
    if (!isSound && this.isTooLong()) return this.stop('length');
    if (!isSound && isEnded) return this.stop('checksum');
    const { offset } = this;
    if (!isSound || length < PAYLOAD_MIN) {
      this.damage ??= { kind: 'torn', offset };
      return this.endBefore(bytes.subarray(end));
    }
    const type = view.getInt32(payload + TYPE_AT);
    // A limit that is raised for the first large record may still be too low for a later one.
    const isLargest = this.damage === null || (this.damage.kind === 'tooLarge' && this.damage.bytes < length);
    if (this.isTooLong() && isLargest) this.damage = { kind: 'tooLarge', offset, bytes: length };
    if (!this.rules.types.has(type)) this.damage ??= { kind: 'type', offset, type };
    const zxid = longAt(view, payload + ZXID_AT);
    if (zxid <= this.snapshotZxid && CHANGING_TYPES.has(type)) this.changedZxid = zxid;
    this.add(zxid);
    return true;
  }

  private isTooLong(): boolean {
    return this.needed - FRAME_BYTES - 1 > this.rules.bytesMax;
  }

  /** Some releases log a transaction twice. */
  private add(zxid: number): void {
    const last = this.spans.at(-1);
    if (last?.to === zxid - 1) last.to = zxid;
    else if (zxid > (last?.to ?? 0)) this.spans.push({ from: zxid, to: zxid });
  }

  private endBefore(rest: Uint8Array): false {
    this.zeros = ZEROS_CHECKED;
    this.expectZeros(rest);
    return false;
  }

  private expectZeros(bytes: Uint8Array): void {
    const checked = bytes.subarray(0, this.zeros ?? 0);
    this.zeros = (this.zeros ?? 0) - checked.length;
    if (!hasData(checked)) return;
    if (this.damage?.kind === 'torn') this.damage = null;
    this.stop('hidden');
  }

  private stop(kind: Exclude<LogDamage['kind'], 'tooLarge' | 'type'>): false {
    this.zeros = 0;
    this.damage ??= { kind, offset: this.offset };
    return false;
  }
}
