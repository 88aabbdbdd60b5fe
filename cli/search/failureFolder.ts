/** The folder in which a campaign saves its capsules. It is created with the first one. */
import { accessSync, constants, existsSync, mkdirSync, readFileSync, statSync } from 'node:fs';
import { dirname, extname, join, resolve } from 'node:path';
import { type Scenario, writeStory } from '../../scenarios/index.ts';
import { InputError, systemCode } from '../terminal/errors.ts';
import { AtomicFile, isSameFile } from '../files/files.ts';
import type { Io } from '../terminal/io.ts';

export const DEFAULT_FOLDER = 'zablab-failures';

export class FailureFolder {
  private readonly path: string;
  private readonly shown: string;

  /**
   * @param shown - As typed.
   * @throws InputError if nothing can be written there, before the campaign begins.
   */
  constructor(shown: string, io: Pick<Io, 'directory'>) {
    if (shown === '') throw new InputError({ id: 'wrong.emptyPath', params: { option: '--out' } });
    this.shown = shown;
    this.path = resolve(io.directory, shown);
    this.requireWritable();
  }

  /**
   * Saves a capsule. An existing file is never overwritten: if its contents differ, the new file gets a
   * number
   * after its name.
   *
   * @param name - Without extension.
   * @returns The path, for messages.
   */
  keep(name: string, bytes: Uint8Array, extension = '.zsim'): string {
    this.tried(() => makeDirectory(this.path));
    for (let number = 1; ; number++) {
      const file = `${name}${number === 1 ? '' : `-${number}`}${extension}`;
      const there = contentsOf(join(this.path, file));
      if (there !== null && !there.equals(bytes)) continue;
      if (there === null) writeWhole(join(this.path, file), join(this.shown, file), bytes);
      return join(this.shown, file);
    }
  }

  /** @returns The path of a file that the caller writes, for messages. */
  pathOf(file: string): string {
    this.tried(() => makeDirectory(this.path));
    return join(this.shown, file);
  }

  private requireWritable(): void {
    const path = { params: { path: this.shown } };
    for (let at = this.path; ; at = dirname(at)) {
      const isDirectory = this.tried(() => isDirectoryAt(at));
      if (isDirectory === false) throw new InputError({ id: 'wrong.outFile', ...path });
      if (isDirectory === null) continue;
      this.tried(() => accessSync(at, constants.W_OK | constants.X_OK));
      return;
    }
  }

  /** @throws InputError if a system call fails. */
  private tried<Result>(attempt: () => Result): Result {
    try {
      return attempt();
    } catch (error) {
      const code = systemCode(error);
      if (code === null) throw error;
      throw new InputError({ id: 'wrong.outDirectory', params: { path: this.shown, code } });
    }
  }
}

/** @returns Whether the path is a directory; null if it does not exist. */
function isDirectoryAt(path: string): boolean | null {
  try {
    return statSync(path).isDirectory();
  } catch (error) {
    const code = systemCode(error);
    if (code === 'ENOENT' || code === 'ENOTDIR') return null;
    throw error;
  }
}

/**
 * Creates one folder at a time, because Node's `recursive` never ends where none can be made, as in `/proc`.
 */
function makeDirectory(path: string): void {
  if (existsSync(path)) return;
  if (dirname(path) !== path) makeDirectory(dirname(path));
  mkdirSync(path);
}

function contentsOf(path: string): Buffer | null {
  try {
    return readFileSync(path);
  } catch (error) {
    if (systemCode(error) === 'ENOENT') return null;
    throw error;
  }
}

/** @throws InputError at once if a file cannot be written. */
export function requireWritable(path: string, shown: string): void {
  new AtomicFile(path, { option: '--out', path: shown }).abandon();
}

export function writeWhole(path: string, shown: string, bytes: Uint8Array): void {
  const file = new AtomicFile(path, { option: '--out', path: shown });
  try {
    file.writeBytes(bytes);
    file.finish();
  } finally {
    file.abandon();
  }
}

/** @returns The text as part of a file name: other characters than letters and digits are replaced. */
export const fileWord = (text: string): string =>
  text.replace(/[^A-Za-z0-9]+/g, '-').replace(/^-+|-+$/g, '') || 'x';

/** @param path - Of the input. @throws InputError if the file cannot be written; nothing has run by then. */
export function storyWriter(out: string, path: string | null, io: Io): (story: Scenario) => void {
  if (out === '') throw new InputError({ id: 'wrong.emptyPath', params: { option: '--out' } });
  const target = resolve(io.directory, out);
  const extension = extname(out).toLowerCase();
  if (path !== null && isSameFile(target, path))
    throw new InputError({ id: 'wrong.outOverInput', params: { path: out } });
  if (!['.yaml', '.yml', '.json'].includes(extension))
    throw new InputError({ id: 'wrong.outStory', params: { path: out } });
  requireWritable(target, out);
  return (story) =>
    writeWhole(
      target,
      out,
      Buffer.from(extension === '.json' ? `${JSON.stringify(story, null, 2)}\n` : writeStory(story)),
    );
}
