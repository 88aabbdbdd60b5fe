/** Cuts the bytes of a connection into frames. Source: `NIOServerCnxn.doIO`, `readLength`. */
import { intAt, MalformedFrame } from './juteReader.ts';

export class FrameSplitter {
  private readonly bytesMax: number;
  private waiting = new Uint8Array(0);
  private length = 0;

  /** @param bytesMax - `jute.maxbuffer`: no frame may be longer. */
  constructor(bytesMax: number) {
    this.bytesMax = bytesMax;
  }

  /** @returns How many bytes belong to a frame that is not complete. */
  get pending(): number {
    return this.length;
  }

  /**
   * @returns The frames that these bytes complete, without their lengths.
   * @throws MalformedFrame at a length that no frame has. The connection cannot continue after it.
   */
  add(bytes: Uint8Array): readonly Uint8Array[] {
    return this.cut(bytes).map((frame) => frame.slice());
  }

  /** As `add`, without copies: the frames may be parts of `bytes`. */
  cut(bytes: Uint8Array): readonly Uint8Array[] {
    const isWhole = this.length === 0;
    if (!isWhole) this.append(bytes);
    const [all, length] = isWhole ? [bytes, bytes.length] : [this.waiting, this.length];
    const frames: Uint8Array[] = [];
    let start = 0;
    while (length - start >= 4) {
      const size = intAt(all, start);
      if (size < 0 || size > this.bytesMax) throw new OversizeFrame(size >>> 0, this.bytesMax);
      if (length - start - 4 < size) break;
      frames.push(new Uint8Array(all.buffer, all.byteOffset + start + 4, size));
      start += 4 + size;
    }
    if (!isWhole && start === 0) return frames;
    // The frames keep what has waited.
    if (!isWhole) this.waiting = new Uint8Array(0);
    this.length = 0;
    if (start < length) this.append(all.subarray(start, length));
    return frames;
  }

  private append(bytes: Uint8Array): void {
    const needed = this.length + bytes.length;
    if (needed > this.waiting.length) {
      const grown = new Uint8Array(Math.max(needed, 2 * this.waiting.length));
      grown.set(this.waiting.subarray(0, this.length));
      this.waiting = grown;
    }
    this.waiting.set(bytes, this.length);
    this.length = needed;
  }
}

/** Its length is above `jute.maxbuffer`. */
export class OversizeFrame extends MalformedFrame {
  readonly size: { readonly bytes: number; readonly bytesMax: number };

  constructor(bytes: number, bytesMax: number) {
    super(`a frame of ${bytes} bytes; the maximum is ${bytesMax}`);
    this.size = { bytes, bytesMax };
  }
}
