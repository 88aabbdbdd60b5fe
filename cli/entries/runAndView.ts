/** `npm start`: runs the first story in the terminal, then serves the article. */
import { languageFor } from '../terminal/context.ts';
import { EXIT } from '../terminal/errors.ts';
import type { Io } from '../terminal/io.ts';
import { tell } from '../terminal/language/message.ts';
import { DEFAULT_STORY } from '../arguments/sharedOptions.ts';
import { main } from './zablab.ts';

/**
 * The page is only served if standard output is a terminal: a script that reads the output would wait
 * forever.
 *
 * @param argv - Options that both `run` and `view` accept.
 * @returns The exit code.
 */
export async function runAndView(argv: readonly string[], io: Io): Promise<number> {
  const code = await main(['run', DEFAULT_STORY, ...argv], io);
  if (code !== EXIT.ok) return code;
  io.stdout.write('\n');
  // Any other option is about the run, which the page then shows.
  const isPlain = argv.every((word) => !word.startsWith('-') || /^--lang(?:=|$)/.test(word));
  if (io.stdout.isTTY || (io.env['ZABLAB_PAGE'] ?? '') !== '')
    return await main(['view', ...(isPlain ? ['--article'] : []), ...argv], io);
  const command = 'npx zablab view --article';
  io.stdout.write(`${tell({ id: 'start.look', params: { command } }, languageFor(argv, io.env))}\n`);
  return EXIT.ok;
}
