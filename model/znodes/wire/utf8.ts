/** Texts as bytes. Source: `BinaryOutputArchive.stringToByteBuffer`, `BinaryInputArchive.readString`. */
import type { Bytes } from '../tree/znode.ts';

/** Calls `put` with each byte. Java encodes each UTF-16 unit by itself, so a surrogate becomes three bytes. */
export function eachByte(text: string, put: (byte: number) => void): void {
  for (let index = 0; index < text.length; index++) {
    const unit = text.charCodeAt(index);
    if (unit < 0x80) put(unit);
    else if (unit < 0x800) {
      put(0xc0 | (unit >> 6));
      put(0x80 | (unit & 0x3f));
    } else {
      put(0xe0 | (unit >> 12));
      put(0x80 | ((unit >> 6) & 0x3f));
      put(0x80 | (unit & 0x3f));
    }
  }
}

const REPLACEMENT = '\ufffd';

/** Reads UTF-8; what is not UTF-8 becomes the replacement character. */
export function textOfBytes(bytes: Uint8Array): string {
  let text = '';
  for (let index = 0; index < bytes.length;) {
    const length = sequenceLength(bytes, index);
    text += length === 0 ? REPLACEMENT : String.fromCodePoint(codePointAt(bytes, index, length));
    index += Math.max(length, 1);
  }
  return text;
}

/** @returns How many bytes make the character that begins here; 0 where none does. */
function sequenceLength(bytes: Uint8Array, index: number): number {
  const lead = bytes[index] ?? 0;
  if (lead < 0x80) return 1;
  const length = lead >= 0xf0 ? 4 : lead >= 0xe0 ? 3 : 2;
  if (lead < 0xc2 || lead > 0xf4) return 0;
  for (let offset = 1; offset < length; offset++) {
    if (((bytes[index + offset] ?? 0) & 0xc0) !== 0x80) return 0;
  }
  const code = codePointAt(bytes, index, length);
  const isOverlong = code < (length === 4 ? 0x10000 : length === 3 ? 0x800 : 0x80);
  const isSurrogate = code >= 0xd800 && code <= 0xdfff;
  return isOverlong || isSurrogate || code > 0x10ffff ? 0 : length;
}

function codePointAt(bytes: Uint8Array, index: number, length: number): number {
  const lead = bytes[index] ?? 0;
  if (length === 1) return lead;
  let code = lead & (0xff >> (length + 1));
  for (let offset = 1; offset < length; offset++) code = (code << 6) | ((bytes[index + offset] ?? 0) & 0x3f);
  return code;
}

const NOT_ASCII = /[\u0080-\uffff]/;

/** @returns A text as the data of a znode: UTF-8, with `?` for half of a surrogate pair. Source: `String.getBytes`. */
export function bytesOf(text: string): Bytes {
  if (!NOT_ASCII.test(text)) return text;
  return encodeURIComponent(text.replace(/\p{Cs}/gu, '?')).replace(/%(..)/g, (_, hex: string) =>
    String.fromCharCode(Number.parseInt(hex, 16)),
  );
}

/** @returns The data of a znode, read as UTF-8. */
export const textOf = (data: Bytes): string =>
  NOT_ASCII.test(data) ? textOfBytes(Uint8Array.from(data, (byte) => byte.charCodeAt(0))) : data;
