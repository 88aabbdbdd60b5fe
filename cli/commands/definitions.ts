/** The commands with their arguments and options, as commander reads them. */
import { Command, CommanderError } from 'commander';
import type { Context } from '../context.ts';
import { InputError } from '../errors.ts';
import type { FuzzCommand } from '../input/fuzzOptions.ts';
import type { CheckOptions } from './check.ts';
import type { CheckHistoryOptions } from './checkHistory.ts';
import type { ConformOptions } from './conform.ts';
import { DEFAULT_STORY } from './defaultStory.ts';
import type { DiagnoseOptions } from './diagnose.ts';
import type { DiffOptions } from './diff.ts';
import type { ExploreOptions } from './explore.ts';
import type { MeasureOptions } from './measure.ts';
import type { ProgramOptions } from './program.ts';
import type { ReplayOptions } from './replay.ts';
import type { ReportCommandOptions } from './report.ts';
import type { RunOptions } from './run.ts';
import type { ServeCommandOptions } from './serve.ts';
import type { ShellOptions } from './shell.ts';
import type { ShrinkOptions } from './shrink.ts';
import type { ViewOptions } from './view.ts';
import type { WorkerCommandOptions } from './worker.ts';

/** @returns The exit code. @throws InputError if the command line is wrong; then nothing has been done. */
export async function dispatch(argv: readonly string[], context: Context): Promise<number> {
  let exitCode = 0;
  const program = programOf(context, (code) => {
    exitCode = code;
  });
  try {
    await program.parseAsync(argv, { from: 'user' });
  } catch (error) {
    if (!(error instanceof CommanderError)) throw error;
    const { asInputError } = await import('./typingErrors.ts');
    throw asInputError(error, program, argv, context);
  }
  return exitCode;
}

function programOf(context: Context, exit: (code: number) => void): Command {
  const program = new Command('zablab')
    .exitOverride()
    .configureOutput({ writeOut: () => {}, writeErr: () => {} })
    .showSuggestionAfterError(false)
    .helpOption(false)
    .helpCommand(false)
    .option('--lang <language>');
  program
    .command('run')
    .argument('[story]')
    .allowExcessArguments()
    .option('--seed <seed>')
    .option('--servers <count>')
    .option('--until <time>')
    .option('--bugs <mode>')
    .option('--set <setting>', '', collect, [])
    .option('--do <intervention>', '', collect, [])
    .option('--json')
    .option('--trace <file>')
    .option('--history <file>')
    .option('--detail')
    .option('--fuzz <runs>')
    .option('--record <file>')
    .option('--story <file>')
    .option('--lang <language>')
    .action(async (_story: unknown, options: RunOptions & ProgramOptions, command: Command) => {
      const [story] = argumentsOf(command, 1);
      if (story === undefined) throw new InputError({ id: 'wrong.storyForgotten', params: {} });
      if (isProgram(story)) {
        requireProgramOptions(options);
        const { runProgram } = await import('./program.ts');
        return exit(await runProgram(story, options, context));
      }
      const other = (['fuzz', 'record', 'story'] as const).find((name) => options[name] !== undefined);
      if (other !== undefined)
        throw new InputError({ id: 'wrong.fuzzStory', params: { option: `--${other}`, word: story } });
      const { run } = await import('./run.ts');
      exit(await run(story, options, context));
    });
  addViewCommand(program, exit, context);
  addServeCommand(program, exit, context);
  addShellCommand(program, exit, context);
  addMeasureCommand(program, exit, context);
  addCheckCommand(program, exit, context);
  addSearchCommands(program, exit, context);
  addFailureCommands(program, exit, context);
  addCampaignCommands(program, exit, context);
  addComparisonCommands(program, exit, context);
  program
    .command('list')
    .allowExcessArguments()
    .option('--json')
    .option('--lang <language>')
    .action(async (options: { readonly json?: boolean }, command: Command) => {
      argumentsOf(command, 0);
      const { list } = await import('./list.ts');
      exit(list(options, context));
    });
  program
    .command('diff')
    .argument('[a]')
    .argument('[b]')
    .allowExcessArguments()
    .option('--do <intervention>', '', collect, [])
    .option('--lang <language>')
    .action(async (_a: unknown, _b: unknown, options: DiffOptions, command: Command) => {
      // With `--do`, one name is enough: the story is compared with itself plus the interventions.
      const [a, b = options.do.length === 0 ? undefined : a] = argumentsOf(command, 2);
      if (a === undefined || b === undefined)
        throw new InputError({ id: 'wrong.sidesForgotten', params: {} });
      const { diff } = await import('./diff.ts');
      exit(diff(a, b, options, context));
    });
  return program;
}

function addCheckCommand(program: Command, exit: (code: number) => void, context: Context): void {
  program
    .command('check')
    .argument('[folder]')
    .allowExcessArguments()
    .option('--json')
    .option('--junit <file>')
    .option('--sarif <file>')
    .option('--summary <file>')
    .option('--fuzz <budget>')
    .option('--seed <seed>')
    .option('--shard <part>')
    .option('--page <address>')
    .option('--lang <language>')
    .action(async (_folder: unknown, options: CheckOptions, command: Command) => {
      const [folder] = argumentsOf(command, 1);
      const { check } = await import('./check.ts');
      exit(await check(folder, options, context));
    });
}

/** What was recorded, held against what ZooKeeper promises and against the model. */
function addComparisonCommands(program: Command, exit: (code: number) => void, context: Context): void {
  program
    .command('check-history')
    .argument('[file]')
    .allowExcessArguments()
    .option('--reads <kind>')
    .option('--json')
    .option('--lang <language>')
    .action(async (_file: unknown, options: CheckHistoryOptions, command: Command) => {
      const [file] = argumentsOf(command, 1);
      if (file === undefined) throw new InputError({ id: 'wrong.historyForgotten', params: {} });
      const { checkHistoryFile } = await import('./checkHistory.ts');
      exit(checkHistoryFile(file, options, context));
    });
  program
    .command('conform')
    .argument('[file]')
    .allowExcessArguments()
    .option('--json')
    .option('--lang <language>')
    .action(async (_file: unknown, options: ConformOptions, command: Command) => {
      const [file] = argumentsOf(command, 1);
      if (file === undefined) throw new InputError({ id: 'wrong.recordingForgotten', params: {} });
      const { conform } = await import('./conform.ts');
      exit(conform(file, options, context));
    });
}

function addViewCommand(program: Command, exit: (code: number) => void, context: Context): void {
  program
    .command('view')
    .argument('[story]')
    .allowExcessArguments()
    .option('--seed <seed>')
    .option('--set <setting>', '', collect, [])
    .option('--do <intervention>', '', collect, [])
    .option('--port <port>')
    .option('--page <address>')
    .option('--open')
    .option('--export <file>')
    .option('--lang <language>')
    .action(async (_story: unknown, options: ViewOptions, command: Command) => {
      const [story = DEFAULT_STORY] = argumentsOf(command, 1);
      const { view } = await import('./view.ts');
      exit(await view(story, { ...program.opts<{ lang?: string }>(), ...options }, context));
    });
}

function addServeCommand(program: Command, exit: (code: number) => void, context: Context): void {
  program
    .command('serve')
    .allowExcessArguments()
    .option('--servers <count>')
    .option('--port <port>')
    .option('--host <address>')
    .option('--story <file>')
    .option('--release <release>')
    .option('--seed <seed>')
    .option('--control <port>')
    .option('--record <file>')
    .option('--json')
    .option('--lang <language>')
    .action(async (options: ServeCommandOptions, command: Command) => {
      argumentsOf(command, 0);
      const { serve } = await import('./serve.ts');
      exit(await serve(options, context));
    });
}

function addShellCommand(program: Command, exit: (code: number) => void, context: Context): void {
  program
    .command('shell')
    .argument('[command...]')
    // The options of the command itself: `zablab shell ls -s /`.
    .allowUnknownOption()
    .option('--connect <servers>')
    .option('--servers <count>')
    .option('--story <file>')
    .option('--release <release>')
    .option('--seed <seed>')
    .option('--record <file>')
    .option('--lang <language>')
    .action(async (_words: unknown, options: ShellOptions, command: Command) => {
      const { shell } = await import('./shell.ts');
      exit(await shell(command.args, options, context));
    });
}

function addMeasureCommand(program: Command, exit: (code: number) => void, context: Context): void {
  program
    .command('measure')
    .argument('[file]')
    .allowExcessArguments()
    .option('--set <setting>', '', collect, [])
    .option('--servers <count>')
    .option('--release <release>')
    .option('--runs <count>')
    .option('--seed <seed>')
    .option('--max <limit>', '', collect, [])
    .option('--max-rounds <count>')
    .option('--picture <file>')
    .option('--out <file>')
    .option('--json')
    .option('--lang <language>')
    .action(async (_file: unknown, options: MeasureOptions, command: Command) => {
      const [file] = argumentsOf(command, 1);
      const { measure } = await import('./measure.ts');
      exit(await measure(file ?? null, options, context));
    });
}

/** For campaigns on several machines. */
function addCampaignCommands(program: Command, exit: (code: number) => void, context: Context): void {
  program
    .command('worker')
    .allowExcessArguments()
    .option('--queue <address>')
    .option('--workers <count>')
    .option('--lang <language>')
    .action(async (options: WorkerCommandOptions, command: Command) => {
      argumentsOf(command, 0);
      const { worker } = await import('./worker.ts');
      exit(await worker(options, context));
    });
  program
    .command('report')
    .argument('[file...]')
    .option('--out <file>')
    .option('--lang <language>')
    .action(async (_files: unknown, options: ReportCommandOptions, command: Command) => {
      const { report } = await import('./report.ts');
      exit(report(command.args, options, context));
    });
}

function addSearchCommands(program: Command, exit: (code: number) => void, context: Context): void {
  program
    .command('fuzz')
    .allowExcessArguments()
    .option('--profile <name>')
    .option('--servers <count>')
    .option('--runs <count>')
    .option('--for <time>')
    .option('--only <run>')
    .option('--shard <part>')
    .option('--seed <seed>')
    .option('--workers <count>')
    .option('--bug <id>')
    .option('--release <release>')
    .option('--bugs <mode>')
    .option('--full')
    .option('--search <name>')
    .option('--queue <address>')
    .option('--results <file>')
    .option('--out <folder>')
    .option('--page <address>')
    .option('--json')
    .option('--lang <language>')
    .action(async (options: FuzzCommand, command: Command) => {
      argumentsOf(command, 0);
      if (options.profile === 'clients') {
        const { fuzzClients } = await import('./fuzzClients.ts');
        return exit(await fuzzClients(options, context));
      }
      const { fuzz } = await import('./fuzz.ts');
      exit(await fuzz(options, context));
    });
  program
    .command('explore')
    .argument('[story]')
    .allowExcessArguments()
    .option('--bound <list>')
    .option('--until <time>')
    .option('--set <setting>', '', collect, [])
    .option('--within <time>')
    .option('--states <count>')
    .option('--save <file>')
    .option('--out <folder>')
    .option('--json')
    .option('--lang <language>')
    .action(async (_story: unknown, options: ExploreOptions, command: Command) => {
      const [story] = argumentsOf(command, 1);
      if (story === undefined) throw new InputError({ id: 'wrong.storyForgotten', params: {} });
      const { explore } = await import('./explore.ts');
      exit(await explore(story, options, context));
    });
}

function addFailureCommands(program: Command, exit: (code: number) => void, context: Context): void {
  program
    .command('replay')
    .argument('[file]')
    .allowExcessArguments()
    .option('--json')
    .option('--lang <language>')
    .action(async (_file: unknown, options: ReplayOptions, command: Command) => {
      const { replay } = await import('./replay.ts');
      exit(replay(fileOf(command), options, context));
    });
  program
    .command('explain')
    .argument('[file]')
    .allowExcessArguments()
    .option('--lang <language>')
    .action(async (_file: unknown, _options: unknown, command: Command) => {
      const { explain } = await import('./explain.ts');
      exit(explain(fileOf(command), context));
    });
  program
    .command('diagnose')
    .argument('[file]')
    .allowExcessArguments()
    .option('--json')
    .option('--out <file>')
    .option('--lang <language>')
    .action(async (_file: unknown, options: DiagnoseOptions, command: Command) => {
      const { diagnose } = await import('./diagnose.ts');
      exit(diagnose(fileOf(command), options, context));
    });
  program
    .command('shrink')
    .argument('[file]')
    .allowExcessArguments()
    .option('--out <file>')
    .option('--lang <language>')
    .action(async (_file: unknown, options: ShrinkOptions, command: Command) => {
      const { shrink } = await import('./shrink.ts');
      exit(await shrink(fileOf(command), options, context));
    });
}

const isProgram = (word: string): boolean => /\.[cm]?[jt]s$/i.test(word);

/** @throws InputError about an option that only stories have. */
function requireProgramOptions({ set, do: interventions, ...options }: RunOptions & ProgramOptions): void {
  const mine = ['seed', 'servers', 'story', 'fuzz', 'record', 'history', 'lang'];
  const other = Object.keys(options).find((name) => !mine.includes(name));
  const wrong = set.length > 0 ? 'set' : interventions.length > 0 ? 'do' : other;
  if (wrong !== undefined)
    throw new InputError({ id: 'wrong.programOption', params: { option: `--${wrong}` } });
}

/** The file argument of a command that works on a failure. */
function fileOf(command: Command): string {
  const [file] = argumentsOf(command, 1);
  if (file === undefined)
    throw new InputError({ id: 'wrong.fileForgotten', params: { command: command.name() } });
  return file;
}

/** @throws InputError if there are more than `expected`. */
function argumentsOf(command: Command, expected: number): readonly string[] {
  const argument = command.args[expected];
  if (argument !== undefined) {
    const params = { command: command.name(), argument, expected };
    throw new InputError({ id: 'wrong.tooManyArguments', params });
  }
  return command.args;
}

/** For commander: collects the values of a repeatable option. */
const collect = (value: string, before: readonly string[]): readonly string[] => [...before, value];
