/** Znodes as zkCli prints them. Source: `StatPrinter`, `HexDumpOutputFormatter`. */
import { type Bytes, type Stat, zxidAsHex } from '../../../model/index.ts';
import { textOf as decoded } from '../../../model/znodes/wire/utf8.ts';
import { dateText } from '../dateText.ts';
import type { SessionEvent } from '../../../clients/session/session.ts';

/** @returns A line for each field. */
export const statLines = (stat: Stat): readonly string[] => [
  `cZxid = ${zxidAsHex(stat.czxid)}`,
  `ctime = ${dateText(stat.ctimeMs)}`,
  `mZxid = ${zxidAsHex(stat.mzxid)}`,
  `mtime = ${dateText(stat.mtimeMs)}`,
  `pZxid = ${zxidAsHex(stat.pzxid)}`,
  `cversion = ${stat.cversion}`,
  `dataVersion = ${stat.version}`,
  `aclVersion = ${stat.aversion}`,
  `ephemeralOwner = ${stat.ephemeralOwner ?? '0x0'}`,
  `dataLength = ${stat.dataLength}`,
  `numChildren = ${stat.numChildren}`,
];

/** `null` stands for no data, and for the text. */
export const textOf = (data: Bytes | null): string => (data === null ? 'null' : decoded(data));

const EDGE = `+--------+${'-'.repeat(49)}+${'-'.repeat(16)}+`;

/** Sixteen bytes on a line, as hexadecimal numbers and as characters. */
export function hexDump(data: Bytes): string {
  const columns = Array.from({ length: 16 }, (_, index) => index.toString(16));
  const lines = [`${' '.repeat(9)}+${'-'.repeat(49)}+`, `${' '.repeat(9)}|  ${columns.join('  ')} |`, EDGE];
  for (let start = 0; start < data.length; start += 16) {
    const part = data.slice(start, start + 16);
    const codes = part.replace(/[^]/g, (byte) => `${byte.charCodeAt(0).toString(16).padStart(2, '0')} `);
    const shown = part.replace(/[^ -~]/g, '.');
    lines.push(`|${start.toString(16).padStart(8, '0')}| ${codes.padEnd(48)}|${shown.padEnd(16)}|`);
  }
  return [...lines, EDGE].join('\n');
}

/** With an empty line before each part, as `ZooKeeperMain` prints it. @param client - Whose event it is, if that needs saying. */
export function eventText(event: SessionEvent, client: string | null): string {
  const path = 'path' in event ? event.path : 'null';
  const zxid = 'zxid' in event ? event.zxid : -1;
  const header = client === null ? 'WATCHER::' : `WATCHER:: client ${client}`;
  return `\n${header}\n\nWatchedEvent state:${event.state} type:${event.type} path:${path} zxid: ${zxid}\n`;
}
