/** Writes files completely or not at all. */
import { randomUUID } from 'node:crypto';
import {
  accessSync,
  closeSync,
  constants,
  existsSync,
  openSync,
  realpathSync,
  renameSync,
  rmSync,
  statSync,
  writeSync,
} from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import { InputError } from '../terminal/errors.ts';
import type { Io } from '../terminal/io.ts';
import { type ShownFile, writeError } from './writeError.ts';

/** @returns Whether two paths lead to the same file. */
export function isSameFile(a: string, b: string): boolean {
  if (!existsSync(a) || !existsSync(b)) return false;
  const [statsA, statsB] = [statSync(a), statSync(b)];
  return statsA.dev === statsB.dev && statsA.ino === statsB.ino;
}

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
