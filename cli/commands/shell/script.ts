/** Runs commands that no person types: from a pipe, a file or the command line. */
import { createInterface } from 'node:readline';
import type { Readable } from 'node:stream';
import type { Context } from '../../terminal/context.ts';
import { EXIT } from '../../terminal/errors.ts';
import type { CommandLine } from './commandLine.ts';

/**
 * @param script - Lines, or the arguments of one command: a single argument is a whole line, several are its words.
 * @returns 1 if a command has failed; the others are run all the same.
 */
export async function runScript(
  script: Readable | readonly string[],
  commandLine: CommandLine,
  { io }: Context,
): Promise<number> {
  let isInterrupted = false;
  const lines = Array.isArray(script) ? null : createInterface({ input: script as Readable });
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
