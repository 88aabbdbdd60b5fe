/** Reads the logs of servers that the user opens, as streams, and finds what to show of them. */
import { LogReader, type ReadLog } from '../../scenarios/analysis/logs/logReader.ts';
import { type LogView, logViewOf } from '../../scenarios/analysis/logs/logView.ts';
import { timelineOf } from '../../scenarios/analysis/logs/timeline.ts';

/** @returns Null if none of them is the log of a ZooKeeper server. Other files among logs are left out. */
export async function openLogs(files: readonly File[]): Promise<LogView | null> {
  const logs: ReadLog[] = [];
  for (const file of files) {
    // A folder, a damaged archive, or a file that has gone meanwhile.
    const log = await readLog(file).catch(() => null);
    if (log?.streams.some(({ events }) => events.length > 0) === true) logs.push(log);
  }
  return logs.length === 0 ? null : logViewOf(timelineOf(logs));
}

/** All that the reader looks for is ASCII, unless PowerShell has saved it as UTF-16. */
const ENCODINGS: Readonly<Record<string, string>> = { '255,254': 'utf-16le', '254,255': 'utf-16be' };
const GZIP = '31,139';

async function readLog(file: File): Promise<ReadLog> {
  const mark = new Uint8Array(await file.slice(0, 2).arrayBuffer()).join();
  const bytes = mark === GZIP ? file.stream().pipeThrough(new DecompressionStream('gzip')) : file.stream();
  const pieces = bytes.pipeThrough(new TextDecoderStream(ENCODINGS[mark] ?? 'utf-8')).getReader();
  const reader = new LogReader(file.name);
  for (let piece = await pieces.read(); !piece.done; piece = await pieces.read()) reader.read(piece.value);
  return reader.end();
}
