/** What every command gets: the host process, the language, and the texts in it. */
import { createRequire } from 'node:module';
import { type Language, languageOf, languages } from '../../scenarios/text/language.ts';
import type { Remark } from '../../scenarios/run/account/account.ts';
import type { Inquiry } from '../../search/damage/inquiry.ts';
import type { About } from './about.ts';
import { InputError } from './errors.ts';
import { guarded } from './guard.ts';
import type { Io, Output } from './io.ts';
import { type CliMessage, tell } from './language/message.ts';
import { termExplainer } from './language/zh-CN/terms.ts';
import { type Paint, paintFor } from './paint.ts';
import { Progress } from './progress.ts';
import { BUILD } from '../../scenarios/run/version.ts';
import { oneLine } from './oneLine.ts';

export interface FoundSoFar {
  readonly account: readonly [Remark, ...Remark[]];
  /** About the first failure. */
  readonly line: string;
  readonly isTold: boolean;
  readonly harms?: Inquiry['harms'];
}

export interface Context {
  readonly io: Io;
  readonly language: Language;
  /** The reports that the command has written, by format. */
  readonly reported: Set<string>;
  /** The failures of each input so far, by its name as it is shown. */
  readonly found: Map<string, FoundSoFar>;
  /** What a command with one subject works on, for the reports of an interruption. */
  readonly subject: { about?: About };
  readonly progress: Progress;
  /** @returns The message in the language of this command. */
  text(message: CliMessage): string;
  /** Explains the terms that a text is the first of this output to mention. */
  explainTerms(text: string): string;
  paint(output: Output): Paint;
}

export function contextOf(io: Io, language: Language): Context {
  const own = guarded(io, () => progress.clear());
  const progress = new Progress(own.stderr);
  const warned = new Set<string>();
  const warn = (message: CliMessage): void => {
    const line = oneLine(tell(message, language));
    if (!warned.has(line)) own.stderr.write(`${line}\n`);
    warned.add(line);
  };
  return {
    io: { ...own, usedFiles: [], unwritten: [], atEnd: [], warn },
    progress,
    language,
    reported: new Set(),
    found: new Map(),
    subject: {},
    text: (message) => tell(message, language),
    explainTerms: language === 'zh-CN' ? termExplainer() : (text) => text,
    paint: paintFor,
  };
}

/** @returns The line that ends a command or a test whose outputs could not all be written; otherwise null. */
export function unwrittenLine({ io, language }: Context): string | null {
  const [first, ...others] = io.unwritten ?? [];
  if (first === undefined) return null;
  const params = { error: tell(first.problem, language), others: others.length };
  return `zablab: ${tell({ id: 'wrong.unwritten', params }, language)}`;
}

/** The version of this package. */
export function ownVersion(): string {
  const { version } = createRequire(import.meta.url)('zablab/package.json') as { readonly version: string };
  return version;
}

/** Prints the document of `--json`, with the version and the build that made it. */
export function printJson(document: object, { io }: Context): void {
  io.stdout.write(`${JSON.stringify({ version: ownVersion(), build: BUILD, ...document }, null, 2)}\n`);
}

/** @returns The context for lines of text. With `--json` they go to standard error. */
export const forLines = (context: Context, { json }: { readonly json?: boolean }): Context =>
  json === true ? { ...context, io: { ...context.io, stdout: context.io.stderr } } : context;

/** @throws InputError if `--lang` names an unknown language. */
export const languageFor = (argv: readonly string[], env: Io['env']): Language =>
  languageChosen(argv) ?? languageOfTerminal(env);

/**
 * The value of `--lang`, at any position. It is read first, because errors are printed in that language, too.
 */
function langValue(argv: readonly string[]): string | undefined {
  const position = argv.findLastIndex((word) => word === '--lang' || word.startsWith('--lang='));
  const option = argv[position];
  return option === '--lang' ? argv[position + 1] : option?.slice('--lang='.length);
}

function languageChosen(argv: readonly string[]): Language | null {
  const word = langValue(argv);
  if (word === undefined) return null;
  const chosen = languages.find((language) => language.toLowerCase() === word.toLowerCase());
  if (chosen === undefined)
    throw new InputError({ id: 'wrong.language', params: { word, known: languages } });
  return chosen;
}

/** ZABLAB_LANG, otherwise the terminal's language: LC_ALL, LC_MESSAGES, LANG, in the usual order. */
function languageOfTerminal(env: Io['env']): Language {
  const tags = [env['ZABLAB_LANG'], env['LC_ALL'], env['LC_MESSAGES'], env['LANG']];
  return languageOf(tags.find((tag) => tag !== undefined && tag !== '') ?? 'en');
}
