/** Commands about watches. Source: `AddWatchCommand`, `RemoveWatchesCommand`. */
import type { Command } from '../command.ts';
import { CommandError } from '../../../scenarios/intervention/zkCli/parse.ts';

const ADD_USAGE =
  '[-m mode] path # optional mode is one of [PERSISTENT, PERSISTENT_RECURSIVE] - default is PERSISTENT_RECURSIVE';

/** What removewatches removes, by option; the first that is given counts. */
const kinds: Readonly<Record<string, number>> = { c: 1, d: 2, p: 4, r: 5, a: 3 };

export const watchCommands: readonly Command[] = [
  {
    name: 'addWatch',
    usage: ADD_USAGE,
    options: 'm:',
    needs: 1,
    run: async (typed, { zooKeeper }) => {
      const [path = ''] = typed.arguments;
      const mode = (typed.valueOf('m') ?? 'PERSISTENT_RECURSIVE').toUpperCase();
      if (mode !== 'PERSISTENT' && mode !== 'PERSISTENT_RECURSIVE')
        throw new CommandError(`addWatch ${ADD_USAGE}`);
      await zooKeeper.addWatch(path, mode === 'PERSISTENT' ? 'persistent' : 'recursive');
    },
  },
  {
    name: 'removewatches',
    usage: 'path [-c|-d|-a] [-l]',
    options: 'cdpral',
    needs: 1,
    run: async (typed, { zooKeeper }) => {
      const [path = ''] = typed.arguments;
      const option = Object.keys(kinds).find((letter) => typed.has(letter)) ?? 'a';
      await zooKeeper.removeWatches(path, kinds[option] ?? 3, typed.has('l'));
    },
  },
  {
    name: 'printwatches',
    usage: 'on|off',
    run: ({ arguments: [value] }, shell) => {
      if (value === undefined) shell.print(`printwatches is ${shell.printsWatches ? 'on' : 'off'}`);
      else shell.printsWatches = value === 'on';
    },
  },
];
