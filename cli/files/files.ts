/**
 * Writes all outputs. An output never replaces an input or another output of its command, nor a file that the user did not name.
 *
 * Only `openOutput`, before the work, refuses a file. A later error of the disk must not hide what the work has found, so it is
 * added to `unwritten`, and the result says that there is no file. A place without that list gets the error thrown.
 */
import {
  accessSync,
  closeSync,
  constants,
  existsSync,
  fchmodSync,
  fstatSync,
  ftruncateSync,
  lstatSync,
  mkdirSync,
  openSync,
  readFileSync,
  readlinkSync,
  realpathSync,
  renameSync,
  rmdirSync,
  rmSync,
  statSync,
  writeSync,
} from 'node:fs';
import { basename, dirname, extname, join, resolve } from 'node:path';
import { InputError, systemCode } from '../terminal/errors.ts';
import type { Io } from '../terminal/io.ts';
import type { WriteProblem } from '../terminal/language/all.ts';
import { ifPossible } from '../../sim/data/thrown.ts';

export type Place = Pick<Io, 'directory' | 'usedFiles' | 'unwritten' | 'atEnd' | 'warn'>;

/**
 * `whole`: the file gets its name when it is complete, and leaves nothing behind otherwise.
 * `append`: each write goes to the end of the file at once. It may be a device or a pipe.
 */
type Mode = 'whole' | 'append';

/**
 * Opens an output, and creates its folders. Commands call it before their work, so that a wrong path is reported at once.
 *
 * @param path - As typed.
 * @param option - That named the file, for messages.
 * @throws InputError if the file cannot be written, or the command already uses it.
 */
export function openOutput(path: string, option: string, place: Place, mode: Mode = 'whole'): OutputFile {
  if (path === '') throw new InputError({ id: 'wrong.emptyPath', params: { option } });
  useFile(path, option, place);
  const file = new OutputFile(resolve(place.directory, path), { option, path }, mode, place);
  place.atEnd?.push(() => file.abandon());
  return file;
}

/** Opens an output after the work, and writes all of it. @returns Whether it is written. */
export function writeOutput(
  path: string,
  option: string,
  content: string | Uint8Array,
  place: Place,
  mode?: Mode,
): boolean {
  try {
    return openOutput(path, option, place, mode).finish(content);
  } catch (error) {
    noteUnwritten(error, place);
    return false;
  }
}

/** @throws The error, unless it is one of the disk and the place collects those. */
function noteUnwritten(error: unknown, { unwritten }: Place): void {
  if (unwritten === undefined || !(error instanceof InputError) || systemCode(error.cause) === null)
    throw error;
  unwritten.push(error);
}

/**
 * Writes a file whose name zablab has chosen. If the name is taken by another content, the file gets a number after it.
 *
 * @returns The path, for messages; null if it is not written.
 */
export function keepOutput(path: string, content: string | Uint8Array, place: Place): string | null {
  const bytes = Buffer.from(content);
  const extension = extname(path);
  for (let number = 1; ; number++) {
    const shown =
      number === 1 ? path : `${path.slice(0, path.length - extension.length)}-${number}${extension}`;
    const whole = resolve(place.directory, shown);
    try {
      if (hasContent(whole, bytes)) return shown;
      if (lstatSync(whole, { throwIfNoEntry: false }) !== undefined) continue;
      if (place.usedFiles?.some((used) => isSameFile(used.path, whole)) === true) continue;
    } catch (error) {
      noteUnwritten(writeError(error, { option: '', path: shown }), place);
      return null;
    }
    return writeOutput(shown, '', bytes, place) ? shown : null;
  }
}

function hasContent(path: string, bytes: Buffer): boolean {
  const found = existsSync(path) ? statSync(path) : null;
  return found?.isFile() === true && found.size === bytes.length && readFileSync(path).equals(bytes);
}

/**
 * Notes a file of the command.
 *
 * @param option - That names it as an output; null: it is an input.
 * @throws InputError if it is an output and something else, too.
 */
export function useFile(shown: string, option: string | null, { directory, usedFiles = [] }: Place): void {
  const own = { path: resolve(directory, shown), shown, option };
  const other = usedFiles.find(
    (used) => (option ?? used.option) !== null && isSameFile(used.path, own.path) && !isDevice(own.path),
  );
  if (other === undefined) return void usedFiles.push(own);
  const [output, first] = option === null ? [other, own] : [own, other];
  const params = { option: output.option ?? '', path: output.shown, other: first.option };
  throw new InputError({ id: 'wrong.usedFile', params });
}

const isDevice = (path: string): boolean => existsSync(path) && statSync(path).isCharacterDevice();

/** @returns Whether two paths lead to the same file, which need not exist yet. */
function isSameFile(a: string, b: string): boolean {
  if (!existsSync(a) || !existsSync(b)) return targetOf(a) === targetOf(b);
  const [statsA, statsB] = [statSync(a, { bigint: true }), statSync(b, { bigint: true })];
  return statsA.dev === statsB.dev && statsA.ino === statsB.ino;
}

/** Links may form a circle. */
const LINKS_MAX = 40;

/** @returns The path without symbolic links, also if the file does not exist. */
function targetOf(path: string, links = 0): string {
  const real = ifPossible(() => realpathSync(path));
  if (real !== null || dirname(path) === path) return real ?? path;
  const folder = targetOf(dirname(path), links);
  const link = links < LINKS_MAX ? ifPossible(() => readlinkSync(path)) : null;
  return link === null ? join(folder, basename(path)) : targetOf(resolve(folder, link), links + 1);
}

export type { OutputFile };

class OutputFile {
  /** After an error, the file is closed and takes no more. */
  hasFailed = false;
  private readonly place: Place;
  private readonly shown: ShownFile;
  private readonly target: string;
  /** Null: the file itself is written. */
  private readonly temporary: string | null;
  private readonly descriptor: number;
  /** The innermost first. */
  private readonly newFolders: string[] = [];
  private readonly isNew: boolean;
  private isOpen = true;

  constructor(path: string, shown: ShownFile, mode: Mode, place: Place) {
    this.shown = shown;
    this.place = place;
    // The target of a symbolic link is replaced, not the link.
    this.target = mode === 'whole' ? targetOf(path) : path;
    this.isNew = !existsSync(path);
    const name = `.zablab-${process.pid}-${process.hrtime.bigint().toString(36)}.part`;
    this.temporary = mode === 'whole' ? join(dirname(this.target), name) : null;
    try {
      if (/[/\\]$/.test(shown.path)) throw systemError('EISDIR');
      if (mode === 'whole') requireReplaceable(path);
      this.createFolder(dirname(this.target));
      this.descriptor = this.temporary === null ? openSync(path, 'a') : openSync(this.temporary, 'wx');
      if (mode === 'whole' && !this.isNew) ifPossible(() => fchmodSync(this.descriptor, statSync(path).mode));
    } catch (error) {
      this.removeFolders();
      throw writeError(error, shown);
    }
  }

  /** Appends all of the content, or none of it. @param position - Offset in the file, to write there instead. */
  write(content: string | Uint8Array, position: number | null = null): void {
    const bytes = typeof content === 'string' ? Buffer.from(content) : content;
    const { descriptor } = this;
    let done = 0;
    this.tried(
      () => {
        while (done < bytes.length)
          done += writeSync(
            descriptor,
            bytes,
            done,
            bytes.length - done,
            position === null ? null : position + done,
          );
      },
      () => {
        if (done > 0) ftruncateSync(descriptor, fstatSync(descriptor).size - done);
      },
    );
  }

  /** Cuts the file to this length, unless it is a device or a pipe. */
  truncate(length: number): void {
    this.tried(() => fstatSync(this.descriptor).isFile() && ftruncateSync(this.descriptor, length));
  }

  /** Writes the rest, and gives the file its name. @returns Whether all of it is written. */
  finish(rest: string | Uint8Array = ''): boolean {
    this.write(rest);
    this.tried(() => {
      this.close();
      if (this.temporary !== null) renameSync(this.temporary, this.target);
    });
    return !this.hasFailed;
  }

  /** Removes a partial file, or a new one that is still empty. After `finish` it does nothing. */
  abandon(): void {
    if (!this.isOpen) return;
    this.close();
    this.removeParts();
  }

  private removeParts(): void {
    if (this.temporary !== null) rmSync(this.temporary, { force: true });
    else if (this.isNew && ifPossible(() => statSync(this.target).size) === 0)
      ifPossible(() => rmSync(this.target));
    this.removeFolders();
  }

  private close(): void {
    if (!this.isOpen) return;
    this.isOpen = false;
    closeSync(this.descriptor);
  }

  /** One folder at a time, because Node's `recursive` never ends where none can be made, as in `/proc`. */
  private createFolder(path: string): void {
    if (existsSync(path)) return;
    if (dirname(path) !== path) this.createFolder(dirname(path));
    try {
      mkdirSync(path);
      this.newFolders.unshift(path);
    } catch (error) {
      // Another process may have been faster.
      if (!existsSync(path)) throw error;
    }
  }

  private removeFolders(): void {
    for (const folder of this.newFolders) ifPossible(() => rmdirSync(folder));
  }

  /** @param undo - After an error, while the file is still open. */
  private tried(work: () => unknown, undo = () => {}): void {
    // The number of a closed file may belong to another one.
    if (!this.isOpen) return;
    try {
      work();
    } catch (error) {
      this.hasFailed = true;
      ifPossible(undo);
      ifPossible(() => this.close());
      ifPossible(() => this.removeParts());
      noteUnwritten(writeError(error, this.shown), this.place);
    }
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

/** The option and path that name a file to be written, as typed. */
interface ShownFile {
  readonly option: string;
  readonly path: string;
}

/**
 * Says why a file cannot be written.
 * @returns The InputError about a file that cannot be written; the error itself if it is another one.
 */
function writeError(error: unknown, { option, path }: ShownFile): unknown {
  const code = systemCode(error);
  if (code === null) return error;
  // Such as "EFBIG: file too large".
  const described = /^E\w+: [^,]+/.exec((error as Error).message)?.[0] ?? code;
  return new InputError(
    {
      id: 'wrong.target',
      params: {
        option,
        path,
        why: writeProblems[code] ?? 'other',
        directory: dirname(path),
        code: described,
      },
    },
    { cause: error },
  );
}

const writeProblems: Readonly<Record<string, WriteProblem>> = {
  EISDIR: 'directory',
  ENODEV: 'device',
  ENOENT: 'noDirectory',
  ENOTDIR: 'noDirectory',
  EACCES: 'permission',
  EPERM: 'permission',
  ENOSPC: 'full',
  EDQUOT: 'full',
  EEXIST: 'noDirectory',
};
