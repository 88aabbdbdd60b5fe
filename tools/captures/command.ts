/** `npm run captures -- FILE…`: from its arguments to an exit code. */
import type { Declaration } from '../../cli/arguments/declaration.ts';
import { parse } from '../../cli/arguments/parse.ts';
import { json } from '../../cli/arguments/sharedOptions.ts';
import { openFile, readWith } from '../../cli/files/inputFile.ts';
import { type Context, contextOf, languageFor } from '../../cli/terminal/context.ts';
import { EXIT, inputErrorLine } from '../../cli/terminal/errors.ts';
import type { Io } from '../../cli/terminal/io.ts';
import { oneLine } from '../../cli/terminal/oneLine.ts';
import { CaptureMistake } from './mistake.ts';
import { type Capture, readCapture } from './readCapture.ts';
import { summarize } from './summary.ts';
import { captureMessage } from './texts.ts';

const declaration: Declaration = {
  name: 'captures',
  title: 'compare the model with captures of real servers',
  group: 'find',
  argument: { usage: 'FILE…', max: Number.POSITIVE_INFINITY, missing: captureMessage('capture.missing') },
  options: { json },
  examples: {},
};

/** @returns The exit code. It never throws: errors are printed to standard error. */
export function compareCaptures(argv: readonly string[], io: Io): number {
  let context = contextOf(io, languageFor([], io.env));
  try {
    context = contextOf(io, languageFor(argv, io.env));
    return answer(argv, context);
  } catch (error) {
    const line = inputErrorLine(error, context.language);
    if (line !== null) return refuse(line, context);
    context.io.stderr.write(`${error instanceof Error ? error.stack : String(error)}\n`);
    return EXIT.internalError;
  }
}

function answer(argv: readonly string[], context: Context): number {
  if (argv.includes('--help') || argv.includes('-h')) {
    context.io.stdout.write(`${context.text(captureMessage('capture.help'))}\n`);
    return EXIT.ok;
  }
  const { words: files, options } = parse(argv, declaration, []);
  // A comparison can take a minute, so a wrong file is refused before the first one.
  const captures: [file: string, Capture][] = [];
  for (const file of files) {
    try {
      captures.push([file, readWith(openFile(file, ['realRecording'], context.io), readCapture)]);
    } catch (error) {
      if (error instanceof CaptureMistake) return refuse(error.lineIn(file, context.language), context);
      throw error;
    }
  }
  const codes = captures.map(([file, capture]) =>
    summarize(file, capture, { json: 'json' in options }, context),
  );
  return [EXIT.broken, EXIT.incomplete].find((code) => codes.includes(code)) ?? EXIT.ok;
}

function refuse(line: string, { io }: Context): number {
  io.stderr.write(`${oneLine(line)}\n`);
  return EXIT.wrongInput;
}
