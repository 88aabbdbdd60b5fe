/** Finds what `zablab check` checks in a folder: stories, client programs and capsules. */
import { type Dirent, existsSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { resolve } from 'node:path';
import { checkCommand } from './declaration.ts';
import { systemCode } from '../../terminal/errors.ts';
import type { Io } from '../../terminal/io.ts';
import { type FileKind, kindByName } from '../../files/fileKinds.ts';
import { type InputFile, openFile, readError } from '../../files/inputFile.ts';

export interface CheckedFile {
  readonly subject: 'story' | 'program' | 'capsule';
  /** For messages: the folder as typed, and the path below it. */
  readonly shown: string;
  readonly path: string;
  /** @throws InputError if it cannot be read, or is of a kind that is not checked. */
  readonly open: () => InputFile;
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
  const isFolder = existsSync(path) && statSync(path).isDirectory();
  return isFolder ? filesBelow(word.replace(/[/\\]+$/, ''), io) : [checkedFile(word, io)];
}

const { takes } = checkCommand.argument;

const subjectOf = (kind?: FileKind): CheckedFile['subject'] =>
  kind === 'program' || kind === 'capsule' ? kind : 'story';

function checkedFile(shown: string, io: Io): CheckedFile {
  const file = openFile(shown, takes, io);
  return { subject: subjectOf(file.kind), shown, path: file.path, open: () => file };
}

/** The name of a file decides whether it is checked, and its content how. */
function filesBelow(folder: string, io: Io): readonly CheckedFile[] {
  return entriesOf(resolve(io.directory, `${folder}/`), folder).flatMap((entry): readonly CheckedFile[] => {
    const { name } = entry;
    const shown = `${folder}/${name}`;
    const path = resolve(io.directory, shown);
    if (isSkipped(name)) return [];
    // Links to folders are not followed, because they may lead back here.
    if (entry.isDirectory()) return filesBelow(shown, io);
    const kind = kindByName(name, takes);
    if (kind === undefined || !isFileOrGone(path)) return [];
    if (kind === 'program' && (!PROGRAM.test(name) || NO_PROGRAM.test(name) || !isProgram(path))) return [];
    try {
      return [checkedFile(shown, io)];
    } catch {
      // The error is reported in its turn, and the other files are still checked.
      return [{ subject: subjectOf(kind), shown, path, open: () => openFile(shown, takes, io) }];
    }
  });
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
    throw readError(error, shown);
  }
}

/** Reading a pipe could block. A broken link is kept, so that reading it reports the error. */
const isFileOrGone = (path: string): boolean => statSync(path, { throwIfNoEntry: false })?.isFile() ?? true;
