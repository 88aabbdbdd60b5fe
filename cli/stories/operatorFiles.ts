/** Sorts what an operator passes: logs, data directories, and all other files. A folder without a database stands for the logs in it. */
import { existsSync, readdirSync, statSync } from 'node:fs';
import { resolve } from 'node:path';
import type { ReadLog } from '../../apps/diagnose/logs/logReader.ts';
import { isReadBeside } from '../../apps/diagnose/configuration/besideFiles.ts';
import { STORY_BYTES_MAX } from '../../scenarios/story/syntax/storyFile.ts';
import { InputError } from '../terminal/errors.ts';
import {
  dataDirectoriesIn,
  type DataDirectory,
  withLogDirectories,
  withoutDatabase,
} from '../files/dataDirectory.ts';
import { type FileKinds, fileKinds } from '../../scenarios/story/syntax/fileKinds.ts';
import type { Place } from '../files/files.ts';
import { configurationStory } from '../files/configurationStory.ts';
import { ifPossible } from '../../sim/data/thrown.ts';
import { type InputFile, openFile, readError, wrongKind } from '../files/inputFile.ts';
import { type OpenStream, openStream, readLog, STANDARD_INPUT } from '../files/logFile.ts';
import { type Input, openInput } from './storySource.ts';
import { joinShown } from '../terminal/oneLine.ts';

export interface OperatorFiles {
  readonly logs: readonly ReadLog[];
  readonly directories: readonly DataDirectory[];
  readonly others: readonly Input[];
}

/** @throws InputError if one cannot be read, or is of a kind that the command does not take. */
export async function openAll(
  words: readonly string[],
  takes: FileKinds,
  place: Place,
): Promise<OperatorFiles> {
  const found = { logs: [] as ReadLog[], directories: [] as DataDirectory[], others: [] as Input[] };
  const empty: OpenStream[] = [];
  // As after `conf/*`. Such a file is read with its zoo.cfg.
  const own = words.filter((word) => !isReadBeside(word) || !existsSync(resolve(place.directory, word)));
  for (const word of own.length > 0 ? own : words) {
    const path = resolve(place.directory, word);
    const stats = word !== STANDARD_INPUT && word !== '' && existsSync(path) ? statSync(path) : null;
    if (stats?.isDirectory() === true) {
      const directories = dataDirectoriesIn(word, path);
      const logs = directories.length > 0 ? [] : await logsIn(word, path, place);
      found.directories.push(
        ...(directories.length + logs.length > 0 ? directories : [withoutDatabase(word, path)]),
      );
      found.logs.push(...logs);
      continue;
    }
    const stream = word === STANDARD_INPUT || stats !== null ? await openStream(word, place) : null;
    if (stream?.beginning === '' && isLog(stream)) empty.push(stream);
    else if (stream !== null && isLog(stream)) found.logs.push(await readLog(stream));
    else if (stream !== null && stats?.isFile() !== true) found.others.push(await collected(stream, takes));
    else {
      await stream?.close();
      found.others.push(openInput(word, takes, place));
    }
  }
  // A log that has just been rotated is empty. Without another one it is refused.
  if (found.logs.length === 0 && empty[0] !== undefined) await readLog(empty[0]);
  const directories = withLogDirectories(found.directories);
  const files =
    found.others.length === 0 && takes.includes('configuration') ? zooCfgsIn(directories, place) : [];
  if (files.length === 0) return { ...found, directories };
  // Where no server has stored anything, only the configuration can be judged.
  if (directories.every(({ databases }) => databases.length === 0))
    return { ...found, directories: [], others: files };
  // A file that was not asked for must not keep the data from being judged.
  const isUsable = ifPossible(() => configurationStory(files)) !== null;
  return { ...found, directories, others: isUsable ? files : [] };
}

const zooCfgsIn = (directories: readonly DataDirectory[], place: Place): readonly InputFile[] =>
  directories.flatMap(({ shown, root }) =>
    ['zoo.cfg', 'conf/zoo.cfg']
      .filter((name) => existsSync(resolve(root, name)))
      .slice(0, 1)
      .map((name) => openFile(joinShown(shown, name), ['configuration'], place)),
  );

function isLog({ kind, shown, beginning }: OpenStream): boolean {
  if (/^zk_\w+\s|^Zookeeper version: /.test(beginning))
    throw new InputError({ id: 'wrong.oneInstant', params: { path: shown } });
  return kind === 'log' || (kind === undefined && fileKinds.log.extension.test(shown));
}

async function logsIn(word: string, path: string, place: Place): Promise<readonly ReadLog[]> {
  const logs: ReadLog[] = [];
  try {
    for (const entry of readdirSync(path, { withFileTypes: true }).filter((one) => one.isFile())) {
      const stream = await openStream(joinShown(word, entry.name), place);
      if (stream.kind === 'log' && /zookeeper|myid|o\.a\.z|Notification/i.test(stream.beginning))
        logs.push(await readLog(stream));
      else await stream.close();
    }
  } catch (error) {
    throw readError(error, word);
  }
  return logs;
}

/** What else comes through a pipe is small. */
async function collected(
  { shown, path, kind = 'story', chunks }: OpenStream,
  takes: FileKinds,
): Promise<Input> {
  if (!takes.includes(kind)) throw wrongKind(shown, kind, takes);
  const bytesMax = 64 * STORY_BYTES_MAX;
  const all: Buffer[] = [];
  let length = 0;
  for await (const chunk of chunks) {
    length += chunk.length;
    if (length > bytesMax) throw new InputError({ id: 'wrong.tooLarge', params: { path: shown, bytesMax } });
    all.push(chunk);
  }
  return { kind, shown, path, part: undefined, chunks: () => all };
}
