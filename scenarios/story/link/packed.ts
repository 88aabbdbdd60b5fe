/** Plain data for a link: its JSON, deflated, as base64url. */
import { deflateSync, inflateSync, strToU8 } from 'fflate';
import { fromBase64Url, toBase64Url } from './base64Url.ts';
import { asText } from '../syntax/decode.ts';

/** Limits for the text of a link and for the bytes that it unpacks to. */
export const PACKED_CHARACTERS_MAX = 1_000_000;
const UNPACKED_BYTES_MAX = 16_777_216;

export const packed = (document: unknown): string =>
  toBase64Url(deflateSync(strToU8(JSON.stringify(document)), { level: 9 }));

/** @returns The packed data, unchecked; undefined if `packed` did not write it. */
export function unpacked(link: string): unknown {
  const text = link.trim();
  const bytes = text.length <= PACKED_CHARACTERS_MAX ? fromBase64Url(text) : null;
  if (bytes === null) return undefined;
  try {
    // Output beyond the limit is cut off: no link can unpack to more.
    const plain = inflateSync(bytes, { out: new Uint8Array(sizeOf(bytes)) });
    return JSON.parse(asText(plain)) as unknown;
  } catch {
    return undefined;
  }
}

/** Deflate compresses a text by a factor of at most 1,032. */
const sizeOf = (bytes: Uint8Array): number => Math.min(UNPACKED_BYTES_MAX, bytes.length * 1_032);
