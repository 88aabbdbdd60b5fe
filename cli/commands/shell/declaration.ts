import { type Declaration, flag, valued } from '../arguments/declaration.ts';
import { liveOptions } from '../arguments/sharedOptions.ts';

export const shellCommand = {
  name: 'shell',
  group: 'learn',
  title: 'type the commands of zkCli, to simulated servers or to real ones',
  argument: { usage: '[command …]', max: Infinity, isCommandLine: true },
  options: {
    ...liveOptions,
    connect: valued('HOST:PORT[,…][/PATH]', 'localhost:2181', 'real servers; PATH becomes the root'),
    strict: flag(
      'exit with 1 if a property was violated, and with 3 if nothing happened or a step never came',
    ),
  },
  examples: {
    'zablab shell': 'three simulated servers; "help" lists the commands',
    'zablab shell --connect localhost:2181': 'a real server',
    'zablab shell --connect localhost:2181 ls -s /': 'one command',
    'zablab shell < script.txt': 'the same script always has the same output',
  },
  exitCodes: {
    0: 'every command succeeded, or they were typed at the prompt',
    1: 'a command of the script failed, and the others were run; with --strict, a property was violated',
    2: 'invalid options, or could not connect to any server',
    3: 'with --strict: nothing happened, or a step or trigger never came',
  },
} as const satisfies Declaration;
