/** Errors in what was typed. Commander finds them; the message is ours, in the language of the command. */
import type { Command, CommanderError } from 'commander';
import { suggest } from '../../scenarios/index.ts';
import type { Context } from '../context.ts';
import { InputError } from '../errors.ts';
import { isStoryWord } from '../input/storySource.ts';

export const commandNames = [
  'run',
  'diagnose',
  'measure',
  'view',
  'serve',
  'shell',
  'check',
  'fuzz',
  'worker',
  'report',
  'explore',
  'replay',
  'explain',
  'shrink',
  'check-history',
  'conform',
  'list',
  'diff',
  'help',
] as const;

/** An example value for each option that needs one. */
const valueExamples: Readonly<Record<string, string>> = {
  '--seed': '2',
  '--set': 'tickTime=500',
  '--do': "'1.24s kill 3'",
  '--servers': '7',
  '--trace': 'run.ndjson',
  '--history': 'clients.ndjson',
  '--reads': 'stale',
  '--junit': 'report.xml',
  '--until': '90s',
  '--profile': 'split-brain',
  '--runs': '1000',
  '--for': '60s',
  '--only': '17',
  '--shard': '2/4',
  '--queue': 'redis://localhost:6379',
  '--results': 'results.ndjson',
  '--fuzz': '60s',
  '--sarif': 'report.sarif',
  '--summary': 'summary.md',
  '--workers': '2',
  '--bug': 'ZOOKEEPER-4643',
  '--release': '3.8.0',
  '--out': 'failures',
  '--port': '8080',
  '--host': '127.0.0.1',
  '--story': 'story.yaml',
  '--control': '8181',
  '--record': 'night.ndjson',
  '--max': 'leader-killed=5s',
  '--bound': 'crashes=1,writes=1',
  '--within': '10s',
  '--states': '5000000',
  '--save': 'search.bin',
  '--max-rounds': '3',
  '--picture': 'outages.svg',
  '--connect': 'localhost:2181',
  '--page': 'https://example.org/zablab/',
  '--lang': 'zh-CN',
};

/** Commander puts the word in question in quotes in its message. */
export function asInputError(
  error: CommanderError,
  program: Command,
  argv: readonly string[],
  context: Context,
): unknown {
  const word = /'([\s\S]*)'/.exec(error.message)?.[1] ?? '';
  switch (error.code) {
    case 'commander.unknownCommand':
      return unknownCommand(word, context);
    case 'commander.unknownOption':
      return unknownOption(word, program, argv);
    case 'commander.optionMissingArgument': {
      const [option = ''] = word.split(' ');
      const example = valueExamples[option] ?? '…';
      return new InputError({ id: 'wrong.optionWithoutValue', params: { option, example } });
    }
    default:
      return error;
  }
}

export function unknownCommand(word: string, context: Context): InputError {
  if (isStoryWord(word, context.io)) return new InputError({ id: 'wrong.commandIsStory', params: { word } });
  const params = { word, suggestion: suggest(word, commandNames), known: commandNames };
  return new InputError({ id: 'wrong.command', params });
}

function unknownOption(typed: string, program: Command, argv: readonly string[]): InputError {
  const [option = ''] = typed.split('=');
  const command = program.commands.find((candidate) => argv.includes(candidate.name()));
  const known = (command ?? program).options.flatMap(({ long }) =>
    long === undefined || long === null ? [] : [long],
  );
  if (command !== undefined && known.includes(option)) {
    const name = command.name();
    const isTooEarly = argv.indexOf(typed) < argv.indexOf(name);
    return new InputError(
      isTooEarly
        ? { id: 'wrong.optionTooEarly', params: { option, command: name } }
        : { id: 'wrong.optionWithValue', params: { option } },
    );
  }
  const help = command === undefined ? 'zablab --help' : `zablab ${command.name()} --help`;
  const suggestion = suggest(option, [...known, '--help', '--version']);
  return new InputError({ id: 'wrong.option', params: { option, suggestion, help } });
}
