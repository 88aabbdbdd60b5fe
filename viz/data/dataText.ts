/** The data of a znode as text: bytes that are not text are shown as hexadecimal digits. */
import type { Bytes } from '../../model/tree/znode.ts';

/** Control characters, except those that lay out a text. */
const CONTROL = /[^\P{Cc}\t\n\r]/u;

export function dataText(data: Bytes): string {
  const text = decoded(data);
  return CONTROL.test(text) || text.includes('\ufffd') ? hexadecimal(data) : text;
}

/** Clients from outside send bytes, one character of 0 to 255 for each; a story may have any characters. */
function decoded(data: Bytes): string {
  const codes = Array.from(data, (character) => character.charCodeAt(0));
  const areBytes = codes.every((code) => code < 256) && codes.some((code) => code > 127);
  return areBytes ? new TextDecoder().decode(Uint8Array.from(codes)) : data;
}

const hexadecimal = (data: Bytes): string =>
  Array.from(data, (character) => character.charCodeAt(0).toString(16).padStart(2, '0')).join(' ');
