/** Commands about watches. Source: `AddWatchCommand`, `RemoveWatchesCommand`. */
import { watchModeOf } from '../../story/intervention/zkCli/arguments.ts';
import type { Commands } from './command.ts';
import { CommandError } from '../../story/intervention/zkCli/parse.ts';

/** What removewatches removes, by option; the first that is given counts. */
const kinds: Readonly<Record<string, number>> = { c: 1, d: 2, p: 4, r: 5, a: 3 };

export const watchCommands = {
  addWatch: async (typed, { zooKeeper }) => {
    const [path = ''] = typed.arguments;
    await zooKeeper.addWatch(path, watchModeOf(typed));
  },
  removewatches: async (typed, { zooKeeper }) => {
    const [path = ''] = typed.arguments;
    const option = Object.keys(kinds).find((letter) => typed.has(letter)) ?? 'a';
    await zooKeeper.removeWatches(path, kinds[option] ?? 3, typed.has('l'));
  },
  printwatches: ({ arguments: [value], usage }, shell) => {
    if (value === undefined) shell.print(`printwatches is ${shell.printsWatches ? 'on' : 'off'}`);
    else if (value === 'on' || value === 'off') shell.printsWatches = value === 'on';
    else throw new CommandError(usage);
  },
} satisfies Partial<Commands>;
