/** One line after the other: zkCli's commands, and beside them the verbs of the laboratory. */
import { interventionVerbs, suggest } from '../../scenarios/index.ts';
import { wrap } from '../output/width.ts';
import { answerVerb } from '../serve/answerVerb.ts';
import type { ZooKeeper } from './client/zooKeeper.ts';
import { Clients, type ClientsOptions, type Place } from './clients.ts';
import type { Command, History, Shell } from './command.ts';
import { accessCommands } from './commands/access.ts';
import { membershipCommands } from './commands/membership.ts';
import { quotaCommands } from './commands/quotas.ts';
import { sessionCommands } from './commands/session.ts';
import { watchCommands } from './commands/watches.ts';
import { znodeCommands } from './commands/znodes.ts';
import { CommandError } from '../../scenarios/intervention/zkCli/parse.ts';
import { errorLine } from './errorLine.ts';
import { eventText } from './format.ts';
import { readTyped, wordsOf } from '../../scenarios/intervention/zkCli/parse.ts';

const commands: readonly Command[] = [
  ...znodeCommands,
  ...accessCommands,
  ...watchCommands,
  ...quotaCommands,
  ...membershipCommands,
  ...sessionCommands,
].toSorted((a, b) => (a.name < b.name ? -1 : 1));

/** Until 3.7.0. */
const oldNames: Readonly<Record<string, readonly string[]>> = { rmr: ['deleteall'], ls2: ['ls', '-s'] };

/** Where two things have one name, it is zkCli's. */
const verbs: readonly string[] = [
  ...new Set(['expire', 'reset', 'slow', 'status', 'tick', ...interventionVerbs.map(({ verb }) => verb)]),
].filter((verb) => !commands.some(({ name }) => name === verb));

export type CommandLineOptions = Omit<ClientsOptions, 'onEvent'> & {
  /** Prints what happens while no command runs, too. */
  readonly print: (text: string) => void;
};

export class CommandLine implements Shell {
  printsWatches = true;
  isEnded = false;
  /** Whether a command has failed. */
  hasFailed = false;
  readonly clients: Clients;
  private readonly options: CommandLineOptions;
  private readonly lines: string[] = [];

  constructor(options: CommandLineOptions) {
    this.options = options;
    this.clients = new Clients({
      ...options,
      onEvent: (event, client) => {
        const isCurrent = client === this.clients.name;
        // The sessions of the others would come and go with every server.
        if (this.printsWatches && (isCurrent || event.type !== 'None'))
          options.print(eventText(event, isCurrent ? null : client));
      },
    });
  }

  get zooKeeper(): ZooKeeper {
    const { zooKeeper } = this.clients.current;
    if (!zooKeeper.session.isAlive) throw new CommandError('Not connected');
    return zooKeeper;
  }

  get session(): ZooKeeper['session'] {
    return this.clients.current.zooKeeper.session;
  }

  get place(): Place {
    return this.options.place;
  }

  readonly history: History = {
    lines: this.lines,
    amend: (line) => {
      this.lines[this.lines.length - 1] = line;
    },
  };

  /** What Tab can complete at the beginning of a line. */
  get names(): readonly string[] {
    const { simulation } = this.options.place;
    return [...commands.map(({ name }) => name), ...(simulation === null ? [] : verbs)];
  }

  readonly print = (line: string): void => this.options.print(`${line}\n`);

  readonly complain = (line: string): void => this.options.context.io.stderr.write(`${line}\n`);

  /** Whether a line is for the laboratory. Such a line needs no answer of a server. */
  isVerb(line: string): boolean {
    return this.options.place.simulation !== null && verbs.includes(wordsOf(line)[0] ?? '');
  }

  /** Runs a line as it was typed. Errors are printed. */
  async type(line: string): Promise<void> {
    if (line.trim() === '' || line.trimStart().startsWith('#')) return;
    this.lines.push(line);
    try {
      await this.execute(line);
    } catch (error) {
      const text = errorLine(error);
      if (text === null) throw error;
      this.hasFailed = true;
      this.complain(text);
    }
  }

  /** @throws CommandError, KeeperError or PathError where the command fails. */
  readonly execute = async (line: string): Promise<void> => {
    const [first = '', ...rest] = wordsOf(line);
    const today = oldNames[first];
    if (today !== undefined)
      this.complain(`The command '${first}' has been deprecated. Please use '${today.join(' ')}' instead.`);
    const words = [...(today ?? [first]), ...rest];
    const [name = ''] = words;
    const command = commands.find((one) => one.name === name);
    if (command === undefined) return this.control(name, line);
    const usage = `${name} ${command.usage}`.trimEnd();
    const typed = readTyped(words, {
      letters: command.options ?? '',
      words: command.longOptions ?? [],
      usage,
    });
    if (typed.arguments.length < (command.needs ?? 0)) throw new CommandError(usage);
    await command.run(typed, this);
  };

  help(name: string | null): void {
    const { context, place } = this.options;
    const explained = name === null ? commands : commands.filter((one) => one.name === name);
    if (name !== null && explained.length === 0 && !this.isVerb(name)) throw this.unknown(name);
    for (const command of explained) {
      this.print(`\t${command.name} ${command.usage}`.trimEnd());
      if (name === null) continue;
      const text = context.text({ id: 'shell.explain', params: command });
      for (const line of wrap(text, context.io.stdout.columns)) this.print(line);
    }
    if (name === null || this.isVerb(name))
      this.print(
        context.text({ id: place.simulation === null ? 'shell.noVerbs' : 'shell.verbs', params: {} }),
      );
  }

  quit(): void {
    this.isEnded = true;
  }

  private unknown(name: string): CommandError {
    const params = { name, suggestion: suggest(name, this.names) };
    return new CommandError(this.options.context.text({ id: 'shell.unknown', params }));
  }

  /** Does what a verb of the laboratory says. */
  private control(name: string, line: string): void {
    const { context, place } = this.options;
    if (!verbs.includes(name)) throw this.unknown(name);
    if (place.simulation === null)
      throw new CommandError(context.text({ id: 'shell.realServers', params: { name } }));
    const { isOk, text } = answerVerb(line, place.simulation, context.language);
    if (!isOk) throw new CommandError(text);
    if (name === 'reset') this.clients.reopen();
    this.print(name === 'status' ? text.replace(/^ok /, '') : text);
  }
}
