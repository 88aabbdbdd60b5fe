/** Finds what `zablab check` checks in its paths, and notes for every other file why it is left out. */
import { type Dirent, existsSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { basename, dirname, join, resolve, sep } from 'node:path';
import {
  BEGINNING_BYTES,
  commandFor,
  type FileKind,
  type FileKinds,
  fileKinds,
  kindByContent,
  kindByName,
} from '../../../scenarios/story/syntax/fileKinds.ts';
import { type InputFile, openFile, reading, readWith } from '../../files/inputFile.ts';
import { fileOfStory } from '../../files/storyFolder.ts';
import { looksLikeInvariant, outlineOf } from '../../live/programs/bundle.ts';
import { InputError, inputErrorLine } from '../../terminal/errors.ts';
import type { Io } from '../../terminal/io.ts';
import type { CliMessage } from '../../terminal/language/message.ts';
import { isReadBeside } from '../../../apps/diagnose/configuration/besideFiles.ts';
import { ensemblesOfFiles } from '../../files/configurationStory.ts';
import { STORY_BYTES_MAX } from '../../../scenarios/story/syntax/storyFile.ts';
import { checkCommand } from './declaration.ts';
import { checkMessage } from './texts.ts';
import { asText } from '../../../scenarios/story/syntax/decode.ts';

interface Listed {
  /** For messages: the folder as typed, and the path below it. */
  readonly shown: string;
  readonly path: string;
  /** The argument in which it was found. */
  readonly folder: string;
}

export interface CheckedFile extends Listed {
  /** A `program` is any module, and may turn out to be an invariant. */
  readonly subject: 'story' | 'program' | 'capsule' | 'homework';
  /** @throws InputError if it cannot be read, or is of a kind that is not checked. */
  readonly open: () => InputFile;
  /** By a script of the folders that is not checked, such as a test. */
  readonly isImported?: boolean;
}

export interface SkippedFile extends Listed {
  readonly why: CliMessage;
  /** The user has excluded it, or it is checked together with another file. */
  readonly isAccountedFor?: true;
}

const { takes } = checkCommand.argument;

/** Hidden folders and installed packages contain no files of the user. */
const isHidden = (name: string): boolean => name.startsWith('.') || name === 'node_modules';

/** Files of other tools. Any other YAML or JSON file may be a story with a mistake, and is reported as one. */
const OF_TOOLS =
  /^(?:package(?:-lock)?\.json|npm-shrinkwrap\.json|[jt]sconfig(?:\..+)?\.json|(?:biome|deno|knip|renovate)\.json|pnpm-(?:lock|workspace)\.yaml|.+\.config\.[cm]?[jt]s|.+\.d\.[cm]?ts)$/i;
const TEST_RUNNERS = /^(?:node:test|vitest|mocha|ava|@jest\/globals|zablab\/(?:vitest|node-test))$/;
const EXPORT = String.raw`(?:\bexport\s+default\b|\bmodule\.exports\s*=)`;

/** Whether a module that another one imports is checked itself: an invariant, or a function whose only parameter is a client. */
function isCheckedItself(source: string): boolean {
  const [, name] = new RegExp(String.raw`${EXPORT}\s*(\w+)\s*(?:;|$)`, 'm').exec(source) ?? [];
  const head = name === undefined ? EXPORT : String.raw`(?:\bfunction\s+${name}\b|\b${name}\b[^=\n(]*=(?!>))`;
  if (new RegExp(String.raw`${head}\s*\{`).test(source)) return looksLikeInvariant(source);
  const parameters = String.raw`${head}\s*(?:async\b\s*)?(?:(?:function\b[^(]*)?\(([^),]+),?\s*\)|(\w+\s*=>))`;
  const [, inBrackets, bare] = new RegExp(parameters).exec(source) ?? [];
  const parameter = inBrackets ?? bare;
  return parameter !== undefined && (/\bclient\b/i.test(parameter) || /\bconnect\s*\(/.test(source));
}

/**
 * @param words - Folders, files and names of built-in stories, as typed.
 * @param patterns - Of `--exclude`.
 * @returns Each file once, sorted by path within its folder.
 * @throws InputError if a path cannot be read, or a pattern excludes nothing.
 */
export async function filesOf(
  words: readonly string[],
  patterns: readonly string[],
  io: Io,
): Promise<readonly (CheckedFile | SkippedFile)[]> {
  if (words.includes('')) throw new InputError({ id: 'wrong.emptyPath', params: { option: 'check' } });
  const exclusions = patterns.map((pattern) => ({ pattern, matches: matcherOf(pattern, io), isUsed: false }));
  const excluded = (file: Listed): SkippedFile | null => {
    const matching = exclusions.filter(({ matches }) => matches(file));
    for (const one of matching) one.isUsed = true;
    return matching[0] === undefined
      ? null
      : { ...file, why: checkMessage('skip.excluded', matching[0]), isAccountedFor: true };
  };
  const found = words.flatMap((word): readonly (CheckedFile | SkippedFile)[] => {
    const own = { shown: word, path: resolve(io.directory, word), folder: word };
    if (isReadBeside(word) && existsSync(own.path)) return [{ ...own, why: checkMessage('skip.beside') }];
    if (!isFolder(own.path)) return [excluded(own) ?? opened(own, io)];
    const files = filesBelow({ ...own, shown: word.replace(/[/\\]+$/, '') }, excluded, io);
    if (files.length === 0) throw new InputError(checkMessage('wrong.nothingToCheck', { folder: word }));
    return files;
  });
  const unused = exclusions.find(({ isUsed }) => !isUsed);
  if (unused !== undefined) throw new InputError(checkMessage('wrong.exclude', unused));
  // A file that is named itself is checked whatever its folder says.
  const isNamed = (file: Listed): boolean => file.shown === file.folder;
  const named = new Set(found.filter(isNamed).map(({ path }) => path));
  const once = new Map(
    found
      .filter((file) => isNamed(file) || !named.has(file.path))
      .map((file) => [file.shown.includes('#') ? file.shown : file.path, file]),
  );
  const all = await withoutOtherScripts(byEnsemble([...once.values()]));
  const folder = words.find((word) => holdsNothing(resolve(io.directory, word), all));
  if (folder !== undefined) throw new InputError(checkMessage('wrong.nothingToCheck', { folder }));
  return all;
}

/** Whether a folder has only files that zablab does not check. The pass of another path must not hide that. */
function holdsNothing(path: string, all: readonly (CheckedFile | SkippedFile)[]): boolean {
  const below = all.filter((file) => file.path.startsWith(join(path, sep)));
  return below.length > 0 && below.every((file) => !('subject' in file) && file.isAccountedFor !== true);
}

/** The files of one ensemble get one verdict, under the name of the first. */
function byEnsemble(files: readonly (CheckedFile | SkippedFile)[]): readonly (CheckedFile | SkippedFile)[] {
  const inputs = new Map(files.map((file) => [file, configurationIn(file)]));
  const configurations = [...inputs.values()].filter((input) => input !== null);
  const ensembles = configurations.length > 1 ? ensemblesOfFiles(configurations) : [];
  return [...inputs].map(([file, input]) => {
    const [first, ...companions] = ensembles.find((group) => input !== null && group.includes(input)) ?? [];
    if (first === undefined) return file;
    if (first === input) return { ...file, open: () => ({ ...first, companions }) };
    const { shown, path, folder } = file;
    return {
      shown,
      path,
      folder,
      why: checkMessage('skip.readWith', { file: first.shown }),
      isAccountedFor: true,
    };
  });
}

/** @returns Null for another kind of file, and for one whose error is reported in its turn. */
function configurationIn(file: CheckedFile | SkippedFile): InputFile | null {
  try {
    const input = 'subject' in file && file.subject === 'story' ? file.open() : null;
    if (input?.kind !== 'configuration') return null;
    return readWith(input, ({ length }) => length, STORY_BYTES_MAX) > STORY_BYTES_MAX ? null : input;
  } catch (error) {
    if (inputErrorLine(error, 'en') === null) throw error;
    return null;
  }
}

const isFolder = (path: string): boolean => existsSync(path) && statSync(path).isDirectory();

/** As in `.gitignore`: a pattern without a slash is about names, and one with a slash about the end of a path. */
function matcherOf(pattern: string, { directory }: Io): (file: Listed) => boolean {
  const wildcards: Readonly<Record<string, string>> = {
    '**/': '(?:.*/)?',
    '/**': '(?:/.*)?',
    '**': '.*',
    '*': '[^/]*',
    '?': '[^/]',
  };
  const source = pattern
    .replaceAll('\\', '/')
    .replace(/^\.\/|\/$/g, '')
    .replaceAll(
      /\*\*\/|\/\*\*$|\*\*|[^\w/]/g,
      (part) => wildcards[part] ?? part.replace(/[$()+.[\]^{|}]/, '\\$&'),
    );
  const expression = new RegExp(`(?:^|/)${source}$`);
  return ({ shown, path }) =>
    pattern !== '' && (expression.test(shown.replaceAll('\\', '/')) || path === resolve(directory, pattern));
}

const subjectOf = (kind?: FileKind): CheckedFile['subject'] =>
  kind === 'program' || kind === 'capsule' || kind === 'homework' ? kind : 'story';

function opened(file: Listed, io: Io): CheckedFile {
  const builtIn = existsSync(file.path) ? null : fileOfStory(file.shown);
  const input = openFile(builtIn ?? file.shown, takes, io);
  return { ...file, subject: subjectOf(input.kind), path: input.path, open: () => input };
}

function filesBelow(
  parent: Listed,
  excluded: (file: Listed) => SkippedFile | null,
  io: Io,
): readonly (CheckedFile | SkippedFile)[] {
  return entriesOf(parent).flatMap((entry): readonly (CheckedFile | SkippedFile)[] => {
    const file = {
      ...parent,
      shown: `${parent.shown}/${entry.name}`,
      path: resolve(parent.path, entry.name),
    };
    const skipped = excluded(file);
    if (isHidden(entry.name)) return [];
    if (skipped !== null) return [skipped];
    if (entry.isDirectory()) return filesBelow(file, excluded, io);
    // Reading a pipe could block, and a link to a folder may lead back here.
    if (existsSync(file.path) && !statSync(file.path).isFile())
      return [{ ...file, why: checkMessage('skip.notFile') }];
    return [fileInFolder(file, io)];
  });
}

/** The name of a file decides whether it is checked, and its content how. A zoo.cfg is known by its content. */
function fileInFolder(file: Listed, io: Io): CheckedFile | SkippedFile {
  const name = basename(file.path);
  if (OF_TOOLS.test(name)) return { ...file, why: checkMessage('skip.ofTool') };
  if (isReadBeside(name)) return { ...file, why: checkMessage('skip.beside') };
  const kind = kindByName(name, takes);
  const isList = kind === 'story' && contentKindOf(file, io) === 'accepted';
  if (kind === undefined || isList || (kind === 'configuration' && !/^zoo\.cfg$/i.test(name))) {
    const content = contentKindOf(file, io);
    if (content === undefined) return { ...file, why: checkMessage('skip.unknown') };
    if (content !== kind && content !== 'homework') {
      const params = { kind: content, command: commandFor(content, file.shown) };
      return { ...file, why: checkMessage('skip.otherKind', params) };
    }
  }
  try {
    return opened(file, io);
  } catch (error) {
    if (inputErrorLine(error, 'en') === null) throw error;
    // The error is reported in its turn, and the other files are still checked.
    return { ...file, subject: subjectOf(kind), open: () => openFile(file.shown, takes, io) };
  }
}

function contentKindOf({ shown }: Listed, { directory }: Io): FileKind | undefined {
  try {
    const [first = Buffer.alloc(0)] = openFile(shown, Object.keys(fileKinds) as unknown as FileKinds, {
      directory,
    }).chunks();
    return kindByContent(asText(first.subarray(0, BEGINNING_BYTES)), takes);
  } catch (error) {
    if (inputErrorLine(error, 'en') === null) throw error;
    return undefined;
  }
}

function entriesOf({ path, shown }: Listed): readonly Dirent[] {
  const entries = reading(shown, () => readdirSync(path, { withFileTypes: true }));
  return entries.sort((a, b) => (a.name < b.name ? -1 : a.name > b.name ? 1 : 0));
}

const withoutExtension = (path: string): string => path.replace(/(?:[/\\]index)?\.[cm]?[jt]s$/i, '');

/** A folder may hold scripts that deploy or delete something, so only a module with a default export or an invariant is ever loaded. */
async function withoutOtherScripts(
  files: readonly (CheckedFile | SkippedFile)[],
): Promise<readonly (CheckedFile | SkippedFile)[]> {
  const scripts = files.filter(
    (file) => 'subject' in file && file.subject === 'program' && existsSync(file.path),
  );
  const outlines = new Map(
    await Promise.all(
      scripts.map(async (file) => [file, await outlineOf(file.path).catch(() => null)] as const),
    ),
  );
  const importers = new Map<string, string>();
  const importedByOthers = new Set<string>();
  for (const [{ path, shown }, outline] of outlines)
    for (const name of outline?.imports.filter((one) => one.startsWith('.')) ?? []) {
      const imported = withoutExtension(resolve(dirname(path), name));
      if (outline?.hasSubject === true) importers.set(imported, shown);
      else importedByOthers.add(imported);
    }
  return files.map((file) => {
    const outline = outlines.get(file) ?? null;
    if (outline === null || file.shown === file.folder) return file;
    const skipped = (why: CliMessage): SkippedFile => ({
      shown: file.shown,
      path: file.path,
      folder: file.folder,
      why,
    });
    const importer = importers.get(withoutExtension(file.path)) ?? file.shown;
    if (importer !== file.shown && !isCheckedItself(asText(readFileSync(file.path))))
      return skipped(checkMessage('skip.imported', { importer }));
    if (outline.hasSubject) return { ...file, isImported: importedByOthers.has(withoutExtension(file.path)) };
    return skipped(
      checkMessage(outline.imports.some((name) => TEST_RUNNERS.test(name)) ? 'skip.test' : 'skip.noExport'),
    );
  });
}
