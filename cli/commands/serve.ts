/** `zablab serve`: a simulated ensemble that real clients connect to. */
import type { Server as HttpServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { resolve } from 'node:path';
import type { Readable } from 'node:stream';
import { isRelease } from '../../model/index.ts';
import {
  applySettings,
  type Language,
  type Scenario,
  ScenarioError,
  unknownRelease,
} from '../../scenarios/index.ts';
import type { Context } from '../context.ts';
import { EXIT, InputError, systemCode } from '../errors.ts';
import { writeError } from '../input/writeError.ts';
import { tell } from '../language/message.ts';
import { answerFor, attend, verbInput } from '../serve/attend.ts';
import { verbErrorText } from '../serve/answerVerb.ts';
import { EnsembleServer, type ServerNews } from '../serve/ensembleServer.ts';
import { Recorder } from '../serve/recorder.ts';
import { fastSurroundings, servingStory } from '../serve/story.ts';

export interface ServeCommandOptions {
  readonly servers?: string;
  readonly port?: string;
  readonly host?: string;
  readonly story?: string;
  readonly release?: string;
  readonly seed?: string;
  readonly control?: string;
  readonly record?: string;
  readonly json?: boolean;
}

const DEFAULT_PORT = 2181;
const PORT_MAX = 65_535;
const SERVERS_MAX = 51;
const SEED_CHARACTERS_MAX = 64;
/** The port is not what is wrong. */
const HOST_ERRORS: readonly string[] = ['ENOTFOUND', 'EADDRNOTAVAIL', 'EAI_AGAIN'];
const LOOPBACK = /^(?:127\.|::1$|localhost$)/;

/** @returns The exit code: 0 also after Ctrl-C, the normal way to end it. */
export async function serve(
  options: ServeCommandOptions,
  context: Context,
  input: Readable | null = verbInput(),
): Promise<number> {
  const { language, io } = context;
  const { stderr } = io;
  const port = portOf('--port', options.port) ?? DEFAULT_PORT;
  const controlAt = portOf('--control', options.control);
  const host = hostOf(options.host);
  const story = await storyOf(options, context);
  const recorder = options.record === undefined ? null : recorderOf(options.record, context);
  const recording = recorder === null ? {} : { recorder };
  // Standard output has the answers and nothing else, so that a test can read it line by line.
  const onNews = (news: ServerNews): void =>
    stderr.write(`${options.json === true ? JSON.stringify(news) : newsText(news, language)}\n`);
  const server = await listening(
    '--port',
    port,
    EnsembleServer.start(story, { port, host, onNews, ...recording }).catch((error: unknown) => {
      const isHost = HOST_ERRORS.includes(systemCode(error) ?? '');
      throw isHost ? new InputError({ id: 'serve.host', params: { host } }) : error;
    }),
  );
  const answer = answerFor(server, async (error) => verbErrorText(error, language));
  let control: HttpServer | null = null;
  try {
    if (controlAt !== null) {
      const { openControlPort } = await import('../serve/controlPort.ts');
      control = await listening('--control', controlAt, openControlPort(controlAt, answer));
    }
    const { connectString } = server;
    const controlPort = control === null ? {} : { control: (control.address() as AddressInfo).port };
    const greeting = { connectString, ...controlPort };
    if (controlAt === 0 && options.json !== true)
      stderr.write(`${context.text({ id: 'serve.control', params: { port: controlPort.control ?? 0 } })}\n`);
    if (!LOOPBACK.test(host)) stderr.write(`${context.text({ id: 'serve.open', params: { host } })}\n`);
    const quit = new Promise<void>((end) => control?.once('quit', end));
    await attend(answer, { io, input, isJson: options.json === true, quit, greeting });
  } finally {
    control?.close();
    control?.closeAllConnections();
    await server.close();
  }
  return EXIT.ok;
}

export function newsText(news: ServerNews, language: Language): string {
  switch (news.kind) {
    case 'leader':
      return tell({ id: 'serve.leader', params: news }, language);
    case 'expired':
      return tell({ id: 'serve.expired', params: news }, language);
    case 'badPacket':
      return tell({ id: 'serve.badPacket', params: news }, language);
  }
}

/** @throws InputError if the file cannot be written. */
export function recorderOf(shown: string, context: Context): Recorder {
  const { io } = context;
  if (shown === '') throw new InputError({ id: 'wrong.emptyPath', params: { option: '--record' } });
  try {
    return new Recorder(resolve(io.directory, shown), (why) =>
      io.stderr.write(`${context.text({ id: 'serve.recordingStopped', params: { path: shown, why } })}\n`),
    );
  } catch (error) {
    throw writeError(error, { option: '--record', path: shown });
  }
}

/** @returns The ensemble that the options describe, as a story. */
export async function storyOf(
  { story, servers, release, seed }: Pick<ServeCommandOptions, 'story' | 'servers' | 'release' | 'seed'>,
  { io }: Context,
): Promise<Scenario> {
  if (seed !== undefined && (seed === '' || seed.length > SEED_CHARACTERS_MAX)) {
    const params = { found: seed.length, min: 1, max: SEED_CHARACTERS_MAX };
    throw new ScenarioError(['--seed'], { id: 'error.textLength', params });
  }
  if (release !== undefined && !isRelease(release))
    throw new ScenarioError(['--release'], unknownRelease(release));
  if (story !== undefined) {
    if (servers !== undefined) throw new InputError({ id: 'serve.serversOfStory', params: {} });
    // Loaded here, because an ensemble without a story must be ready at once.
    const { findStory } = await import('../input/storySource.ts');
    const settings =
      release === undefined ? [] : [{ option: '--release', key: 'release', value: release } as const];
    const scenario = applySettings(findStory(story, io).scenario, settings);
    return { ...scenario, ...fastSurroundings, until: '1000h', ...(seed === undefined ? {} : { seed }) };
  }
  const count = servers === undefined ? 3 : Number(servers);
  if (!Number.isInteger(count) || count < 1 || count > SERVERS_MAX)
    throw new InputError({
      id: 'serve.value',
      params: { option: '--servers', value: servers ?? '', expected: `1 … ${SERVERS_MAX}` },
    });
  return servingStory({
    servers: count,
    ...(release === undefined ? {} : { release }),
    ...(seed === undefined ? {} : { seed }),
  });
}

function hostOf(host = '127.0.0.1'): string {
  // Node listens on every address for an empty one.
  if (host.trim() === '') throw new InputError({ id: 'serve.host', params: { host: '""' } });
  return host;
}

function portOf(option: string, text: string | undefined): number | null {
  if (text === undefined) return null;
  const port = /^\d{1,5}$/.test(text) ? Number(text) : Number.NaN;
  if (port <= PORT_MAX) return port;
  throw new InputError({ id: 'serve.value', params: { option, value: text, expected: `0 … ${PORT_MAX}` } });
}

async function listening<Started>(option: string, port: number, start: Promise<Started>): Promise<Started> {
  try {
    return await start;
  } catch (error) {
    const code = error instanceof RangeError ? 'ERR_SOCKET_BAD_PORT' : systemCode(error);
    if (code === null) throw error;
    throw new InputError({ id: 'serve.port', params: { option, port, code } });
  }
}
