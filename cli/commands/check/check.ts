/**
 * `zablab check`: runs the built-in stories and the stories, client programs and capsules of a folder, and
 * reports whether each came out as expected.
 */
import { setImmediate } from 'node:timers/promises';
import type { OptionsOf } from '../arguments/declaration.ts';
import { selection } from './candidates.ts';
import { type Candidate, type CheckResult, commandOf } from './checkResult.ts';
import { isOnGitHub, Reports, withoutCommands } from './reports.ts';
import { summaryText } from './summaryText.ts';
import { type Context, printJson } from '../../terminal/context.ts';
import { EXIT, inputErrorLine, InternalError, StoryFileError } from '../../terminal/errors.ts';
import type { Output } from '../../terminal/io.ts';
import { checkDocument } from './checkDocument.ts';
import { oneLine } from '../../terminal/oneLine.ts';
import type { Paint } from '../../terminal/paint.ts';
import { padEnd, widthOf, wrap } from '../../terminal/width.ts';
import type { checkCommand } from './declaration.ts';
import { checkMessage } from './texts.ts';

type CheckOptions = OptionsOf<typeof checkCommand>;

/**
 * @param folder - As typed. If undefined, only the built-in stories are run.
 * @returns The exit code.
 */
export async function check(
  [folder]: readonly string[],
  options: CheckOptions,
  context: Context,
): Promise<number> {
  const { io } = context;
  const { candidates, files } = selection(folder ?? null, options, context);
  let interrupted = false;
  const stopListening = io.onInterrupt(() => {
    interrupted = true;
  });
  const shown = options.json === true ? io.stderr : io.stdout;
  const outputs = isOnGitHub(io.env)
    ? { lines: withoutCommands(shown), problems: withoutCommands(io.stderr) }
    : { lines: shown, problems: io.stderr };
  const reports = new Reports(options, files, context);
  try {
    const done = await checkAll(candidates, outputs.lines, () => interrupted, context);
    const isWhole = done.length === candidates.length;
    printSummary(done, candidates.length, outputs, context);
    if (isWhole) reports.write(done);
    if (options.json === true) {
      const document = checkDocument(done, context.language);
      printJson(isWhole ? document : { ...document, ok: false, interrupted: true }, context);
    }
    return isWhole ? exitCodeOf(done) : EXIT.interrupted;
  } finally {
    stopListening();
    reports.abandon();
  }
}

/** @returns What has been checked; fewer than `candidates` if interrupted. */
async function checkAll(
  candidates: readonly Candidate[],
  output: Output,
  isInterrupted: () => boolean,
  context: Context,
): Promise<readonly CheckResult[]> {
  const paint = context.paint(output);
  const nameWidth = Math.max(0, ...candidates.map(({ shown }) => widthOf(oneLine(shown))));
  const done: CheckResult[] = [];
  for (const candidate of candidates) {
    // Signals are delivered between two turns of the event loop, and a short story never ends one.
    await setImmediate();
    const checked = isInterrupted() ? null : await checkOne(candidate, isInterrupted, context);
    if (checked === null) break;
    done.push(checked);
    output.write(`${lineOf(checked, nameWidth, context, paint)}\n`);
  }
  return done;
}

/** @returns Null if it was interrupted. */
async function checkOne(
  { run, ...about }: Candidate,
  isInterrupted: () => boolean,
  { language }: Context,
): Promise<CheckResult | null> {
  try {
    const ran = await run(isInterrupted);
    return ran === null ? null : { ...about, ...ran };
  } catch (error) {
    const line = inputErrorLine(error, language);
    if (line === null) return { ...about, kind: 'fault', error };
    const position = error instanceof StoryFileError ? error.error.position : null;
    return { ...about, kind: 'wrong', error: line, position };
  }
}

function lineOf(checked: CheckResult, nameWidth: number, context: Context, paint: Paint): string {
  const mark = checked.kind === 'passed' ? paint.green('✓') : paint.red('✗');
  const name = padEnd(oneLine(checked.shown), nameWidth);
  const text = oneLine(statusText(checked, context));
  return `${mark} ${name}  ${checked.kind === 'passed' ? paint.dim(text) : text}`;
}

function statusText(checked: CheckResult, context: Context): string {
  switch (checked.kind) {
    case 'passed':
      return checked.summary;
    case 'failed': {
      const [first = '', ...others] = checked.failures;
      if (others.length === 0) return first;
      return context.text(checkMessage('check.more', { first, more: others.length }));
    }
    case 'wrong': {
      const { subject, position } = checked;
      if (subject !== 'story') return context.text(checkMessage('check.wrongFile'));
      return position === null
        ? context.text(checkMessage('check.wrong'))
        : context.text(checkMessage('check.wrongAt', position));
    }
    case 'fault':
      return context.text(checkMessage('check.fault'));
  }
}

/** Prints the summary; then, on standard error, warnings and errors in files. */
function printSummary(
  done: readonly CheckResult[],
  all: number,
  { lines: output, problems }: { readonly lines: Output; readonly problems: Output },
  context: Context,
): void {
  const interrupted =
    done.length < all ? [context.text(checkMessage('check.interrupted', { done: done.length, all }))] : [];
  const lines = [...interrupted, summaryText(done, context)].flatMap((line) => wrap(line, output.columns));
  output.write(`\n${lines.join('\n')}\n`);
  const notes = [
    ...done.flatMap((one) => ('warnings' in one ? one.warnings : [])),
    ...done.flatMap((one) => (one.kind === 'wrong' ? [one.error] : [])),
  ];
  for (const note of notes) problems.write(`${oneLine(note)}\n`);
}

/** @throws InternalError if zablab itself failed. All results have been printed by then. */
function exitCodeOf(done: readonly CheckResult[]): number {
  const fault = done.find((one) => one.kind === 'fault');
  if (fault !== undefined) throw new InternalError(fault.error, commandOf(fault));
  if (done.some(({ kind }) => kind === 'wrong')) return EXIT.wrongInput;
  return done.some(({ kind }) => kind === 'failed') ? EXIT.broken : EXIT.ok;
}
