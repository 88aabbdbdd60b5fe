/** `zablab serve`: a simulated ensemble that real clients connect to. */
import type { Server as HttpServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import type { Readable } from 'node:stream';
import { type Language, say } from '../../../scenarios/index.ts';
import { unfiredLine } from '../../live/serve/answerVerb.ts';
import type { OptionsOf } from '../arguments/declaration.ts';
import type { Context } from '../../terminal/context.ts';
import { EXIT, InputError, systemCode } from '../../terminal/errors.ts';
import { numberOf } from '../../files/changes.ts';
import { liveStory, recorderOf } from '../../live/liveStory.ts';
import { tell } from '../../terminal/language/message.ts';
import { answerFor, attend, verbInput } from '../../live/serve/attend.ts';
import { EnsembleServer, type ServerNews } from '../../live/serve/ensembleServer.ts';
import type { serveCommand } from './declaration.ts';
import { serveMessage } from './texts.ts';

export type ServeCommandOptions = OptionsOf<typeof serveCommand>;

const DEFAULT_PORT = 2181;
const PORT_MAX = 65_535;
/** The port is not what is wrong. */
const HOST_ERRORS: readonly string[] = ['ENOTFOUND', 'EADDRNOTAVAIL', 'EAI_AGAIN'];
const LOOPBACK = /^(?:127\.|::1$|localhost$)/;

/** @returns The exit code: 0 also after Ctrl-C, the normal way to end it. */
export async function serve(
  [file]: readonly string[],
  options: ServeCommandOptions,
  context: Context,
  input: Readable | null = verbInput(),
): Promise<number> {
  const { language, io } = context;
  const { stderr } = io;
  const port = numberOf('--port', options.port, 0, PORT_MAX) ?? DEFAULT_PORT;
  const controlAt = numberOf('--control', options.control, 0, PORT_MAX);
  const host = hostOf('--host', options.host);
  const controlHost = hostOf('--control-host', options.controlHost);
  if (options.controlHost !== undefined && controlAt === null)
    throw new InputError(serveMessage('serve.controlHost'));
  if (file !== undefined && options.story !== undefined)
    throw new InputError({ id: 'wrong.together', params: { one: file, other: '--story' } });
  const story = await liveStory(file ?? options.story, options, context);
  const recorder = options.record === undefined ? null : recorderOf(options.record, context);
  const recording = recorder === null ? {} : { recorder };
  // Standard output has the answers and nothing else, so that a test can read it line by line.
  const onNews = (news: ServerNews): void =>
    stderr.write(`${options.json === true ? JSON.stringify(news) : newsText(news, language)}\n`);
  const server = await listening(
    '--port',
    port,
    EnsembleServer.start(story, { port, host, onNews, ...recording }).catch(hostError('--host', host)),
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
  return EXIT.ok;
}

function newsText(news: ServerNews, language: Language): string {
  switch (news.kind) {
    case 'leader':
      return tell({ id: 'serve.leader', params: news }, language);
    case 'expired':
      return tell(serveMessage('serve.expired', news), language);
    case 'disturbed':
      return say({ id: 'line.clientDisturbed', params: news }, language);
    case 'unfired':
      return unfiredLine(news.trigger, language);
    case 'badPacket':
      return tell(serveMessage('serve.badPacket', news), language);
  }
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

async function listening<Started>(option: string, port: number, start: Promise<Started>): Promise<Started> {
  try {
    return await start;
  } catch (error) {
    const code = error instanceof RangeError ? 'ERR_SOCKET_BAD_PORT' : systemCode(error);
    if (code === null) throw error;
    throw new InputError(serveMessage('serve.port', { option, port, code }));
  }
}
