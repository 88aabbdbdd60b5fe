/** Recognises the files that the user opens, as the commands do, and chooses what to show. */
import { LogReader, type ReadLog } from '../../apps/diagnose/logs/logReader.ts';
import { logViewOf } from '../../apps/diagnose/logs/logView.ts';
import { timelineOf } from '../../apps/diagnose/logs/timeline.ts';
import {
  BEGINNING_BYTES,
  type FileKind,
  kindOf,
  PAGE_KINDS,
} from '../../scenarios/story/syntax/fileKinds.ts';
import { ScenarioError } from '../../scenarios/text/mistakes/scenarioError.ts';
import type { Opened } from '../trace/protocol.ts';
import { beginningOf, chunksOf } from './fileStream.ts';
import { openFile } from './openFile.ts';
import { asText, streamDecoder } from '../../scenarios/story/syntax/decode.ts';

/**
 * Opens the first file. If that is a log or cannot be opened, the logs among the files are shown together, and the rest is left out.
 * @throws ScenarioError about the first file, if nothing can be shown.
 */
export async function openFiles([first, ...others]: readonly [File, ...File[]]): Promise<Opened> {
  const logs: ReadLog[] = [];
  let failure: unknown;
  for (const file of [first, ...others])
    try {
      const kind = await kindIn(file);
      if (kind === 'log') logs.push(await readLog(file));
      else if (file === first) return await openFile(file, kind);
    } catch (error) {
      failure ??= error;
    }
  if (logs.length === 0) throw failure;
  return {
    address: logViewOf(timelineOf(logs))
      .map((one) => one.join('='))
      .join('&'),
  };
}

/** Where a tar archive has its signature. */
const TAR = { at: 257, signature: 'ustar' };

async function kindIn(file: File): Promise<FileKind> {
  const bytes = await beginningOf(file, BEGINNING_BYTES);
  if (asText(bytes.slice(TAR.at, TAR.at + TAR.signature.length)) === TAR.signature)
    throw new ScenarioError([], { id: 'file.archive', params: {} });
  return kindOf(file.name, asText(bytes), PAGE_KINDS);
}

async function readLog(file: File): Promise<ReadLog> {
  const reader = new LogReader(file.name);
  const decode = streamDecoder();
  for await (const chunk of chunksOf(file)) reader.read(decode(chunk));
  const log = reader.end();
  if (log.isReversed) throw new ScenarioError([], { id: 'file.reversedLog', params: {} });
  if (log.isZooKeeper && !log.isMixed) return log;
  throw new ScenarioError([], { id: log.isMixed ? 'file.mixedLog' : 'file.foreignLog', params: {} });
}
