/** Commands about the session and the shell itself. Source: `ZooKeeperMain.processZKCmd`, `VersionCommand`. */
import { DEFAULT_RELEASE } from '../../../model/index.ts';
import { ownVersion } from '../../context.ts';
import type { Command } from '../command.ts';
import { CommandError } from '../../../scenarios/intervention/zkCli/parse.ts';

/** `history` prints this many lines before its own. */
const SHOWN = 10;

export const sessionCommands: readonly Command[] = [
  {
    name: 'connect',
    usage: 'host:port',
    run: async ({ arguments: [server] }, { clients }) => await clients.connect(server ?? null),
  },
  {
    name: 'client',
    usage: 'number [host:port]',
    needs: 1,
    run: async ({ arguments: [client = '', server] }, { clients }) =>
      await clients.use(client, server ?? null),
  },
  {
    name: 'close',
    usage: '',
    run: async (_typed, { zooKeeper }) => await zooKeeper.session.close(),
  },
  {
    name: 'version',
    usage: '',
    run: (_typed, { print }) =>
      print(`ZooKeeper CLI version: ${DEFAULT_RELEASE}, as zablab ${ownVersion()} implements it`),
  },
  {
    name: 'history',
    usage: '',
    run: (_typed, { history: { lines }, print }) => {
      const first = Math.max(0, lines.length - 1 - SHOWN);
      for (const [index, line] of lines.slice(first).entries()) print(`${first + index} - ${line}`);
    },
  },
  {
    name: 'redo',
    usage: 'cmdno',
    needs: 1,
    run: async ({ arguments: [text = ''] }, { history, execute }) => {
      const line = /^\d+$/.test(text) ? history.lines.slice(0, -1)[Number(text)] : undefined;
      if (line === undefined) throw new CommandError('Command index out of range');
      if (/^\s*redo\b/.test(line)) throw new CommandError('No redoing redos');
      history.amend(line);
      await execute(line);
    },
  },
  { name: 'help', usage: '[command]', run: ({ arguments: [name] }, shell) => shell.help(name ?? null) },
  { name: 'quit', usage: '', run: (_typed, shell) => shell.quit() },
  { name: 'exit', usage: '', run: (_typed, shell) => shell.quit() },
];
