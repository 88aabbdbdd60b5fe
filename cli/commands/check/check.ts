/**
 * `zablab check`: runs the built-in stories and the stories, client programs, invariants and capsules in its paths, and
 * reports whether each came out as expected.
 */
import { setImmediate } from 'node:timers/promises';
import type { OptionsOf } from '../arguments/declaration.ts';
import { selection } from './candidates.ts';
import {
  type Candidate,
  type CheckResult,
  commandOf,
  countOf,
  hasCheckedEnough,
  isRed,
  isRoutine,
} from './checkResult.ts';
import { errorsOf, placeOf, repeatOf } from './problems.ts';
import { stopThreads } from '../../search/code/supervisor.ts';
import { Interruption } from '../../search/fuzzTask.ts';
import { isOnGitHub, Reports, withoutCommands } from './reports.ts';
import { summaryText } from './summaryText.ts';
import { type Context, printJson } from '../../terminal/context.ts';
import { EXIT, InputError, inputErrorLine, InternalError, StoryFileError } from '../../terminal/errors.ts';
import type { Output } from '../../terminal/io.ts';
import { checkDocument } from './checkDocument.ts';
import { oneLine } from '../../terminal/oneLine.ts';
import type { Paint } from '../../terminal/paint.ts';
import { padEnd, widthOf, wrap } from '../../terminal/width.ts';
import type { checkCommand } from './declaration.ts';
import { checkMessage } from './texts.ts';

type CheckOptions = OptionsOf<typeof checkCommand>;

/**
 * @param paths - As typed. Without any, only the built-in stories are run.
 * @returns The exit code.
 */
export async function check(
  paths: readonly string[],
  options: CheckOptions,
  context: Context,
): Promise<number> {
  const { io } = context;
  const { candidates, files } = await selection(paths, options, context);
  let interrupted = false;
  const stopListening = io.onInterrupt(() => {
    interrupted = true;
    stopThreads();
  });
  const shown = options.json === true ? io.stderr : io.stdout;
  const outputs = isOnGitHub(io.env)
    ? { lines: withoutCommands(shown), problems: withoutCommands(io.stderr) }
    : { lines: shown, problems: io.stderr };
  const reports = new Reports(options, files, context);
  try {
    const done = await checkAll(
      candidates,
      { ...options, output: outputs.lines },
      () => interrupted,
      context,
    );
    const isWhole = done.length === candidates.length;
    printSummary(done, candidates.length, outputs, context);
    if (isWhole) reports.write(done);
    if (options.json === true) {
      const document = checkDocument(done, context);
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
  { output, detail = false }: { readonly output: Output; readonly detail?: boolean },
  isInterrupted: () => boolean,
  context: Context,
): Promise<readonly CheckResult[]> {
  const paint = context.paint(output);
  const isCounted = (one?: Pick<Candidate, 'folder' | 'subject'>): boolean =>
    !detail && one?.folder === null && one.subject === 'story';
  const builtIn = context.text(checkMessage('check.builtIn'));
  const nameWidth = candidates.reduce(
    (most, one) => Math.max(most, widthOf(isCounted(one) ? builtIn : oneLine(one.shown))),
    0,
  );
  const done: CheckResult[] = [];
  for (const [index, candidate] of candidates.entries()) {
    // Signals are delivered between two turns of the event loop, and a short story never ends one.
    await setImmediate();
    const checked = isInterrupted() ? null : await checkOne(candidate, isInterrupted, context);
    if (checked === null) break;
    done.push(checked);
    if (detail || !isRoutine(checked))
      output.write(`${linesOf(checked, nameWidth, context, paint).join('\n')}\n`);
    const passed = isCounted(checked) && !isCounted(candidates[index + 1]) ? countOf(done, 'passed') : 0;
    if (passed === 0) continue;
    const text = context.text(checkMessage('check.builtInPassed', { passed }));
    output.write(`${paint.green('✓')} ${padEnd(builtIn, nameWidth)}  ${paint.dim(text)}\n`);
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
    if (error instanceof Interruption) return null;
    // A module names its other inputs only when it is loaded. No report may then be written over one.
    if (error instanceof InputError && 'id' in error.problem && error.problem.id === 'wrong.usedFile')
      throw error;
    const line = inputErrorLine(error, language);
    if (line === null) return { ...about, kind: 'fault', error };
    const position = error instanceof StoryFileError ? error.error.position : null;
    return { ...about, kind: 'wrong', error: line, position };
  }
}

/** A failure has a second line, with its place and the command that repeats it. */
function linesOf(checked: CheckResult, nameWidth: number, context: Context, paint: Paint): readonly string[] {
  const name = padEnd(oneLine(checked.shown), nameWidth);
  const text = oneLine(statusText(checked, context));
  if (!isRed(checked))
    return [
      `${checked.kind === 'passed' ? paint.green('✓') : paint.yellow('-')} ${name}  ${paint.dim(text)}`,
    ];
  const line = `${paint.red('✗')} ${name}  ${text}`;
  if (checked.kind !== 'failed') return [line];
  const places = errorsOf(checked, context).flatMap((error) => placeOf(checked, error) ?? []);
  return [line, `  ${paint.dim(oneLine([...places.slice(0, 1), repeatOf(checked)].join(' · ')))}`];
}

function statusText(checked: CheckResult, context: Context): string {
  switch (checked.kind) {
    case 'passed':
      return checked.summary;
    case 'skipped':
      return context.text(checkMessage('check.skipped', checked));
    case 'failed':
    case 'unchecked': {
      const [first = '', ...others] = errorsOf(checked, context).map(({ text }) => text);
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
  const nothing =
    done.length === all && !hasCheckedEnough(done) ? [context.text(checkMessage('check.nothing'))] : [];
  const lines = [...interrupted, summaryText(done, context), ...nothing].flatMap((line) =>
    wrap(line, output.columns),
  );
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
  if (countOf(done, 'failed') > 0) return EXIT.broken;
  return countOf(done, 'unchecked') === 0 && hasCheckedEnough(done) ? EXIT.ok : EXIT.incomplete;
}
