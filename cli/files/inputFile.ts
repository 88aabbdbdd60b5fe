/** Opens what a command line names, and recognises it by its content. Contents are not trusted. */
import { closeSync, existsSync, openSync, readSync, statSync } from 'node:fs';
import { resolve } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { InputError, StoryFileError, systemCode } from '../terminal/errors.ts';
import { type Place, useFile } from './files.ts';
import {
  BEGINNING_BYTES,
  commandFor,
  type FileKind,
  type FileKinds,
  fileKinds,
  isGzip,
  isLink,
  kindByContent,
  kindByName,
  kindOf,
} from '../../scenarios/story/syntax/fileKinds.ts';
import { ScenarioError } from '../../scenarios/text/mistakes/scenarioError.ts';
import { asText, isUtf16 } from '../../scenarios/story/syntax/decode.ts';

export interface InputFile {
  readonly kind: FileKind;
  /** As typed, without the part. */
  readonly shown: string;
  readonly path: string;
  /** The 2 of `FILE#2`, which names a part of a recording. */
  readonly part: number | undefined;
  /** The `east-3` of `FILE#east-3`, which names a case of a story. It stays in `shown`. */
  readonly case?: string;
  /** Neither its content nor its name shows a kind: what the command takes. */
  readonly unknownAmong?: FileKinds;
  /** Notes the files that this one names. */
  readonly place?: Place;
  /** The content, unpacked. */
  readonly chunks: () => Iterable<Buffer>;
}

const CHUNK_BYTES = BEGINNING_BYTES;
/** gzip can unpack to a thousand times its size. */
const UNZIPPED_BYTES_MAX = 268_435_456;
/** A device may never end. */
const DEVICE_BYTES_MAX = 67_108_864;
/** About the longest string of V8. */
const BYTES_MAX = 500_000_000;

/** @throws InputError if the file cannot be read, or is of another kind; that line names the command that takes it. */
export function openFile(word: string, takes: FileKinds, place: Place): InputFile {
  const { directory } = place;
  if (word === '') throw new InputError({ id: 'wrong.noFile', params: { path: '""' } });
  const isWhole = isLink(word) || existsSync(resolve(directory, word));
  const [, shown = word, part] = isWhole ? [] : (/^(.+)#([\p{L}\w-]+)$/su.exec(word) ?? []);
  const path = resolve(directory, shown);
  const content = isLink(word) ? Buffer.from(word) : unpackedContent(path, shown);
  useFile(shown, null, place);
  const chunks = () => (content === null ? chunksOf(path, shown) : [content]);
  const [first = Buffer.alloc(0)] = chunks();
  const beginning = asText(first.subarray(0, BEGINNING_BYTES));
  const kind = kindOf(shown, beginning, takes);
  if (!takes.includes(kind)) throw wrongKind(word, kind, takes);
  const isUnknown =
    kind === 'story' && (kindByContent(beginning, takes) ?? kindByName(shown, takes)) === undefined;
  const file = {
    kind,
    shown,
    path,
    part: undefined,
    chunks,
    place,
    ...(isUnknown && { unknownAmong: takes }),
  };
  if (part !== undefined && kind === 'story') return { ...file, shown: word, case: part };
  if (part !== undefined && (kind !== 'recording' || !/^\d{1,7}$/.test(part)))
    throw new InputError({ id: 'wrong.noFile', params: { path: word } });
  // Node loads a program itself.
  if (kind === 'program' && (content !== null || isUtf16(first) || !fileKinds.program.extension.test(shown)))
    throw new InputError({ id: 'wrong.programFile', params: { path: shown } });
  return { ...file, part: part === undefined ? undefined : Number(part) };
}

export const wrongKind = (word: string, kind: FileKind, takes: FileKinds): InputError =>
  new InputError({ id: 'wrong.kind', params: { word, kind, takes, command: commandFor(kind, word) } });

/**
 * @param bytesMax - The limit of a reader that reports a larger file itself. It then gets only the beginning.
 * @throws StoryFileError if `read` finds a mistake.
 */
export function readWith<Content>(
  { chunks, shown, unknownAmong: takes }: InputFile,
  read: (bytes: Buffer) => Content,
  bytesMax = BYTES_MAX,
): Content {
  try {
    return read(joined(chunks(), shown, bytesMax));
  } catch (error) {
    if (!(error instanceof ScenarioError)) throw error;
    throw takes
      ? new InputError({ id: 'wrong.unknownKind', params: { word: shown, takes } })
      : new StoryFileError(shown, error);
  }
}

/** @throws InputError that names `shown`, if a system call fails. */
export function reading<Result>(shown: string, read: () => Result): Result {
  try {
    return read();
  } catch (error) {
    throw readError(error, shown);
  }
}

/** @returns Null for a plain file, which is read when it is needed. A pipe can be read only once, so that is done here. */
export function unpackedContent(path: string, shown: string): Buffer | null {
  const stats = existsSync(path) ? statSync(path) : null;
  if (stats?.isFile() === true) {
    const [first] = chunksOf(path, shown);
    if (first === undefined || !isGzip(first)) return null;
  }
  const bytesMax = stats?.isCharacterDevice() === true ? DEVICE_BYTES_MAX : BYTES_MAX;
  const stored = joined(chunksOf(path, shown), shown, bytesMax);
  if (stored.length > bytesMax) throw tooLarge(shown, bytesMax);
  return isGzip(stored) ? unzipped(stored, shown) : stored;
}

/** For all files, since each chunk is copied before another is read. A data directory may have thousands of small logs. */
const scratch = Buffer.allocUnsafe(CHUNK_BYTES);

export function* chunksOf(path: string, shown: string): Generator<Buffer, void> {
  let descriptor: number | null = null;
  try {
    descriptor = openSync(path, 'r');
    for (let read = readSync(descriptor, scratch); read > 0; read = readSync(descriptor, scratch))
      yield Buffer.from(scratch.subarray(0, read));
  } catch (error) {
    throw readError(error, shown);
  } finally {
    if (descriptor !== null) closeSync(descriptor);
  }
}

/** @returns The content, cut after `bytesMax + 1` bytes. */
export function joined(chunks: Iterable<Buffer>, shown: string, bytesMax: number): Buffer {
  const all: Buffer[] = [];
  let length = 0;
  for (const chunk of chunks) {
    all.push(chunk);
    length += chunk.length;
    if (length > BYTES_MAX) throw tooLarge(shown, BYTES_MAX);
    if (length > bytesMax) break;
  }
  return Buffer.concat(all, Math.min(length, bytesMax + 1));
}

function unzipped(bytes: Buffer, path: string): Buffer {
  try {
    return gunzipSync(bytes, { maxOutputLength: UNZIPPED_BYTES_MAX });
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    if (code === 'ERR_BUFFER_TOO_LARGE') throw tooLarge(path, UNZIPPED_BYTES_MAX);
    throw code?.startsWith('Z_') === true ? new InputError({ id: 'wrong.gzip', params: { path } }) : error;
  }
}

const tooLarge = (path: string, bytesMax: number): InputError =>
  new InputError({ id: 'wrong.tooLarge', params: { path, bytesMax } });

/** @returns An InputError for a failed system call; any other error as it is. */
export function readError(error: unknown, path: string): unknown {
  const code = systemCode(error);
  if (code === null) return error;
  if (code === 'ENOENT' || code === 'ENOTDIR')
    return new InputError({ id: 'wrong.noFile', params: { path } });
  if (code === 'EISDIR') return new InputError({ id: 'wrong.directory', params: { path } });
  return new InputError({ id: 'wrong.unreadable', params: { path, code } });
}
