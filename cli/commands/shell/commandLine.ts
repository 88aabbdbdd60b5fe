/** One line after the other: zkCli's commands, and beside them the verbs of the laboratory. */
import { ScenarioError } from '../../../scenarios/text/mistakes/scenarioError.ts';
import { suggest } from '../../../scenarios/text/suggest.ts';
import {
  formsIn,
  namesOf,
  requireVerb,
  usagesOf,
  verbTable,
} from '../../../scenarios/story/intervention/frontEnds.ts';
import { correctionAtPrompt } from '../../../scenarios/story/intervention/corrections.ts';
import { CommandError, readTyped, wordsOf } from '../../../scenarios/story/intervention/zkCli/parse.ts';
import { commandNamed, oldNames } from '../../../scenarios/story/intervention/zkCli/syntax.ts';
import { resultOfVerb } from '../../../apps/serve/doVerb.ts';
import type { Host } from '../../../clients/host/host.ts';
import { ownVersion } from '../../terminal/context.ts';
import { InputError } from '../../terminal/errors.ts';
import { openFile, readWith } from '../../files/inputFile.ts';
import { wrap } from '../../terminal/width.ts';
import { verbErrorText } from '../../live/serve/answerVerb.ts';
import type { ZooKeeper } from '../../../clients/session/zooKeeper.ts';
import { Clients, type ClientsOptions, type Place } from './clients.ts';
import type { Commands, History, Shell } from '../../../apps/serve/zkCli/command.ts';
import { accessCommands, membershipCommands } from '../../../apps/serve/zkCli/access.ts';
import { quotaCommands } from '../../../apps/serve/zkCli/quotas.ts';
import { sessionCommands, watchCommands } from '../../../apps/serve/zkCli/session.ts';
import { znodeCommands } from '../../../apps/serve/zkCli/znodes.ts';
import { errorLine } from '../../../apps/serve/zkCli/errorLine.ts';
import { eventText } from '../../../apps/serve/zkCli/format.ts';
import { asText } from '../../../scenarios/story/syntax/decode.ts';

const commands: Commands = {
  ...znodeCommands,
  ...accessCommands,
  ...watchCommands,
  ...quotaCommands,
  ...membershipCommands,
  ...sessionCommands,
};

const forms = formsIn('shell');
const ofZkCli = forms.filter(({ syntax }) => syntax === 'zkCli');
const verbs = namesOf(forms.filter(({ syntax }) => syntax !== 'zkCli'));

export type CommandLineOptions = Omit<ClientsOptions, 'onEvent'> & {
  /** Prints what happens while no command runs, too. */
  readonly print: (text: string) => void;
};

export class CommandLine implements Shell {
  printsWatches = true;
  isEnded = false;
  /** Whether a command has failed. */
  hasFailed = false;
  readonly version = ownVersion();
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
    return [...namesOf(ofZkCli), ...(simulation === null ? [] : verbs)];
  }

  readonly print = (line: string): void => this.options.print(`${line}\n`);

  readonly complain = (line: string): void => this.options.context.io.stderr.write(`${line}\n`);

  readonly readText = (path: string): string => {
    const { context } = this.options;
    try {
      return readWith(openFile(path, ['configuration'], context.io), asText);
    } catch (error) {
      throw error instanceof InputError ? new CommandError(context.text(error.problem)) : error;
    }
  };

  /** Whether a line is for the laboratory. Such a line needs no answer of a server. */
  isVerb(line: string): boolean {
    return this.options.place.simulation !== null && verbs.includes(wordsOf(line)[0] ?? '');
  }

  /** Runs a line as it was typed. Errors are printed. */
  async type(line: string, words = wordsOf(line)): Promise<void> {
    if (line.trim() === '' || line.trimStart().startsWith('#')) return;
    this.lines.push(line);
    try {
      await this.execute(line, words);
    } catch (error) {
      const text =
        error instanceof ScenarioError
          ? verbErrorText(error, this.options.context.language, line, this.options.place.simulation)
          : errorLine(error);
      if (text === null) throw error;
      this.hasFailed = true;
      this.complain(text);
    }
  }

  /** @throws CommandError, ScenarioError, KeeperError or PathError where the command fails. */
  readonly execute = async (line: string, words = wordsOf(line)): Promise<void> => {
    const [first = ''] = words;
    const today = oldNames.get(first);
    if (today !== undefined)
      this.complain(`'${first}' is an old name. Please use '${today.join(' ')}' instead.`);
    const command = commandNamed(first);
    if (command !== null) return await commands[command](readTyped(command, words), this);
    const result = resultOfVerb(line, this.hostFor(first, line));
    if (result === 'reset') this.clients.reopen();
    this.print(['status', 'sessions', 'triggers', 'verdict'].includes(first) ? result : `ok ${result}`);
  };

  help(word: string | null): void {
    const { context, place } = this.options;
    const explain = (text: string): void => wrap(text, context.io.stdout.columns).forEach(this.print);
    const name = word === null ? null : commandNamed(word);
    if (word !== null && name === null) this.hostFor(word);
    for (const line of word === null ? ofZkCli.map(({ usage }) => usage) : usagesOf(word, 'shell'))
      this.print(`\t${line}`);
    if (name !== null) return explain(context.text({ id: 'shell.explain', params: { name } }));
    if (place.simulation === null) return this.print(context.text({ id: 'shell.noVerbs', params: {} }));
    this.print(context.text({ id: 'shell.verbs', params: {} }));
    if (word === null) explain(context.text({ id: 'shell.allVerbs', params: { verbs } }));
  }

  quit(): void {
    this.isEnded = true;
  }

  /** @returns What a verb acts on. @throws CommandError or ScenarioError if the shell cannot do it. */
  private hostFor(name: string, line = name): Host {
    const { context, place } = this.options;
    if (!namesOf(verbTable).includes(name)) {
      const meant = place.simulation && correctionAtPrompt(line, place.simulation.servers);
      const nearest = suggest(name, this.names);
      const params = {
        name,
        suggestion: meant === null || meant.split(' ')[0] === nearest ? nearest : meant,
      };
      throw new CommandError(context.text({ id: 'shell.unknown', params }));
    }
    requireVerb(name, 'shell');
    if (place.simulation === null)
      throw new CommandError(context.text({ id: 'shell.realServers', params: { name } }));
    return place.simulation;
  }
}
