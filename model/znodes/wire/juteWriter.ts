/** Writes the binary form of ZooKeeper's records. Source: `BinaryOutputArchive`. */
import type { Bytes } from '../tree/znode.ts';
import { eachByte } from './utf8.ts';

const LENGTH_OF_NULL = -1;

/** Writes one frame: its length is filled in at the end. */
export class JuteWriter {
  private bytes = new Uint8Array(256);
  private view = new DataView(this.bytes.buffer);
  private end = 4;

  /** @returns The frame, with its length before it. */
  frame(): Uint8Array {
    this.view.setInt32(0, this.end - 4);
    return this.bytes.slice(0, this.end);
  }

  bool(value: boolean): void {
    this.byte(value ? 1 : 0);
  }

  int(value: number): void {
    this.reserve(4);
    this.view.setInt32(this.end, value);
    this.end += 4;
  }

  /** @param value - An integer that a number holds exactly. */
  long(value: number): void {
    this.reserve(8);
    this.view.setBigInt64(this.end, BigInt(value));
    this.end += 8;
  }

  /** @param value - 64 bits as hexadecimal text: `0x100012345670000`. */
  id(value: string): void {
    this.reserve(8);
    this.view.setBigUint64(this.end, BigInt.asUintN(64, BigInt(value)));
    this.end += 8;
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
    this.view.setInt32(start, this.end - start - 4);
  }

  list<Entry>(entries: readonly Entry[] | null, write: (entry: Entry) => void): void {
    if (entries === null) return this.int(LENGTH_OF_NULL);
    this.int(entries.length);
    for (const entry of entries) write(entry);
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
    this.view = new DataView(grown.buffer);
  }
}
