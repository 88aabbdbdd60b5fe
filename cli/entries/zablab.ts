/** The command line program: from its arguments to an exit code. */
import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import type { Language } from '../../scenarios/text/language.ts';
import { suggest } from '../../scenarios/text/suggest.ts';
import { type Command, optionName, type Options, type Values } from '../arguments/declaration.ts';
import { isOption, misplacedOption, parse } from '../arguments/parse.ts';
import { commands } from '../commands/commandTable.ts';
import { type Context, contextOf, languageFor, ownVersion, unwrittenLine } from '../terminal/context.ts';
import {
  EXIT,
  InputError,
  inputErrorLine,
  InternalError,
  Interruption,
  withAdvice,
} from '../terminal/errors.ts';
import { commandFor, type FileKind, fileKinds } from '../../scenarios/story/syntax/fileKinds.ts';
import type { Ending } from '../output/report/unfinished.ts';
import { guarded } from '../terminal/guard.ts';
import type { Io } from '../terminal/io.ts';
import { tell } from '../terminal/language/message.ts';
import { oneLine, shellWords } from '../terminal/oneLine.ts';
import { withoutPassword, withoutPasswords } from '../terminal/passwords.ts';
import { valuesOf } from '../arguments/values.ts';
import { ScenarioError } from '../../scenarios/text/mistakes/scenarioError.ts';

/**
 * @param argv - The arguments after `zablab`.
 * @returns The exit code. It never throws: errors are printed to standard error.
 */
export async function main(argv: readonly string[], io: Io): Promise<number> {
  let language = languageFor([], io.env);
  try {
    language = languageFor(argv, io.env);
    const context = contextOf(io, language);
    return await answer(argv, context).finally(() => context.progress.clear());
  } catch (error) {
    return await printError(error, argv, language, guarded(io));
  }
}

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
  if (command === undefined && name !== undefined && name !== 'help') {
    if (first !== 'help' && !typed.some(asksForPage)) throw await unknownCommand(name, context);
    const { pageText } = await import('../arguments/helpPages.ts');
    const ofSetting = (await import('../arguments/settingPage.ts')).settingPage(name, context.language);
    if (ofSetting !== null) {
      stdout.write(pageText(ofSetting, context));
      return EXIT.ok;
    }
    const { verbMeant } = await import('../../scenarios/story/intervention/corrections.ts');
    const verb = verbMeant(first === 'help' ? rest : [name]);
    // A misspelt command is not taken for a verb.
    if (verb === undefined || (verb.verb !== name && suggest(name, commandNames) !== null))
      throw await unknownCommand(name, context);
    const { verbPage } = await import('../arguments/verbPage.ts');
    stdout.write(pageText(verbPage(verb, context.language), context));
    return EXIT.ok;
  }
  if (command === undefined || first === 'help' || typed.some(asksForPage)) {
    const { commandPage, mainPage, pageText } = await import('../arguments/helpPages.ts');
    const { language } = context;
    const page = command === undefined ? mainPage(commands, language) : commandPage(command, language);
    stdout.write(pageText(page, context));
    return EXIT.ok;
  }
  return await perform(command, argv, context);
}

async function perform(command: Command, argv: readonly string[], context: Context): Promise<number> {
  const leaveReports = async (ending: Ending): Promise<void> => {
    if (!('junit' in command.options) && ending.how !== 'stopped') return;
    (await import('../output/report/unfinished.ts')).reportUnfinished(command.name, argv, ending, context);
  };
  let how: 'refused' | 'thrown' = 'refused';
  try {
    const { words, options } = parse(argv.toSpliced(argv.indexOf(command.name), 1), command, commands);
    // An output must not replace an argument, however the command reads it.
    for (const word of words.filter(
      (one) => command.argument?.takes !== undefined && existsSync(resolve(context.io.directory, one)),
    ))
      context.io.usedFiles?.push({ path: resolve(context.io.directory, word), shown: word, option: null });
    if ((context.io.usedFiles ?? []).length > 0)
      context.progress.show(
        context.text({ id: 'progress.files', params: { names: oneLine(words.join(' ')) } }),
      );
    // Refuses a wrong option, whether or not the action reads it.
    valuesOf(command.options, options);
    await protectFiles(command, options, context.io);
    how = 'thrown';
    const action = await command.load();
    let code: number;
    try {
      code = await action(words, options, context);
    } finally {
      for (const undo of context.io.atEnd?.toReversed() ?? []) await undo();
    }
    if (code === EXIT.interrupted) await leaveReports({ how: 'interrupted' });
    const unwritten = unwrittenLine(context);
    if (unwritten === null) return code;
    context.io.stderr.write(`${oneLine(unwritten)}\n`);
    return code === EXIT.internalError ? code : EXIT.wrongInput;
  } catch (error) {
    if ((error instanceof InternalError ? error.cause : error) instanceof Interruption) {
      await leaveReports({ how: 'stopped' });
      return EXIT.interrupted;
    }
    await leaveReports({ how, error });
    throw error;
  }
}

/** @throws InputError if an option names an output file that is an argument, or holds something else. */
async function protectFiles(command: Command, typed: Values<Options>, io: Io): Promise<void> {
  for (const [key, { writes }] of Object.entries(command.options)) {
    const path = typed[key];
    if (writes === undefined || typeof path !== 'string') continue;
    const { directory, usedFiles = [] } = io;
    const { useFile } = await import('../files/files.ts');
    // The command notes its outputs when it opens them.
    useFile(path, optionName(key), { directory, usedFiles: [...usedFiles] });
    const { requireNoOtherContent } = await import('../files/outputKinds.ts');
    requireNoOtherContent(path, optionName(key), writes, directory);
  }
}

const commandNames = [...commands.map(({ name }) => name), 'help'];

const asksForPage = (word: string): boolean => word === '--help' || word === '-h';

async function unknownCommand(word: string, { io }: Context): Promise<Error> {
  if (word === 'roll' || word === 'waitFor')
    return new ScenarioError([], {
      id: 'intervention.unknownVerb',
      params: { word, suggestion: null, known: [] },
    });
  const { openInput } = await import('../stories/storySource.ts');
  try {
    const { kind } = openInput(word, ['story', ...(Object.keys(fileKinds) as FileKind[])], io);
    const suggestion = kind === 'builtIn' ? null : commandFor(kind, word);
    return new InputError({ id: 'wrong.command', params: { word, suggestion } });
  } catch (error) {
    if (!(error instanceof InputError)) throw error;
  }
  return new InputError({ id: 'wrong.command', params: { word, suggestion: suggest(word, commandNames) } });
}

/** @returns The line for an input error, which ends in a command to try if the error is in the command line. */
async function refusalLine(error: unknown, argv: readonly string[], language: Language, io: Io) {
  const line = inputErrorLine(error, language);
  if (line === null) return null;
  const advice = (await import('./advice.ts')).adviceFor(argv, error, io);
  if (advice === null) return line;
  const refusal = inputErrorLine(advice.error, language) ?? line;
  return withAdvice(refusal, shellWords(['zablab', ...advice.line]), language);
}

async function printError(
  error: unknown,
  argv: readonly string[],
  language: Language,
  io: Io,
): Promise<number> {
  const line = await refusalLine(error, argv, language, io);
  if (line !== null) {
    io.stderr.write(`${oneLine(withoutPasswords(line, argv))}\n`);
    return EXIT.wrongInput;
  }
  const cause = error instanceof InternalError ? error.cause : error;
  const what = withoutPasswords(
    cause instanceof Error ? `${cause.name}: ${cause.message}` : String(cause),
    argv,
  );
  const command = shellWords([
    'zablab',
    ...(error instanceof InternalError ? error.argv : argv).map(withoutPassword),
  ]);
  io.stderr.write(`zablab: ${oneLine(tell({ id: 'fault.ours', params: { what } }, language))}\n`);
  io.stderr.write(
    `zablab: ${oneLine(tell({ id: 'fault.reproduce', params: { command, version: ownVersion() } }, language))}\n`,
  );
  const isDebugging = (io.env['ZABLAB_DEBUG'] ?? '') !== '';
  if (isDebugging && cause instanceof Error)
    io.stderr.write(`${withoutPasswords(cause.stack ?? '', argv)}\n`);
  return EXIT.internalError;
}
