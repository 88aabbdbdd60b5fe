import { type Declaration, flag, valued } from '../../arguments/declaration.ts';
import { liveOptions } from '../../arguments/sharedOptions.ts';

export const shellCommand = {
  name: 'shell',
  group: 'learn',
  title: 'run zkCli commands against simulated servers or real ones',
  argument: { usage: '[command …]', max: Infinity, isCommandLine: true },
  options: {
    ...liveOptions,
    connect: valued(
      'HOST:PORT[,…][/PATH]',
      'localhost:2181',
      'connect to these real servers instead of simulated ones; PATH is a chroot',
      { excludes: [...Object.keys(liveOptions), 'strict'] },
    ),
    strict: flag('also exit with 3 if nothing happened or a step never took effect'),
  },
  examples: {
    'zablab shell': 'start three simulated servers; "help" lists the commands',
    'zablab shell --connect localhost:2181': 'connect to a real server',
    'zablab shell --connect localhost:2181 ls -s /': 'run one command, and exit',
    'zablab shell < script.txt': 'run a script; its output is the same each time',
  },
  exitCodes: {
    0: 'every command of the script succeeded; an interactive shell also exits with 0',
    1: 'a command of the script failed (the other commands still ran), or a property was violated',
    2: 'invalid options, or could not connect to any server',
    3: 'something could not be checked; with --strict, also if nothing happened or a step never took effect',
  },
} as const satisfies Declaration;
