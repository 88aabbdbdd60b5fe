/** The help page of `zablab shell`: English. */
import type { Page } from './page.ts';

export const shellPage: Page = {
  title: 'type the commands of zkCli, to simulated servers or to real ones',
  sections: [
    {
      heading: 'Usage',
      rows: [
        ['zablab shell [options]', 'prompt for commands; reads a script from standard input'],
        ['zablab shell [options] <command …>', 'run one command'],
      ],
    },
    {
      heading: 'Examples',
      rows: [
        ['zablab shell', 'three simulated servers; "help" lists the commands'],
        ['zablab shell --connect localhost:2181', 'a real server'],
        ['zablab shell --connect localhost:2181 ls -s /', 'one command'],
        ['zablab shell < script.txt', 'the same script always has the same output'],
      ],
    },
    {
      heading: 'Options',
      rows: [
        ['--connect HOST:PORT[,…][/PATH]', 'real servers; PATH becomes the root'],
        ['--servers N', 'number of simulated servers (default: 3)'],
        ['--story FILE', 'run this story meanwhile'],
        ['--release R', 'release of the simulated servers (default: 3.9.5)'],
        ['--seed S', 'seed of all random decisions (default: 1)'],
        ['--record FILE', 'write a recording that `zablab run`, `view` and `explain` repeat'],
      ],
    },
    {
      heading: 'Exit codes',
      rows: [
        ['0', 'every command succeeded, or they were typed at the prompt'],
        ['1', 'a command of the script failed; the others were run'],
        ['2', 'invalid options, or could not connect to any server'],
      ],
    },
  ],
};
