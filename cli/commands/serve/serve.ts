/** `zablab serve`: a simulated ensemble that real clients connect to. */
import type { Server as HttpServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import type { Readable } from 'node:stream';
import type { Scenario } from '../../../scenarios/story/authored/scenario.ts';
import { bugModeOf } from '../../../scenarios/story/resolve/bugMode.ts';
import { ScenarioError } from '../../../scenarios/text/mistakes/scenarioError.ts';
import { failedOrUnchecked } from '../../../clients/host/judge.ts';
import type { OptionsOf } from '../../arguments/declaration.ts';
import type { Context } from '../../terminal/context.ts';
import { EXIT, exitCodeOf, InputError, systemCode } from '../../terminal/errors.ts';
import { judgeOf, liveStory, printWarning, recorderOf } from '../../live/liveStory.ts';
import type { PortChoice } from '../../live/serve/clientPorts.ts';
import { withStopped } from '../../live/serve/stopped.ts';
import { abandonUnread, newsPrinter, printEnd } from './news.ts';
import { answerFor, attend, verbInput } from '../../live/serve/attend.ts';
import { EnsembleServer } from '../../live/serve/ensembleServer.ts';
import { serveCommand } from './declaration.ts';
import { serveMessage } from './texts.ts';
import { conflict, valuesOf } from '../../arguments/values.ts';

export type ServeCommandOptions = OptionsOf<typeof serveCommand>;

const DEFAULT_PORT = 2181;
/** The port is not what is wrong. */
const HOST_ERRORS: readonly string[] = ['ENOTFOUND', 'EADDRNOTAVAIL', 'EAI_AGAIN'];
const LOOPBACK = /^(?:127\.|::1$|localhost$)/;

/** @returns The exit code. Ctrl-C is the normal way to end it, and does not change that code. */
export async function serve(
  [file]: readonly string[],
  options: ServeCommandOptions,
  context: Context,
  input: Readable | null = verbInput(),
): Promise<number> {
  const { language, io } = context;
  const { stderr } = io;
  const { port: ports, stopped = [], control: controlAt = null } = valuesOf(serveCommand.options, options);
  const port = portsOf(ports);
  const host = hostOf('--host', options.host);
  const controlHost = hostOf('--control-host', options.controlHost);
  if (file !== undefined && options.story !== undefined) throw conflict(file, '--story');
  const warnings: string[] = [];
  const { scenario: asked, access } = await liveStory(file ?? options.story, options, context, (line) =>
    warnings.push(line),
  );
  const story = withStopped(asked, stopped, '--stopped');
  const recorder = options.record === undefined ? null : recorderOf(options.record, context);
  const recording = recorder === null ? {} : { recorder };
  // Standard output has the answers and nothing else, so that a test can read it line by line.
  const onNews = newsPrinter(options.json === true ? 'json' : 'text', context);
  const judge = await judgeOf(story);
  const server = await listening(
    '--port',
    port,
    EnsembleServer.start(story, { port, host, onNews, judge, ...access, ...recording }).catch(
      hostError('--host', host),
    ),
  );
  const answer = answerFor(server, language);
  let control: HttpServer | null = null;
  try {
    if (controlAt !== null) {
      const { openControlPort } = await import('../../live/serve/controlPort.ts');
      control = await listening(
        '--control',
        controlAt,
        openControlPort(controlAt, answer, controlHost).catch(hostError('--control-host', controlHost)),
      );
    }
    for (const line of [...warnings, ...(await fixesTexts(story, context))]) printWarning(line, context);
    const { connectString } = server;
    const controlPort = control === null ? {} : { control: (control.address() as AddressInfo).port };
    const greeting = { connectString, ...controlPort };
    if (controlAt === 0 && options.json !== true)
      stderr.write(
        `${context.text(serveMessage('serve.control', { host: controlHost, port: controlPort.control ?? 0 }))}\n`,
      );
    for (const open of new Set([host, controlHost].filter((one) => !LOOPBACK.test(one))))
      stderr.write(`${context.text(serveMessage('serve.open', { host: open }))}\n`);
    const quit = new Promise<void>((end) => control?.once('quit', end));
    await attend(answer, { io, input, isJson: options.json === true, quit, greeting });
  } finally {
    control?.close();
    control?.closeAllConnections();
    await server.close();
  }
  const account = options.strict === true ? server.account : failedOrUnchecked(server.account);
  if (account.length > 0) printEnd(account, options, context);
  abandonUnread(context);
  return account.length === 0 ? EXIT.ok : exitCodeOf(account);
}

/** A test that passes against the fixes may fail against ZooKeeper. Their text is loaded only then, because a test waits for the start. */
const fixesTexts = async (story: Scenario, context: Context): Promise<readonly string[]> =>
  bugModeOf(story) === 'fixed'
    ? [(await import('../../output/releaseText.ts')).testedText(story, context)]
    : [];

/** `2181`, or `2181,2191,2201`. */
function portsOf(ports: readonly number[] = []): PortChoice {
  if (ports.length < 2) return ports[0] ?? DEFAULT_PORT;
  const twice = ports.find((port, index) => port !== 0 && ports.indexOf(port) !== index);
  if (twice !== undefined) throw new InputError(serveMessage('serve.portTwice', { port: twice }));
  return ports;
}

const hostError =
  (option: string, host: string) =>
  (error: unknown): never => {
    throw HOST_ERRORS.includes(systemCode(error) ?? '')
      ? new InputError(serveMessage('serve.host', { option, host }))
      : error;
  };

function hostOf(option: string, host = '127.0.0.1'): string {
  // Node listens on every address for an empty one.
  if (host.trim() === '') throw new InputError(serveMessage('serve.host', { option, host: '""' }));
  return host;
}

async function listening<Started>(
  option: string,
  port: PortChoice,
  start: Promise<Started>,
): Promise<Started> {
  try {
    return await start;
  } catch (error) {
    if (error instanceof ScenarioError && error.problem.id === 'intervention.portCount')
      throw new ScenarioError([option], error.problem);
    const code = error instanceof RangeError ? 'ERR_SOCKET_BAD_PORT' : systemCode(error);
    if (code === null) throw error;
    throw new InputError(serveMessage('serve.port', { option, port: String(port), code }));
  }
}
