/** Finds what `zablab check` checks in a folder: stories, client programs and capsules. */
import { type Dirent, readdirSync, readFileSync, statSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { InputError, systemCode } from '../errors.ts';
import type { Io } from '../io.ts';

export interface CheckedFile {
  readonly subject: 'story' | 'program' | 'capsule';
  readonly path: string;
  /** For messages: the folder as typed, and the path below it. */
  readonly shown: string;
}

const PROGRAM = /\.m?[jt]s$/i;
/** Tests, settings and declarations export functions too, but no clients run them. */
const NO_PROGRAM = /\.(?:test|spec|config|d)\.\w+$/i;
/**
 * `export default async function (client) {`. A folder may also hold scripts that deploy or delete something, so no other file is loaded to find
 * out what it is.
 */
const EXPORTS_PROGRAM = /^export default (?:async\s*)?(?:(?:function\b[^(]*)?\(\s*client\b|client\s*=>)/m;
/** Hidden folders and installed packages contain no files of the user. */
const isSkipped = (name: string): boolean => name.startsWith('.') || name === 'node_modules';

/**
 * @param word - A folder or a single file, as typed.
 * @returns The files in it and in its subfolders, sorted by path.
 * @throws InputError if it does not exist or cannot be read.
 */
export function checkedFilesOf(word: string, io: Io): readonly CheckedFile[] {
  const path = resolve(io.directory, word);
  try {
    if (!statSync(path).isDirectory()) return [{ subject: subjectOf(word) ?? 'story', path, shown: word }];
  } catch (error) {
    throw folderError(error, word);
  }
  return filesBelow(path, word.replace(/[/\\]+$/, ''));
}

function filesBelow(folder: string, shown: string): readonly CheckedFile[] {
  return entriesOf(folder, shown).flatMap((entry): readonly CheckedFile[] => {
    const { name } = entry;
    const below = { path: join(folder, name), shown: shown === '' ? `/${name}` : `${shown}/${name}` };
    // Links to folders are not followed, because they may lead back here.
    if (entry.isDirectory()) return isSkipped(name) ? [] : filesBelow(below.path, below.shown);
    const subject = name.startsWith('.') ? null : subjectOf(name);
    if (subject === null || !isFileOrGone(below.path)) return [];
    return subject === 'program' && !isProgram(below.path) ? [] : [{ subject, ...below }];
  });
}

function subjectOf(name: string): CheckedFile['subject'] | null {
  if (/\.(?:ya?ml|json)$/i.test(name)) return 'story';
  if (/\.zsim$/i.test(name)) return 'capsule';
  return PROGRAM.test(name) && !NO_PROGRAM.test(name) ? 'program' : null;
}

function isProgram(path: string): boolean {
  try {
    return EXPORTS_PROGRAM.test(readFileSync(path, 'utf8'));
  } catch (error) {
    if (systemCode(error) === null) throw error;
    // Loading it will report the error.
    return true;
  }
}

function entriesOf(folder: string, shown: string): readonly Dirent[] {
  try {
    const entries = readdirSync(folder, { withFileTypes: true });
    return entries.sort((a, b) => (a.name < b.name ? -1 : a.name > b.name ? 1 : 0));
  } catch (error) {
    throw folderError(error, shown);
  }
}

/** Reading a pipe could block. A broken link is kept, so that reading it reports the error. */
const isFileOrGone = (path: string): boolean => statSync(path, { throwIfNoEntry: false })?.isFile() ?? true;

function folderError(error: unknown, path: string): unknown {
  const code = systemCode(error);
  if (code === null) return error;
  if (code === 'ENOENT' || code === 'ENOTDIR')
    return new InputError({ id: 'wrong.noFile', params: { path } });
  return new InputError({ id: 'wrong.unreadable', params: { path, code } });
}
