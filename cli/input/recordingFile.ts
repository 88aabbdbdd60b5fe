/** Reads a file of recordings: one JSON object a line, gzipped or not. */
import { resolve } from 'node:path';
import { gunzipSync } from 'node:zlib';
import {
  type RecordedLine,
  readRecording,
  readService,
  type RecordedService,
  type Recording,
  ScenarioError,
} from '../../scenarios/index.ts';
import { InputError, StoryFileError } from '../errors.ts';
import { asUtf8, readAtMost, withFile } from './files.ts';
import type { Io } from '../io.ts';

/** Limits for the file and for its unpacked content, which can be a thousand times as large. */
const FILE_BYTES_MAX = 67_108_864;
const TEXT_BYTES_MAX = 268_435_456;

/** The content of a file of recordings: elections of ensembles, or the replies of a server. */
export type Recorded =
  | { readonly type: 'elections'; readonly elections: readonly Recording[] }
  | { readonly type: 'service'; readonly service: readonly RecordedService[] };

/** @returns The content of a file, gzipped or not. @throws InputError if it cannot be read or is too large. */
function readPacked(shown: string, { directory }: Io): Uint8Array {
  const path = resolve(directory, shown);
  const bytes = withFile(path, shown, (descriptor) => readAtMost(descriptor, FILE_BYTES_MAX));
  if (bytes.length > FILE_BYTES_MAX) throw tooLarge(shown, FILE_BYTES_MAX);
  return asUtf8(isGzip(bytes) ? unzip(bytes, shown) : bytes);
}

export const readPackedText = (shown: string, io: Io): string =>
  new TextDecoder().decode(readPacked(shown, io));

/** @throws InputError or StoryFileError about the first error. */
export function readRecordings(shown: string, io: Io): Recorded {
  const text = readPacked(shown, io);
  try {
    const lines = [...linesOf(text)];
    if (lines.length === 0) {
      const position = { line: 1, column: 1 };
      throw new ScenarioError([], { id: 'recording.empty', params: {} }, { position });
    }
    const service = readService(lines);
    if (service !== null) return { type: 'service', service };
    return { type: 'elections', elections: lines.map((line) => readRecording(line.text, line.line)) };
  } catch (error) {
    throw error instanceof ScenarioError ? new StoryFileError(shown, error) : error;
  }
}

const isGzip = (bytes: Uint8Array): boolean => bytes[0] === 0x1f && bytes[1] === 0x8b;

function unzip(bytes: Uint8Array, path: string): Uint8Array {
  try {
    return gunzipSync(bytes, { maxOutputLength: TEXT_BYTES_MAX });
  } catch (error) {
    if (!(error instanceof Error)) throw error;
    const { code } = error as NodeJS.ErrnoException;
    if (code === 'ERR_BUFFER_TOO_LARGE') throw tooLarge(path, TEXT_BYTES_MAX);
    if (code?.startsWith('Z_') === true) throw new InputError({ id: 'wrong.gzip', params: { path } });
    throw error;
  }
}

const tooLarge = (path: string, bytesMax: number): InputError =>
  new InputError({ id: 'wrong.recordingTooLarge', params: { path, bytesMax } });

const NEWLINE = 10;

/** Skips empty lines, such as the one at the end of a file. */
function* linesOf(bytes: Uint8Array): Generator<RecordedLine> {
  let line = 1;
  for (let from = 0; from < bytes.length; line++) {
    const newline = bytes.indexOf(NEWLINE, from);
    const to = newline < 0 ? bytes.length : newline;
    const text = decode(bytes.subarray(from, to), line);
    if (text.trim() !== '') yield { text, line };
    from = to + 1;
  }
}

function decode(bytes: Uint8Array, line: number): string {
  try {
    return new TextDecoder('utf-8', { fatal: true }).decode(bytes);
  } catch {
    const column = new TextDecoder('utf-8').decode(bytes).indexOf('\uFFFD') + 1;
    const position = { line, column: Math.max(1, column) };
    throw new ScenarioError([], { id: 'recording.notText', params: {} }, { position });
  }
}
