/** The reports of a command that ends without a record. Otherwise CI would read those of an earlier run. */
import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import { writeOutput } from '../../files/files.ts';
import { type Context, printJson } from '../../terminal/context.ts';
import {
  InputError,
  inputErrorLine,
  inputErrorText,
  InternalError,
  StoryFileError,
} from '../../terminal/errors.ts';
import { shellWords } from '../../terminal/oneLine.ts';
import { withoutPassword, withoutPasswords } from '../../terminal/passwords.ts';
import { jsonFields } from './json.ts';
import { type About, type Checked, INTERRUPTED, judged, type Report } from './record.ts';
import { annotate, formatNames, formats, writeForGitHub } from './reports.ts';
import { recordMessage } from './texts.ts';
import { caught } from '../../../sim/data/thrown.ts';

/**
 * `refused`: before the command began, so a word after `--junit` may not be meant for it. `interrupted`: it has printed its results so far.
 * `stopped`: it was interrupted, and has not.
 */
export type Ending =
  | { readonly how: 'refused' | 'thrown'; readonly error: unknown }
  | { readonly how: 'interrupted' }
  | { readonly how: 'stopped' };

/** @param argv - The words after `zablab`. */
export function reportUnfinished(
  command: string,
  argv: readonly string[],
  ending: Ending,
  context: Context,
): void {
  const { reported } = context;
  const typed = argv.slice(0, argv.includes('--') ? argv.indexOf('--') : argv.length);
  const report = { command, checked: [recordOf(argv, ending, context)] };
  if (ending.how === 'interrupted') return writeFiles(report, typed, 'existing', context);
  if (ending.how === 'stopped') return reportStopped(report, typed, context);
  // A refused command line writes no file.
  if (ending.how === 'refused' || isAboutOption(ending.error, typed)) annotate(report, context);
  else {
    writeFiles(report, typed, 'all', context);
    if (!reported.has('github')) writeForGitHub(report, context);
  }
  if (typed.includes('--json') && !reported.has('json'))
    printJson(jsonFields(report.checked, context), context);
}

function reportStopped(report: Report, typed: readonly string[], context: Context): void {
  const untold = [...context.found.values()].flatMap(({ line, isTold }) => (isTold ? [] : line));
  for (const line of [...untold, `zablab: ${context.text(recordMessage('record.interrupted'))}`])
    context.io.stderr.write(`${line}\n`);
  writeFiles(report, typed, 'all', context);
  if (typed.includes('--json'))
    printJson({ interrupted: true, ...jsonFields(report.checked, context) }, context);
}

function writeFiles(
  report: Report,
  typed: readonly string[],
  which: 'all' | 'existing',
  context: Context,
): void {
  const { io, reported } = context;
  // Only inputs are in the way: each output of the command has been closed.
  const place = { ...io, usedFiles: (io.usedFiles ?? []).filter(({ option }) => option === null) };
  for (const format of formatNames.filter((name) => !reported.has(name)))
    for (const path of valuesOf(`--${format}`, typed))
      if (which === 'all' || existsSync(resolve(io.directory, path)))
        unlessRefused(() => writeOutput(path, `--${format}`, formats[format](report, context, {}), place));
}

/** @param ofCommand - For a command that has not got as far as its subject. */
function recordSoFar(ofCommand: About, command: readonly string[], context: Context): Checked {
  const [shown] = context.found.keys();
  const folder = shown !== undefined && existsSync(resolve(context.io.directory, shown)) ? shown : null;
  const subject = shown?.endsWith('.zsim') === true ? 'capsule' : 'story';
  const about =
    context.subject.about ?? (shown === undefined ? ofCommand : ({ subject, shown, folder } as const));
  const found = [...context.found.values()];
  const account = [...found.flatMap((one) => one.account), INTERRUPTED];
  const summary = context.text(recordMessage('record.interrupted'));
  const record = judged(about, { account, summary, command }, context);
  const [first, ...others] = record.failures;
  const harms = found[0]?.harms;
  if (first === undefined || harms === undefined) return record;
  const inquiry = { harms, damage: null, mistake: null, needs: [], story: null };
  return { ...record, failures: [{ ...first, inquiry }, ...others] };
}

function recordOf(argv: readonly string[], ending: Ending, context: Context): Checked {
  const typed = argv.map(withoutPassword);
  const about: About = { subject: 'other', shown: shellWords(['zablab', ...typed]), folder: null };
  if (ending.how === 'interrupted' || ending.how === 'stopped') return recordSoFar(about, typed, context);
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

/** Some options are checked only when the story is known, such as `--set` and `--do`. Their refusal names them. */
function isAboutOption(error: unknown, typed: readonly string[]): boolean {
  const named = inputErrorText(error, 'en')?.match(/--[a-z-]+/g) ?? [];
  return named.some((option) => typed.some((word) => word.split('=')[0] === option));
}

const valuesOf = (option: string, typed: readonly string[]): readonly string[] =>
  typed.flatMap((word, at) =>
    word === option
      ? typed.slice(at + 1, at + 2)
      : word.startsWith(`${option}=`)
        ? [word.slice(option.length + 1)]
        : [],
  );

/** The command prints its first error, and no second one. */
const unlessRefused = (write: () => unknown): unknown => caught(InputError, write);
