/** Reads files of any size up to a limit, and writes files completely or not at all. */
import { randomUUID } from 'node:crypto';
import {
  accessSync,
  closeSync,
  constants,
  existsSync,
  fstatSync,
  openSync,
  readSync,
  realpathSync,
  renameSync,
  rmSync,
  statSync,
  writeSync,
} from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import { InputError, systemCode } from '../errors.ts';
import type { Io } from '../io.ts';
import { type ShownFile, writeError } from './writeError.ts';

const READ_BYTES = 65_536;

/** Opens a file, and closes it after `use`. @throws InputError if it cannot be read. */
export function withFile<Result>(path: string, shown: string, use: (descriptor: number) => Result): Result {
  let descriptor: number | null = null;
  try {
    descriptor = openSync(path, 'r');
    if (fstatSync(descriptor).isDirectory())
      throw new InputError({ id: 'wrong.directory', params: { path: shown } });
    return use(descriptor);
  } catch (error) {
    throw readError(error, shown);
  } finally {
    if (descriptor !== null) closeSync(descriptor);
  }
}

/** @returns The content, cut after `bytesMax + 1` bytes: a device may never end. */
export function readAtMost(descriptor: number, bytesMax: number): Uint8Array {
  const bytes = new Uint8Array(bytesMax + 1);
  let length = 0;
  while (length <= bytesMax) {
    const read = readSync(descriptor, bytes, length, Math.min(READ_BYTES, bytesMax + 1 - length), null);
    if (read === 0) break;
    length += read;
  }
  return bytes.subarray(0, length);
}

/** @returns Text that begins with the byte order mark of UTF-16, as Notepad and PowerShell save it, in UTF-8; other bytes as they are. */
export function asUtf8(bytes: Uint8Array): Uint8Array {
  const isLittleEndian = bytes[0] === 0xff && bytes[1] === 0xfe;
  const isBigEndian = bytes[0] === 0xfe && bytes[1] === 0xff;
  if ((!isLittleEndian && !isBigEndian) || bytes.length % 2 !== 0) return bytes;
  const units = Buffer.from(bytes.subarray(2));
  return Buffer.from((isBigEndian ? units.swap16() : units).toString('utf16le'));
}

/** A line of a file. `none`: the last line, without a newline. `not text`: invalid UTF-8, or too long. */
export interface Line {
  readonly text: string;
  readonly end: 'newline' | 'none' | 'not text';
}

/** zablab writes no longer lines. */
const LINE_CHARACTERS_MAX = 16_777_216;

/** @returns The lines of a file. It ends after a line that is not text. */
export function* linesOf(descriptor: number): Generator<Line> {
  const decoder = new TextDecoder('utf-8', { fatal: true });
  const bytes = new Uint8Array(READ_BYTES);
  let rest = '';
  for (;;) {
    const read = readSync(descriptor, bytes, 0, READ_BYTES, null);
    const text = decodePart(decoder, bytes.subarray(0, read), read > 0);
    if (text === null || rest.length > LINE_CHARACTERS_MAX) {
      yield { text: '', end: 'not text' };
      return;
    }
    const lines = text.split('\n');
    lines[0] = rest + (lines[0] ?? '');
    rest = lines.pop() ?? '';
    for (const line of lines) yield { text: line, end: 'newline' };
    if (read === 0) break;
  }
  if (rest !== '') yield { text: rest, end: 'none' };
}

function decodePart(
  decoder: InstanceType<typeof TextDecoder>,
  bytes: Uint8Array,
  stream: boolean,
): string | null {
  try {
    return decoder.decode(bytes, { stream });
  } catch {
    return null;
  }
}

function readError(error: unknown, path: string): unknown {
  const code = systemCode(error);
  if (code === null) return error;
  if (code === 'ENOENT' || code === 'ENOTDIR')
    return new InputError({ id: 'wrong.noFile', params: { path } });
  if (code === 'EISDIR') return new InputError({ id: 'wrong.directory', params: { path } });
  return new InputError({ id: 'wrong.unreadable', params: { path, code } });
}

/** @returns Whether two paths lead to the same file. */
export function isSameFile(a: string, b: string): boolean {
  if (!existsSync(a) || !existsSync(b)) return false;
  const [statsA, statsB] = [statSync(a), statSync(b)];
  return statsA.dev === statsB.dev && statsA.ino === statsB.ino;
}

export const isExistingPath = (path: string): boolean => existsSync(path);

/** A file that gets its name when it is complete, and leaves nothing behind otherwise. */
export class AtomicFile {
  private readonly target: string;
  private readonly shown: ShownFile;
  private readonly temporary: string;
  private readonly descriptor: number;
  private isOpen = true;

  /**
   * @param shown - For error messages.
   * @throws InputError at once if the path cannot be written.
   */
  constructor(path: string, shown: ShownFile) {
    this.shown = shown;
    try {
      // The target of a symbolic link is replaced, not the link.
      this.target = existsSync(path) ? realpathSync(path) : path;
      requireReplaceable(this.target);
      this.temporary = join(
        dirname(this.target),
        `.${basename(this.target)}.${randomUUID().slice(0, 8)}.part`,
      );
      this.descriptor = openSync(this.temporary, 'wx');
    } catch (error) {
      throw writeError(error, shown);
    }
  }

  /** @param position - Offset in the file; null appends. */
  write(text: string, position: number | null = null): void {
    this.writeBytes(Buffer.from(text), position);
  }

  writeBytes(bytes: Uint8Array, position: number | null = null): void {
    try {
      let done = 0;
      while (done < bytes.length) {
        const at = position === null ? null : position + done;
        done += writeSync(this.descriptor, bytes, done, bytes.length - done, at);
      }
    } catch (error) {
      throw writeError(error, this.shown);
    }
  }

  /** Renames the complete file to its name. */
  finish(): void {
    try {
      this.close();
      renameSync(this.temporary, this.target);
    } catch (error) {
      throw writeError(error, this.shown);
    }
  }

  /** Removes the partial file. After `finish` it does nothing. */
  abandon(): void {
    if (!this.isOpen) return;
    this.close();
    rmSync(this.temporary, { force: true });
  }

  private close(): void {
    this.isOpen = false;
    closeSync(this.descriptor);
  }
}

/** @throws If the path is a directory, a device or a read-only file: renaming would replace the last two. */
function requireReplaceable(path: string): void {
  if (!existsSync(path)) return;
  const found = statSync(path);
  if (found.isDirectory()) throw systemError('EISDIR');
  if (!found.isFile()) throw systemError('ENODEV');
  accessSync(path, constants.W_OK);
}

const systemError = (code: string): Error => Object.assign(new Error(code), { code });

/** @param option - That named the file, for messages. @throws InputError if it cannot be written. */
export function writeText(path: string, option: string, text: string, { directory }: Io): void {
  if (path === '') throw new InputError({ id: 'wrong.emptyPath', params: { option } });
  const file = new AtomicFile(resolve(directory, path), { option, path });
  try {
    file.write(text);
    file.finish();
  } finally {
    file.abandon();
  }
}
