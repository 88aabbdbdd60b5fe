/** The reports of a command that ends without a record. Otherwise CI would read those of an earlier run. */
import { closeSync, openSync, readSync, statSync } from 'node:fs';
import { resolve } from 'node:path';
import { writeOutput } from '../../files/files.ts';
import { type Context, printJson } from '../../terminal/context.ts';
import { InputError, inputErrorLine, InternalError, StoryFileError } from '../../terminal/errors.ts';
import { shellWords } from '../../terminal/oneLine.ts';
import { withoutPassword, withoutPasswords } from '../../terminal/passwords.ts';
import { jsonFields } from './json.ts';
import { type About, type Checked, INTERRUPTED, judged } from './record.ts';
import { type Format, formatNames, formats, writeForGitHub } from './reports.ts';
import { recordMessage } from './texts.ts';
import { caught } from '../../../sim/data/thrown.ts';

/** `refused`: the command line could not be read, so a word after `--junit` may not be meant for it. */
export type Ending =
  { readonly how: 'refused' | 'thrown'; readonly error: unknown } | { readonly how: 'interrupted' };

/** @param argv - The words after `zablab`. */
export function reportUnfinished(
  command: string,
  argv: readonly string[],
  ending: Ending,
  context: Context,
): void {
  const { io, reported } = context;
  const typed = argv.slice(0, argv.includes('--') ? argv.indexOf('--') : argv.length);
  const report = { command, checked: [recordOf(argv, ending, context)] };
  const mayCreate = ending.how === 'thrown' && !isAboutOutput(ending.error);
  // Only inputs are in the way: each output of the command has been closed.
  const place = { ...io, usedFiles: (io.usedFiles ?? []).filter(({ option }) => option === null) };
  for (const format of formatNames.filter((one) => !reported.has(one)))
    for (const path of valuesOf(`--${format}`, typed))
      if (isReport(resolve(io.directory, path), format) ?? mayCreate)
        unlessRefused(() => writeOutput(path, `--${format}`, formats[format](report, context, {}), place));
  if (ending.how === 'interrupted') return;
  if (!reported.has('github')) writeForGitHub(report, context);
  if (typed.includes('--json') && !reported.has('json'))
    printJson(jsonFields(report.checked, context), context);
}

function recordOf(argv: readonly string[], ending: Ending, context: Context): Checked {
  const typed = argv.map(withoutPassword);
  const about: About = { subject: 'other', shown: shellWords(['zablab', ...typed]), folder: null };
  if (ending.how === 'interrupted') {
    const summary = context.text(recordMessage('record.interrupted'));
    return judged(about, { account: [INTERRUPTED], summary, command: typed }, context);
  }
  const { error } = ending;
  const line = inputErrorLine(error, context.language);
  if (line === null) {
    const cause = error instanceof InternalError ? error.cause : error;
    return { ...about, kind: 'fault', typed, error: withoutPasswords(String(cause), argv) };
  }
  const wrong = {
    ...about,
    kind: 'wrong',
    typed,
    error: withoutPasswords(line, argv),
    position: null,
  } as const;
  if (!(error instanceof StoryFileError)) return wrong;
  return {
    ...wrong,
    subject: 'story',
    shown: error.file,
    folder: error.file,
    position: error.error.position,
  };
}

const isAboutOutput = (error: unknown): boolean =>
  error instanceof InputError && 'id' in error.problem && error.problem.id === 'wrong.usedFile';

const valuesOf = (option: string, typed: readonly string[]): readonly string[] =>
  typed.flatMap((word, at) =>
    word === option
      ? typed.slice(at + 1, at + 2)
      : word.startsWith(`${option}=`)
        ? [word.slice(option.length + 1)]
        : [],
  );

const SIGNS: Readonly<Record<Format, { readonly name: RegExp; readonly beginning: RegExp }>> = {
  junit: { name: /\.xml$/i, beginning: /<testsuites\b/ },
  sarif: { name: /\.sarif(?:\.json)?$/i, beginning: /"\$schema": "[^"]*sarif/ },
  summary: { name: /\.md$/i, beginning: /^### zablab / },
};
const BEGINNING_BYTES = 200;

/** A command that stops early does not know all its inputs, so it replaces only what is a report. @returns Null if there is no file. */
function isReport(path: string, format: Format): boolean | null {
  try {
    const stats = statSync(path, { throwIfNoEntry: false });
    if (stats === undefined) return null;
    if (!stats.isFile()) return false;
    const { name, beginning } = SIGNS[format];
    return stats.size === 0 || name.test(path) || beginning.test(beginningOf(path));
  } catch {
    return false;
  }
}

function beginningOf(path: string): string {
  const [descriptor, bytes] = [openSync(path, 'r'), Buffer.alloc(BEGINNING_BYTES)];
  try {
    return bytes.toString('utf8', 0, readSync(descriptor, bytes));
  } finally {
    closeSync(descriptor);
  }
}

/** The command prints its first error, and no second one. */
const unlessRefused = (write: () => unknown): unknown => caught(InputError, write);
