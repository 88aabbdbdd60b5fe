/**
 * A snapshot, read piece by piece as a server reads it. No znode is kept.
 *
 * Source: `FileSnap.deserialize`, `SerializeUtils.deserializeSnapshot`, `ReferenceCountedACLCache.deserialize`, `DataTree.deserialize`.
 */
import { adler32, joined, longAt, viewOf } from './bytes.ts';
import type { StartRules } from './startRules.ts';

/**
 * A server tries an older snapshot, except with `crash`: it does not catch what that causes. `tooLarge`: it is sound, but has a znode
 * that is too long for the server. `packing`: the compression is damaged so that the outcome depends on the server's heap or library.
 */
export type SnapshotDamage =
  | { readonly kind: 'cutShort' | 'checksum' | 'header' | 'malformed' | 'crash' | 'packing' | 'noFile' }
  | { readonly kind: 'tooLarge'; readonly bytes: number };

type Rules = Pick<StartRules, 'bytesMax' | 'snapshotSeals'>;
/** It pauses until more bytes have come. */
type Reading<Value = void> = Generator<void, Value>;

const SNAPSHOT_MAGIC = 0x5a4b534e;
const SESSION_BYTES = 12;
/** The key of the ACL, and the stat. */
const NODE_BYTES = 68;
const [MZXID_AT, PZXID_AT] = [16, 60];
/** A checksum, and the string `/`. */
const SEAL_BYTES = 13;
const SLASH = 0x2f;
/** A sound snapshot has one root. Zeros read as roots without end, and a server reads all of them before it gives up. */
const ROOTS_MAX = 10_000;

class Damaged extends Error {
  readonly kind: Exclude<SnapshotDamage['kind'], 'tooLarge'>;

  constructor(kind: Damaged['kind']) {
    super(kind);
    this.kind = kind;
  }
}

export class SnapshotReader {
  /** The latest in its stats and its digest. Stats alone do not tell: a znode that is deleted during the snapshot takes its own with it. */
  changedZxid: number | null = null;
  private statZxid = 0;
  private readonly rules: Rules;
  private readonly reading = this.snapshot();
  private bytes: Uint8Array = new Uint8Array(0);
  private view = viewOf(this.bytes);
  private at = 0;
  /** Of all before `bytes`. */
  private checksum = 1;
  private isEnded = false;
  private longest = 0;
  private result: SnapshotDamage | null | undefined;

  constructor(rules: Rules) {
    this.rules = rules;
  }

  /** @returns Whether more is of interest. */
  read(piece: Uint8Array): boolean {
    if (this.result !== undefined) return false;
    this.checksum = this.checksumSoFar();
    this.bytes = this.at === this.bytes.length ? piece : joined([this.bytes.subarray(this.at), piece]);
    this.view = viewOf(this.bytes);
    this.at = 0;
    return this.resume();
  }

  /** @returns Null if a server would load it. */
  end(): SnapshotDamage | null {
    this.isEnded = true;
    if (this.result === undefined) this.resume();
    return this.result ?? null;
  }

  private resume(): boolean {
    const isTooLarge = (): boolean => this.longest > this.rules.bytesMax;
    try {
      if (this.reading.next().done !== true) return true;
      this.result = isTooLarge() ? { kind: 'tooLarge', bytes: this.longest } : null;
    } catch (error) {
      if (!(error instanceof Damaged)) throw error;
      // The server has stopped at that length.
      this.result = { kind: isTooLarge() ? 'malformed' : error.kind };
    }
    return false;
  }

  private *snapshot(): Reading {
    if ((yield* this.int()) !== SNAPSHOT_MAGIC) throw new Damaged('header');
    yield* this.skip(12);
    yield* this.skip(Math.max(0, yield* this.int()) * SESSION_BYTES);
    let hasNull = false;
    for (let lists = yield* this.int(); lists > 0; lists--) hasNull = (yield* this.acl()) || hasNull;
    // Each list becomes the key of a map, once all are read.
    if (hasNull) throw new Damaged('crash');
    yield* this.nodes();
    // The root cannot be deleted, so a tree without any zxid was never changed.
    if (this.statZxid === 0) this.changedZxid = 0;
    yield* this.seal();
    if (this.rules.snapshotSeals === 1) return;
    // Without digests, the last zxid follows at once.
    const isShort = !(yield* this.has(8 + SEAL_BYTES + 1)) && this.isSealedAfter(8);
    if (!isShort && (yield* this.digest())) yield* this.seal();
    if (this.rules.snapshotSeals === 2 || !(yield* this.has(8))) return;
    this.at += 8;
    yield* this.seal();
  }

  /** @returns Whether a scheme or an id is null. */
  private *acl(): Reading<boolean> {
    let hasNull = false;
    yield* this.skip(8);
    const count = yield* this.int();
    if (count === -1) throw new Damaged('crash');
    for (let left = count; left > 0; left--) {
      yield* this.skip(4);
      for (let texts = 2; texts > 0; texts--) {
        const length = yield* this.int();
        hasNull ||= length === -1;
        yield* this.skip(this.lengthOf(length));
      }
    }
    return hasNull;
  }

  /** They are written depth first, so the parent of each is on the path of the one before. */
  private *nodes(): Reading {
    let before: Uint8Array | null = null;
    for (let roots = 0; ;) {
      const path = yield* this.string();
      if (path?.length === 1 && path[0] === SLASH) return;
      yield* this.skip(this.lengthOf(yield* this.int()));
      yield* this.take(NODE_BYTES);
      for (const field of [MZXID_AT, PZXID_AT])
        this.statZxid = Math.max(this.statZxid, longAt(this.view, this.at - NODE_BYTES + field));
      if (path === null) throw new Damaged('crash');
      const parentBytes = path.lastIndexOf(SLASH);
      if (parentBytes === -1 ? ++roots > ROOTS_MAX : before === null || !isBelow(before, path, parentBytes))
        throw new Damaged('malformed');
      if (parentBytes !== -1 || before === null) before = path;
    }
  }

  /** @returns Whether it is there. Older releases write none, so one that is cut short is no damage. */
  private *digest(): Reading<boolean> {
    if (!(yield* this.has(16))) return false;
    this.changedZxid = Math.max(this.statZxid, longAt(this.view, this.at));
    const version = this.view.getInt32(this.at + 8);
    this.at += 12;
    // Before version 2 it is a string, in hex.
    const length = version < 2 ? this.view.getInt32(this.at) : 4;
    if (length < -1 || length > this.rules.bytesMax) throw new Damaged('malformed');
    if (!(yield* this.has(4 + Math.max(0, length)))) {
      this.at = this.bytes.length;
      return false;
    }
    const text = this.bytes.subarray(this.at + 4, this.at + 4 + Math.min(length, 18));
    if (version < 2 && length !== -1 && !/^-?[0-9a-f]{1,16}$/i.test(String.fromCodePoint(...text)))
      throw new Damaged('crash');
    this.at += 4 + Math.max(0, length);
    return true;
  }

  private *seal(): Reading {
    const expected = this.checksumSoFar();
    const found = longAt(viewOf(yield* this.take(8)), 0);
    if (this.rules.snapshotSeals > 1) yield* this.string();
    if (found !== expected) throw new Damaged('checksum');
  }

  private isSealedAfter(count: number): boolean {
    const end = this.at + count;
    return end + SEAL_BYTES <= this.bytes.length && longAt(this.view, end) === this.checksumSoFar(end);
  }

  private checksumSoFar(end = this.at): number {
    return adler32(this.bytes.subarray(0, end), this.checksum);
  }

  /** @returns The bytes of a string or buffer with this length field. */
  private lengthOf(field: number): number {
    if (field < -1) throw new Damaged('malformed');
    this.longest = Math.max(this.longest, field);
    return Math.max(0, field);
  }

  private *string(): Reading<Uint8Array | null> {
    const length = yield* this.int();
    if (length < -1 || length > this.rules.bytesMax) throw new Damaged('malformed');
    return length === -1 ? null : yield* this.take(length);
  }

  private *int(): Reading<number> {
    if (this.at + 4 > this.bytes.length && !(yield* this.has(4))) throw new Damaged('cutShort');
    this.at += 4;
    return this.view.getInt32(this.at - 4);
  }

  private *take(count: number): Reading<Uint8Array> {
    if (this.at + count > this.bytes.length && !(yield* this.has(count))) throw new Damaged('cutShort');
    this.at += count;
    return this.bytes.subarray(this.at - count, this.at);
  }

  private *skip(count: number): Reading {
    let left = count;
    while (left > this.bytes.length - this.at) {
      left -= this.bytes.length - this.at;
      this.at = this.bytes.length;
      if (!(yield* this.has(1))) throw new Damaged('cutShort');
    }
    this.at += left;
  }

  private *has(count: number): Reading<boolean> {
    while (this.at + count > this.bytes.length) {
      if (this.isEnded) return false;
      yield;
    }
    return true;
  }
}

/** @returns Whether `path` is the znode that the first bytes of `other` name, or is below it. */
function isBelow(path: Uint8Array, other: Uint8Array, count: number): boolean {
  if (path.length < count || (path.length > count && path[count] !== SLASH)) return false;
  for (let at = 0; at < count; at++) if (path[at] !== other[at]) return false;
  return true;
}
