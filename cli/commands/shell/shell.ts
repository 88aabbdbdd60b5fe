/** `zablab shell`: the commands of zkCli, to simulated servers or to real ones. */
import { type Readable, Transform } from 'node:stream';
import type { ResolvedScenario } from '../../../scenarios/story/resolve/resolved.ts';
import { Host } from '../../../clients/host/host.ts';
import { failedOrUnchecked } from '../../../clients/host/judge.ts';
import { withSpare } from '../../../apps/serve/members.ts';
import type { OptionsOf } from '../../arguments/declaration.ts';
import { resolveScenario } from '../../../scenarios/story/resolve/resolve.ts';
import { releaseText, withFixesText } from '../../output/releaseText.ts';
import type { Context } from '../../terminal/context.ts';
import { EXIT, exitCodeOf, InputError } from '../../terminal/errors.ts';
import { judgeOf, liveStory, printWarning, recorderOf } from '../../live/liveStory.ts';
import { unfiredLine } from '../../live/serve/answerVerb.ts';
import { refusalMessage } from '../../live/refusalText.ts';
import { failedMessages, judgeMessage, missedMessages } from '../../live/verdictTexts.ts';
import { realClock } from '../../live/serve/realClock.ts';
import { Network, readAddress } from '../../live/network.ts';
import type { Place, Target } from './clients.ts';
import { CommandLine } from './commandLine.ts';
import { prompt } from './terminal.ts';
import type { shellCommand } from './declaration.ts';
import { createInterface, type Interface } from 'node:readline';
import { streamDecoder } from '../../../scenarios/story/syntax/decode.ts';

export type ShellOptions = OptionsOf<typeof shellCommand>;

/** As zkCli asks for. */
const TIMEOUT_MS = 30_000;

/** @param words - One command; none: they are read from the input. @returns The exit code. */
export async function shell(
  words: readonly string[],
  options: ShellOptions,
  context: Context,
  input: Readable & { readonly isTTY?: boolean } = process.stdin,
): Promise<number> {
  const [first] = words;
  const isForPerson = first === undefined && input.isTTY === true && context.io.stdout.isTTY;
  const { place, target, resolved } = await placeOf(options, context, isForPerson);
  let print = (text: string): void => context.io.stdout.write(text);
  const commandLine = new CommandLine({
    place,
    target,
    timeoutMs: TIMEOUT_MS,
    context,
    print: (text) => print(text),
  });
  let code: number = EXIT.ok;
  try {
    if (!(await commandLine.session.begin())) {
      const params = {
        servers: `--connect ${options.connect ?? ''}`,
        reason: commandLine.session.lastFailure,
      };
      throw new InputError({ id: 'shell.noServer', params });
    }
    if (isForPerson) {
      context.io.stdout.write(`${welcome(resolved, options, context)}\n`);
      await prompt(commandLine, context, (how) => {
        print = how;
      });
    } else code = await runScript(first === undefined ? input : words, commandLine, context);
  } finally {
    await commandLine.clients.close();
    place.simulation?.end();
  }
  const all = place.simulation?.judge?.ofAll(place.simulation.ensemble);
  if (all === undefined) return code;
  const account = options.strict === true ? all : failedOrUnchecked(all);
  if (account.length === 0) return code;
  for (const message of [...failedMessages(account), ...missedMessages(account)])
    context.io.stderr.write(`${context.text(message)}\n`);
  return code === EXIT.ok ? exitCodeOf(account) : code;
}

async function placeOf(
  options: ShellOptions,
  context: Context,
  isForPerson: boolean,
): Promise<{ readonly place: Place; readonly target: Target; readonly resolved: ResolvedScenario | null }> {
  const { connect } = options;
  if (connect !== undefined) {
    const target = realTarget(connect);
    if (target === null) throw new InputError({ id: 'shell.address', params: { found: connect } });
    return {
      place: { surroundings: new Network(), simulation: null, targetOf: realTarget },
      target,
      resolved: null,
    };
  }
  const warnings: string[] = [];
  const { scenario: story, access } = await liveStory(options.story, options, context, (line) =>
    warnings.push(line),
  );
  const recorder = options.record === undefined ? null : recorderOf(options.record, context);
  for (const line of warnings) printWarning(line, context);
  const judge = await judgeOf(story);
  const simulation = new Host(withSpare(story), {
    clock: isForPerson ? realClock : null,
    recorder,
    judge,
    ...access,
  });
  simulation.onNews = (news) => {
    if ('remark' in news) context.io.stderr.write(`${context.text(judgeMessage(news))}\n`);
    if (news.kind === 'unfired') context.io.stderr.write(`${unfiredLine(news.trigger, context.language)}\n`);
    if (news.kind === 'notAMember') context.io.stderr.write(`${context.text(refusalMessage(news))}\n`);
  };
  const servers = simulation.start().servers.map(String);
  /** The one that is named comes first; the others follow when it is lost. */
  const targetOf = (text: string): Target | null => {
    const all = simulation.servers.map(String);
    const at = all.indexOf(text);
    return at === -1 ? null : { servers: [...all.slice(at), ...all.slice(0, at)], root: '/' };
  };
  return {
    place: { surroundings: simulation, simulation, targetOf },
    target: { servers, root: '/' },
    resolved: resolveScenario(story),
  };
}

/** `zk1:2181,zk2:2181/kafka`. */
function realTarget(text: string): Target | null {
  const [, hosts = '', root = '/'] = /^([^/]*)(\/.*)?$/.exec(text) ?? [];
  const servers = hosts.split(',');
  return servers.every((server) => readAddress(server) !== null) ? { servers, root } : null;
}

function welcome(
  resolved: ResolvedScenario | null,
  { connect = '' }: ShellOptions,
  context: Context,
): string {
  if (resolved === null) return context.text({ id: 'shell.welcomeReal', params: { server: connect } });
  const { ensemble } = resolved.run;
  const params = {
    servers: ensemble.servers.length,
    release: withFixesText(releaseText(ensemble.release, resolved.standIns, context), ensemble, context),
  };
  return context.text({ id: 'shell.welcomeSimulated', params });
}

function linesOf(script: Readable): Interface {
  const decode = streamDecoder();
  const text = new Transform({ transform: (chunk: Buffer, _encoding, done) => done(null, decode(chunk)) });
  script.on('error', (error) => text.destroy(error)).pipe(text);
  // A pipe that is still read would keep the process alive after `quit`.
  return createInterface({ input: text }).on('close', () => script.unpipe(text));
}

/**
 * @param script - Lines, or the arguments of one command: a single argument is a whole line, several are its words.
 * @returns 1 if a command has failed; the others are run all the same.
 */
async function runScript(
  script: Readable | readonly string[],
  commandLine: CommandLine,
  { io }: Context,
): Promise<number> {
  let isInterrupted = false;
  const lines = Array.isArray(script) ? null : linesOf(script as Readable);
  const words = lines === null ? (script as readonly string[]) : [];
  const stopListening = io.onInterrupt(() => {
    isInterrupted = true;
    lines?.close();
    commandLine.session.interrupt();
  });
  try {
    for await (const line of lines ?? [words.join(' ')]) {
      await commandLine.type(line, words.length > 1 ? words : undefined);
      if (commandLine.isEnded || isInterrupted) break;
    }
  } finally {
    stopListening();
    lines?.close();
  }
  if (isInterrupted) return EXIT.interrupted;
  return commandLine.hasFailed ? EXIT.broken : EXIT.ok;
}
