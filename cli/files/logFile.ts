/** Reads a log as a stream: a file of any size, gzip, a pipe or standard input. */
import { createReadStream } from 'node:fs';
import { resolve } from 'node:path';
import { Readable } from 'node:stream';
import { createGunzip } from 'node:zlib';
import { LogReader, type ReadLog } from '../../apps/diagnose/logs/logReader.ts';
import { InputError } from '../terminal/errors.ts';
import {
  BEGINNING_BYTES,
  type FileKind,
  isGzip,
  kindByContent,
} from '../../scenarios/story/syntax/fileKinds.ts';
import { type Place, useFile } from './files.ts';
import { readError } from './inputFile.ts';
import { asText, streamDecoder } from '../../scenarios/story/syntax/decode.ts';

/** The beginning of a file decides its kind. A pipe can be read only once, so the rest comes from the same stream. */
export interface OpenStream {
  readonly shown: string;
  readonly path: string;
  readonly beginning: string;
  readonly kind: FileKind | undefined;
  /** All of it, unpacked. */
  readonly chunks: AsyncGenerator<Buffer, void>;
  /** For a file whose chunks are not read. */
  close(): Promise<void>;
}

export const STANDARD_INPUT = '-';

const CHUNK_BYTES = 1 << 18;
/** Tuned: V8 takes fresh pages from the system for each larger string. */
const PIECE_BYTES = 1 << 16;

/** @throws InputError if it cannot be read. */
export async function openStream(word: string, place: Place): Promise<OpenStream> {
  const shown = word === STANDARD_INPUT ? 'stdin' : word;
  const path = resolve(place.directory, word);
  if (word !== STANDARD_INPUT) useFile(word, null, place);
  const source: Readable =
    word === STANDARD_INPUT ? process.stdin : createReadStream(path, { highWaterMark: CHUNK_BYTES });
  const stored = await peeked(guarded(source, shown));
  const { first, chunks } = isGzip(stored.first)
    ? await peeked(guarded(unzipped(stored.chunks), shown))
    : stored;
  const beginning = asText(first.subarray(0, BEGINNING_BYTES));
  const close = async (): Promise<void> => {
    if (!source.closed) await new Promise((closed) => source.once('close', closed).destroy());
  };
  return { shown, path, beginning, kind: kindByContent(beginning), chunks, close };
}

function unzipped(chunks: AsyncIterable<Buffer>): AsyncIterable<Buffer> {
  const gunzip = createGunzip({ chunkSize: CHUNK_BYTES });
  return Readable.from(chunks)
    .on('error', (error) => gunzip.destroy(error))
    .pipe(gunzip);
}

async function* guarded(chunks: AsyncIterable<Buffer>, shown: string): AsyncGenerator<Buffer, void> {
  try {
    yield* chunks;
  } catch (error) {
    const isDamaged = (error as NodeJS.ErrnoException).code?.startsWith('Z_') === true;
    throw isDamaged ? new InputError({ id: 'wrong.gzip', params: { path: shown } }) : readError(error, shown);
  }
}

async function peeked(
  rest: AsyncGenerator<Buffer, void>,
): Promise<{ readonly first: Buffer; readonly chunks: AsyncGenerator<Buffer, void> }> {
  const read: Buffer[] = [];
  for (let length = 0; length < BEGINNING_BYTES;) {
    const { value } = await rest.next();
    if (value === undefined) break;
    read.push(value);
    length += value.length;
  }
  const first = Buffer.concat(read);
  async function* all(): AsyncGenerator<Buffer, void> {
    try {
      yield first;
      yield* rest;
    } finally {
      await rest.return();
    }
  }
  return { first, chunks: all() };
}

/** @throws InputError if nothing in it is ZooKeeper's, or if its servers cannot be told apart. */
export async function readLog({ shown, chunks }: OpenStream): Promise<ReadLog> {
  const reader = new LogReader(shown);
  const decode = streamDecoder();
  for await (const chunk of chunks) {
    for (let at = 0; at < chunk.length; at += PIECE_BYTES)
      reader.read(decode(chunk.subarray(at, at + PIECE_BYTES)));
  }
  const log = reader.end();
  if (log.isMixed) throw new InputError({ id: 'wrong.mixedLog', params: { path: shown } });
  if (log.isReversed) throw new InputError({ id: 'wrong.reversedLog', params: { path: shown } });
  if (log.isZooKeeper) return log;
  throw new InputError({ id: 'wrong.foreignLog', params: { path: shown } });
}
