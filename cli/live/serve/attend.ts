/** A test and its ensemble: verbs come in line by line, and each is answered with one line. */
import { fstatSync } from 'node:fs';
import type { Readable } from 'node:stream';
import { ScenarioError } from '../../../scenarios/text/mistakes/scenarioError.ts';
import type { Language } from '../../../scenarios/text/language.ts';
import type { Io } from '../../terminal/io.ts';
import { type VerbAnswer, verbErrorText } from './answerVerb.ts';
import type { EnsembleServer } from './ensembleServer.ts';
import { doVerb, tickUs } from '../../../apps/serve/doVerb.ts';
import { ifPossible } from '../../../sim/data/thrown.ts';
import { streamDecoder } from '../../../scenarios/story/syntax/decode.ts';

/** A longer tick is done in parts, so that a signal is noticed. */
const TICK_US_MAX = 3_600_000_000;

/** @returns Standard input where verbs may come from; null if it has no verbs, as with `/dev/null`. */
export function verbInput(): Readable | null {
  const { stdin } = process;
  return ifPossible(() => (!stdin.isTTY && fstatSync(0).isCharacterDevice() ? null : stdin));
}

export const isQuit = (line: string): boolean => line.trim() === 'quit';

export type Answer = (line: string) => Promise<VerbAnswer>;

/** @returns What answers verbs, one after another, each after it has taken effect. */
export function answerFor(server: EnsembleServer, language: Language): Answer {
  const answerNow = async (line: string): Promise<VerbAnswer> => {
    if (server.isClosed) return { isOk: false, text: 'error: the ensemble is closed' };
    if (isQuit(line)) return { isOk: true, text: 'ok quit' };
    let leftUs = tickUs(line) ?? 0;
    if (leftUs > TICK_US_MAX) {
      for (; leftUs > 0 && !server.isClosed; leftUs -= TICK_US_MAX) {
        server.host.tick(Math.min(leftUs, TICK_US_MAX));
        await new Promise((resume) => setImmediate(resume));
      }
      return leftUs > 0 ? await answerNow(line) : { isOk: true, text: `ok ${line.trim()}` };
    }
    try {
      const text = doVerb(line, server.host);
      await server.untilOpen();
      return { isOk: true, text };
    } catch (error) {
      if (!(error instanceof ScenarioError)) throw error;
      return { isOk: false, text: verbErrorText(error, language, line, server.host) };
    }
  };
  let last: Promise<unknown> = Promise.resolve();
  return (line) => {
    const answer = last.then(() => answerNow(line));
    last = answer;
    return answer;
  };
}

export interface Attendance {
  readonly io: Pick<Io, 'stdout' | 'onInterrupt'>;
  readonly input: Readable | null;
  readonly isJson: boolean;
  /** Settles when `quit` has come in another way. */
  readonly quit?: Promise<void>;
  /** Printed first. */
  readonly greeting: { readonly connectString: string; readonly control?: number };
}

/** Prints the connect string, and answers until the input ends, `quit`, or an interruption. */
export async function attend(
  answer: Answer,
  { io, input, isJson, quit, greeting }: Attendance,
): Promise<void> {
  const say = (text: string, fields: object): void => {
    io.stdout.write(isJson ? `${JSON.stringify(fields)}\n` : `${text}\n`);
  };
  const answerAll = async (verbs: Readable): Promise<void> => {
    let answered: Promise<void> = Promise.resolve();
    await readLines(verbs, (line) => {
      const asked = answer(line);
      answered = answered.then(async () => {
        const { isOk, text } = await asked;
        say(text, { isOk, text });
      });
    });
    await answered;
  };
  let stopListening: (() => void) | undefined;
  // Without an input, the ports keep the process alive.
  await new Promise<void>((end, fail) => {
    // Before the greeting: a test may send its signal as soon as it has read that.
    stopListening = io.onInterrupt(end);
    say(greeting.connectString, greeting);
    void quit?.then(end);
    if (input !== null) answerAll(input).then(end, fail);
  }).finally(() => {
    stopListening?.();
    input?.destroy();
  });
}

/** Reads up to `quit` or the end. Not with `node:readline`, which takes time to load. */
function readLines(input: Readable, onLine: (line: string) => void): Promise<void> {
  return new Promise((end) => {
    let hasQuit = false;
    let begun = '';
    const read = (line: string): void => {
      if (hasQuit || line.trim() === '') return;
      onLine(line);
      hasQuit = isQuit(line);
      if (hasQuit) end();
    };
    const decode = streamDecoder();
    input.on('data', (chunk: Buffer) => {
      const lines = `${begun}${decode(chunk)}`.split('\n');
      begun = lines.pop() ?? '';
      for (const line of lines) read(line);
    });
    input.on('end', () => {
      read(begun);
      end();
    });
    input.on('error', () => end());
  });
}
