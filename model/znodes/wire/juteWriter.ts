/** Writes the binary form of ZooKeeper's records. Source: `BinaryOutputArchive`. */
import type { Bytes } from '../tree/znode.ts';
import { eachByte } from './utf8.ts';

const LENGTH_OF_NULL = -1;

/** Tuned: the next writer takes over the room of the last one. */
let spare: Uint8Array | null = null;
const ROOM_BYTES = 256;

/** Writes one frame: its length is filled in at the end. */
export class JuteWriter {
  private bytes = spare ?? new Uint8Array(ROOM_BYTES);
  private end = 4;

  constructor() {
    spare = null;
  }

  /** @returns The frame, with its length before it. */
  frame(): Uint8Array {
    this.setInt(0, this.end - 4);
    const frame = this.bytes.slice(0, this.end);
    if (this.end < ROOM_BYTES && this.bytes.length === ROOM_BYTES) [spare, this.bytes] = [this.bytes, frame];
    return frame;
  }

  bool(value: boolean): void {
    this.byte(value ? 1 : 0);
  }

  int(value: number): void {
    this.reserve(4);
    this.setInt(this.end, value);
    this.end += 4;
  }

  /** @param value - An integer that a number holds exactly. */
  long(value: number): void {
    this.int(Math.floor(value / 4_294_967_296));
    this.int(value);
  }

  /** @param value - 64 bits as hexadecimal text: `0x100012345670000`. */
  id(value: string): void {
    const id = BigInt(value);
    this.int(Number(BigInt.asIntN(32, id >> 32n)));
    this.int(Number(BigInt.asIntN(32, id)));
  }

  buffer(value: Bytes | null): void {
    if (value === null) return this.int(LENGTH_OF_NULL);
    this.int(value.length);
    this.reserve(value.length);
    for (let index = 0; index < value.length; index++) this.bytes[this.end++] = value.charCodeAt(index);
  }

  text(value: string | null): void {
    if (value === null) return this.int(LENGTH_OF_NULL);
    const start = this.end;
    this.int(0);
    this.reserve(3 * value.length);
    eachByte(value, (byte) => {
      this.bytes[this.end++] = byte;
    });
    this.setInt(start, this.end - start - 4);
  }

  list<Entry>(entries: readonly Entry[] | null, write: (entry: Entry) => void): void {
    if (entries === null) return this.int(LENGTH_OF_NULL);
    this.int(entries.length);
    for (const entry of entries) write(entry);
  }

  private setInt(at: number, value: number): void {
    for (let index = 0; index < 4; index++) this.bytes[at + index] = value >> (24 - 8 * index);
  }

  private byte(value: number): void {
    this.reserve(1);
    this.bytes[this.end++] = value;
  }

  private reserve(count: number): void {
    if (this.end + count <= this.bytes.length) return;
    const grown = new Uint8Array(Math.max(2 * this.bytes.length, this.end + count));
    grown.set(this.bytes);
    this.bytes = grown;
  }
}
