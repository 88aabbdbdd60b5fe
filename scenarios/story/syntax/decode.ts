/** The one place where the bytes of a user become text: UTF-8, or what a byte order mark says. The mark is left out. */
import { getBOMEncoding, legacyHookDecode, TextDecoder } from '@exodus/bytes/encoding-browser.js';

/** Bytes that are no text become U+FFFD. */
export const asText = (bytes: Uint8Array): string => legacyHookDecode(bytes);

/** @returns A function for the chunks of one stream, in their order. A character may lie in two chunks. */
export function streamDecoder(options: { readonly fatal?: true } = {}): (chunk: Uint8Array) => string {
  let decoder: InstanceType<typeof TextDecoder> | undefined;
  return (chunk) =>
    (decoder ??= new TextDecoder(getBOMEncoding(chunk) ?? 'utf-8', options)).decode(chunk, { stream: true });
}

/** For a file that another program reads too, such as ZooKeeper or Node. */
export const hasByteOrderMark = (bytes: Uint8Array): boolean => getBOMEncoding(bytes) !== null;

export const isUtf16 = (bytes: Uint8Array): boolean => getBOMEncoding(bytes)?.startsWith('utf-16') === true;
