/** Reads the binary form of ZooKeeper's records, and trusts no length in it. Source: `BinaryInputArchive`. */
import type { Bytes } from '../tree/znode.ts';
import { textOfBytes } from './utf8.ts';

/** The bytes of a frame are not what they should be. A server answers a body of this kind with MARSHALLINGERROR. */
export class MalformedFrame extends Error {
  override readonly name = 'MalformedFrame';
}

/** Beyond it a long is not an exact number. A zxid stays far below. */
const LONG_MAX = BigInt(Number.MAX_SAFE_INTEGER);

/** Tuned: making a `DataView` takes longer than reading a request. */
export const intAt = (bytes: Uint8Array, at: number): number =>
  ((bytes[at] ?? 0) << 24) |
  ((bytes[at + 1] ?? 0) << 16) |
  ((bytes[at + 2] ?? 0) << 8) |
  (bytes[at + 3] ?? 0);

export class JuteReader {
  private readonly bytes: Uint8Array;
  private position = 0;

  /** @param bytes - A frame without its length. */
  constructor(bytes: Uint8Array) {
    this.bytes = bytes;
  }

  private get view(): DataView {
    return new DataView(this.bytes.buffer, this.bytes.byteOffset, this.bytes.byteLength);
  }

  get isAtEnd(): boolean {
    return this.position === this.bytes.length;
  }

  bool(): boolean {
    return this.bytes[this.take(1)] !== 0;
  }

  int(): number {
    return intAt(this.bytes, this.take(4));
  }

  long(): number {
    const value = this.view.getBigInt64(this.take(8));
    if (value > LONG_MAX) return Number.MAX_SAFE_INTEGER;
    return value < -LONG_MAX ? Number.MIN_SAFE_INTEGER : Number(value);
  }

  /** @returns 64 bits as hexadecimal text: `0x100012345670000`. */
  id(): string {
    return `0x${this.view.getBigUint64(this.take(8)).toString(16)}`;
  }

  buffer(): Bytes | null {
    const bytes = this.counted();
    if (bytes === null) return null;
    let text = '';
    // In pieces, because a call takes a limited number of arguments.
    for (let start = 0; start < bytes.length; start += 8_192)
      text += Reflect.apply(String.fromCharCode, null, bytes.subarray(start, start + 8_192));
    return text;
  }

  text(): string | null {
    const bytes = this.counted();
    return bytes === null ? null : textOfBytes(bytes);
  }

  list<Entry>(read: () => Entry): readonly Entry[] | null {
    const count = this.int();
    if (count === -1) return null;
    // Each entry takes at least four bytes, so a larger count is wrong, and would only cost memory.
    if (count < 0 || count > (this.bytes.length - this.position) / 4)
      throw new MalformedFrame(`a list of ${count} entries does not fit into the frame`);
    return Array.from({ length: count }, read);
  }

  private counted(): Uint8Array | null {
    const length = this.int();
    if (length === -1) return null;
    if (length < 0) throw new MalformedFrame(`a length of ${length}`);
    const start = this.take(length);
    return this.bytes.subarray(start, start + length);
  }

  /** @returns Where the next `count` bytes begin. */
  private take(count: number): number {
    const start = this.position;
    if (start + count > this.bytes.length)
      throw new MalformedFrame(`${count} bytes expected, ${this.bytes.length - start} are left`);
    this.position = start + count;
    return start;
  }
}
