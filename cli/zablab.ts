/** The command line program: from its arguments to an exit code. */
import { type Language, languageOf, languages, suggest } from '../scenarios/index.ts';
import { isOption, misplacedOption, parse } from './arguments/parse.ts';
import { commands } from './commandTable.ts';
import { type Context, contextOf, ownVersion } from './context.ts';
import { EXIT, InputError, inputErrorLine, InternalError } from './errors.ts';
import { commandFor, type FileKind, fileKinds } from './input/fileKinds.ts';
import type { Io } from './io.ts';
import { tell } from './language/message.ts';
import { oneLine, shellWords } from './output/oneLine.ts';

/**
 * @param argv - The arguments after `zablab`.
 * @returns The exit code. It never throws: errors are printed to standard error.
 */
export async function main(argv: readonly string[], io: Io): Promise<number> {
  let language = languageOfTerminal(io.env);
  try {
    language = languageFor(argv, io.env);
    return await answer(argv, contextOf(io, language));
  } catch (error) {
    return printError(error, argv, language, io);
  }
}

/** @throws InputError if `--lang` names an unknown language. */
export const languageFor = (argv: readonly string[], env: Io['env']): Language =>
  languageChosen(argv) ?? languageOfTerminal(env);

async function answer(argv: readonly string[], context: Context): Promise<number> {
  const { stdout } = context.io;
  const typed = argv.slice(0, argv.includes('--') ? argv.indexOf('--') : argv.length);
  if (typed.includes('--version') || typed.includes('-V')) {
    stdout.write(`zablab ${ownVersion()}\n`);
    return EXIT.ok;
  }
  const isLanguage = (word: string, at: number): boolean =>
    /^--lang(?:=|$)/.test(word) || typed[at - 1] === '--lang';
  const [first, ...rest] = typed.filter((word, at) => !isLanguage(word, at) && !asksForPage(word));
  if (first !== undefined && isOption(first))
    throw misplacedOption(
      first,
      commands.find(({ name }) => rest.includes(name)),
      commands,
    );
  const name = first === 'help' ? rest.find((word) => !isOption(word)) : first;
  const command = commands.find((one) => one.name === name);
  if (command === undefined && name !== undefined && name !== 'help')
    throw await unknownCommand(name, context);
  if (command === undefined || first === 'help' || typed.some(asksForPage)) {
    const { commandPage, mainPage, pageText } = await import('./output/helpPages.ts');
    stdout.write(pageText(command === undefined ? mainPage(commands) : commandPage(command), context));
    return EXIT.ok;
  }
  const { words, options } = parse(argv.toSpliced(argv.indexOf(command.name), 1), command, commands);
  const action = await command.load();
  return await action(words, options, context);
}

const asksForPage = (word: string): boolean => word === '--help' || word === '-h';

async function unknownCommand(word: string, { io }: Context): Promise<InputError> {
  const { openInput } = await import('./input/storySource.ts');
  try {
    const { kind } = openInput(word, ['story', ...(Object.keys(fileKinds) as FileKind[])], io);
    if (kind === 'builtIn') return new InputError({ id: 'wrong.commandIsStory', params: { word } });
    return new InputError({
      id: 'wrong.command',
      params: { word, suggestion: commandFor(kind, word), known: [] },
    });
  } catch (error) {
    if (!(error instanceof InputError)) throw error;
  }
  const known = [...commands.map(({ name }) => name), 'help'];
  return new InputError({ id: 'wrong.command', params: { word, suggestion: suggest(word, known), known } });
}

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

function printError(error: unknown, argv: readonly string[], language: Language, io: Io): number {
  const line = inputErrorLine(error, language);
  if (line !== null) {
    io.stderr.write(`${oneLine(line)}\n`);
    return EXIT.wrongInput;
  }
  const cause = error instanceof InternalError ? error.cause : error;
  const what = cause instanceof Error ? `${cause.name}: ${cause.message}` : String(cause);
  const command = shellWords(['zablab', ...(error instanceof InternalError ? error.argv : argv)]);
  io.stderr.write(`zablab: ${oneLine(tell({ id: 'fault.ours', params: { what } }, language))}\n`);
  io.stderr.write(
    `zablab: ${oneLine(tell({ id: 'fault.reproduce', params: { command, version: ownVersion() } }, language))}\n`,
  );
  const isDebugging = (io.env['ZABLAB_DEBUG'] ?? '') !== '';
  if (isDebugging && cause instanceof Error) io.stderr.write(`${cause.stack ?? ''}\n`);
  return EXIT.internalError;
}
