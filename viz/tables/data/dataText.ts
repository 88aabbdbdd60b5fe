/** The data of a znode as text: bytes that are not text are shown as hexadecimal digits. */
import type { Bytes } from '../../../model/znodes/tree/znode.ts';
import { textOf } from '../../../model/znodes/wire/utf8.ts';

/** Control characters, except those that lay out a text. */
const CONTROL = /[^\P{Cc}\t\n\r]/u;

export function dataText(data: Bytes): string {
  const text = textOf(data);
  return CONTROL.test(text) || text.includes('\ufffd') ? hexadecimal(data) : text;
}

const hexadecimal = (data: Bytes): string =>
  Array.from(data, (character) => character.charCodeAt(0).toString(16).padStart(2, '0')).join(' ');
