/**
 * `zablab serve` for the options that most tests use. This file is bundled alone, without texts and without a parser of arguments, because
 * a test waits until the ensemble is ready. Whatever it does not expect, the whole program does.
 */
import { isRelease } from '../../model/release.ts';
import type { ScenarioError } from '../../scenarios/format/scenarioError.ts';
import { EXIT } from '../exitCodes.ts';
import type { Io } from '../io.ts';
import { answerFor, attend, verbInput } from './attend.ts';
import { EnsembleServer, type ServerNews } from './ensembleServer.ts';
import { type EnsembleOptions, servingStory } from './story.ts';

const DEFAULT_PORT = 2181;

/** What the whole program says. It is loaded when there is something to say. */
export interface ServeTexts {
  news(news: ServerNews): string;
  error(error: ScenarioError): string;
}

export type ServeQuickly = typeof serveQuickly;

/** @returns The exit code; null if the whole program must start, because nothing has happened yet. */
export async function serveQuickly(
  words: readonly string[],
  io: Io,
  texts: () => Promise<ServeTexts>,
): Promise<number | null> {
  const options = optionsOf(words);
  if (options === null) return null;
  const { port, isJson, ...story } = options;
  const server = await EnsembleServer.start(servingStory(story), {
    port,
    host: '127.0.0.1',
    onNews: (news) => void report(news),
  }).catch(() => null);
  if (server === null) return null;
  const report = async (news: ServerNews): Promise<void> =>
    io.stderr.write(`${isJson ? JSON.stringify(news) : (await texts()).news(news)}\n`);
  const { connectString } = server;
  try {
    const answer = answerFor(server, async (error) => (await texts()).error(error));
    await attend(answer, { io, input: verbInput(), isJson, greeting: { connectString } });
  } finally {
    await server.close();
  }
  return EXIT.ok;
}

interface QuickOptions extends EnsembleOptions {
  readonly port: number;
  readonly isJson: boolean;
}

/** @returns Null where anything is unusual. */
function optionsOf(words: readonly string[]): QuickOptions | null {
  let options: QuickOptions = { port: DEFAULT_PORT, isJson: false };
  for (let at = 0; at < words.length; at++) {
    const word = words[at];
    if (word === '--json') {
      options = { ...options, isJson: true };
      continue;
    }
    const value = words[++at] ?? '';
    if (word === '--port' && /^\d{1,5}$/.test(value)) options = { ...options, port: Number(value) };
    else if (word === '--servers' && /^[1-9]$/.test(value)) options = { ...options, servers: Number(value) };
    else if (word === '--release' && isRelease(value)) options = { ...options, release: value };
    else if (word === '--seed' && /^\w{1,64}$/.test(value)) options = { ...options, seed: value };
    else return null;
  }
  return options;
}
