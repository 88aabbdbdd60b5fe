/** Commands about the session, its watches and the shell. Source: `ZooKeeperMain.processZKCmd`, `AddWatchCommand`, `RemoveWatchesCommand`. */
import { DEFAULT_RELEASE } from '../../../model/index.ts';
import type { Commands } from './command.ts';
import { CommandError } from '../../../scenarios/story/intervention/zkCli/parse.ts';
import { watchModeOf } from '../../../scenarios/story/intervention/zkCli/arguments.ts';

/** `history` prints this many lines before its own. */
const SHOWN = 10;

export const sessionCommands = {
  connect: async ({ arguments: [server] }, { clients }) => await clients.connect(server ?? null),
  client: async ({ arguments: [client = '', server] }, { clients }) =>
    await clients.use(client, server ?? null),
  close: async (_typed, { zooKeeper }) => await zooKeeper.session.close(),
  version: (_typed, { print, version }) =>
    print(`ZooKeeper CLI version: ${DEFAULT_RELEASE}, as zablab ${version} implements it`),
  history: (_typed, { history: { lines }, print }) => {
    const first = Math.max(0, lines.length - 1 - SHOWN);
    for (const [index, line] of lines.slice(first).entries()) print(`${first + index} - ${line}`);
  },
  redo: async ({ arguments: [text = ''] }, { history, execute }) => {
    const line = /^\d+$/.test(text) ? history.lines.slice(0, -1)[Number(text)] : undefined;
    if (line === undefined) throw new CommandError('Command index out of range');
    if (/^\s*redo\b/.test(line)) throw new CommandError('No redoing redos');
    history.amend(line);
    await execute(line);
  },
  help: ({ arguments: [name] }, shell) => shell.help(name ?? null),
  quit: (_typed, shell) => shell.quit(),
  exit: (_typed, shell) => shell.quit(),
} satisfies Partial<Commands>;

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
