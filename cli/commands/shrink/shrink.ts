/** `zablab shrink`: makes a failing story as short as possible. */
import { basename, dirname, extname } from 'node:path';
import {
  capsuleOf,
  type KnownBug,
  knownBugBehind,
  resolveScenario,
  type Scenario,
  type Shrunk,
  writeCapsule,
  writeStory,
} from '../../../scenarios/index.ts';
import type { OptionsOf, Words } from '../arguments/declaration.ts';
import { type BrokenRun, brokenRunOf } from '../../files/brokenRun.ts';
import { type Context, forLines, printJson } from '../../terminal/context.ts';
import { EXIT, InputError, inputErrorLine, InternalError } from '../../terminal/errors.ts';
import { wordsOf } from '../../files/changes.ts';
import { accountOfStory, withChanges } from '../../files/prepareRun.ts';
import { openInput, storyIn } from '../../files/storySource.ts';
import { FailureFolder, outWriter } from '../../search/failureFolder.ts';
import { commandLines } from '../../output/report/text.ts';
import { stepsOf } from '../../search/fuzzOutput.ts';
import { oneLine, shellWords } from '../../terminal/oneLine.ts';
import { startPool } from '../../search/pool.ts';
import { fullName } from '../../output/propertyText.ts';
import { knownBugLines } from '../../output/releaseText.ts';
import { Progress } from '../../terminal/progress.ts';
import { startShrinking, waitForShrinking } from '../../search/shrinking.ts';
import { clipped, wrap } from '../../terminal/width.ts';
import { LEADERLESS } from '../../../scenarios/run/failure.ts';
import { failureEntry } from '../../../scenarios/run/account/accountOf.ts';
import { informed } from '../../output/strict.ts';
import { shrinkCommand } from './declaration.ts';
import { shrinkMessage } from './texts.ts';

type ShrinkOptions = OptionsOf<typeof shrinkCommand>;

/** Wider lines are hard to read. */
const COLUMNS_MAX = 100;
/** File extensions that the result can be written as. */
const KNOWN = /\.(?:zsim|ya?ml|json)$/i;
/** Limit of executions. It is higher than in a campaign, because only one story is shrunk. */
const ATTEMPTS_MAX = 20_000;

export async function shrink([word]: Words, options: ShrinkOptions, context: Context): Promise<number> {
  const { io, language } = context;
  const found = storyIn(openInput(word, shrinkCommand.argument.takes, io));
  const broken = brokenRunOf(withChanges(found, options));
  if (broken === null && options.strict === true)
    return informed(options, () => accountOfStory(found, options), context);
  if (broken === null) throw new InputError({ id: 'wrong.nothingBreaks', params: { word } });
  const { property, own } = broken.failure;
  if (own === true && property !== LEADERLESS)
    throw new InputError(shrinkMessage('wrong.ownShrunk', { path: word, property }));
  const story = broken.shrinkable();
  if (story === null) throw new InputError(shrinkMessage('wrong.onlyByPlaces', { path: word }));
  const keep = targetOf(word, options.out, broken, context);
  let interrupted = false;
  const stopListening = io.onInterrupt(() => {
    interrupted = true;
  });
  const pool = startPool(1);
  const progress = new Progress(io.stderr, false);
  try {
    const shrunk = await waitForShrinking(startShrinking(pool, story, property, ATTEMPTS_MAX), {
      msMax: Number.POSITIVE_INFINITY,
      isInterrupted: () => interrupted,
      onProgress: (soFar) => {
        const line = context.text({ id: 'shrink.progress', params: soFar });
        progress.show(clipped(line, io.stderr.columns - 1));
      },
    });
    progress.clear();
    if (shrunk === null) return EXIT.interrupted;
    const file = keep(shrunk.story);
    const knownBug = interrupted ? null : knownBugBehind(resolveScenario(shrunk.story), property);
    printShrunk(broken, { ...shrunk, knownBug }, file, interrupted, forLines(context, options));
    if (options.json === true) printJson({ property, file, ...shrunk, knownBug, interrupted }, context);
    return interrupted ? EXIT.interrupted : informed(options, () => [failureEntry(broken.failure)], context);
  } catch (error) {
    if (inputErrorLine(error, language) !== null) throw error;
    throw new InternalError(error, ['shrink', word, ...wordsOf(options)]);
  } finally {
    stopListening();
    await pool.stop();
  }
}

/**
 * Called before the search, so that a path that cannot be written is reported at once.
 *
 * @returns A function that writes the result and returns its path.
 */
function targetOf(
  word: string,
  out: string | undefined,
  { path, failure: { property } }: BrokenRun,
  { io }: Context,
): (story: Scenario) => string {
  if (out === undefined) {
    const folder = new FailureFolder(path === null ? '.' : dirname(word), io);
    const name = `${basename(word, extname(word)).replace(/\.short$/, '')}.short`;
    return (story) => folder.keep(name, textOf(story, property, '.zsim'));
  }
  const write = outWriter(out, io);
  if (!KNOWN.test(out)) throw new InputError(shrinkMessage('wrong.outKind', { path: out }));
  return (story) => {
    write(textOf(story, property, extname(out).toLowerCase()));
    return out;
  };
}

function textOf(story: Scenario, property: string, extension: string): string {
  if (extension === '.json') return `${JSON.stringify(story, null, 2)}\n`;
  if (extension === '.yaml' || extension === '.yml') return writeStory(story);
  const capsule = capsuleOf(story, { property });
  if (capsule === null) throw new Error('what was shrunk breaks no more');
  return writeCapsule(capsule);
}

function printShrunk(
  { story, resolved, failure, path }: BrokenRun,
  shrunk: Shrunk & { readonly knownBug: KnownBug | null },
  written: string,
  isInterrupted: boolean,
  context: Context,
): void {
  const { stdout } = context.io;
  const paint = context.paint(stdout);
  const columns = Math.min(stdout.columns, COLUMNS_MAX);
  const heading = context.text({
    id: 'run.heading',
    params: {
      story: path === null ? resolved.name : basename(path, extname(path)),
      seed: resolved.run.seed,
    },
  });
  const done = context.text(
    shrinkMessage('shrink.done', {
      before: story.steps.length,
      after: shrunk.steps,
      attempts: shrunk.attempts,
      eventsBefore: shrunk.eventsBefore,
      eventsAfter: shrunk.eventsAfter,
    }),
  );
  const label = (id: 'shrink.written' | 'fuzz.replay' | 'shrink.explain'): string =>
    context.text(shrinkMessage(id));
  const isCapsule = extname(written) === '.zsim';
  const lines = [
    paint.bold(fullName(failure.property, context)),
    ...wrap(oneLine(heading), columns).map((line) => paint.dim(line)),
    ...(isInterrupted ? [paint.yellow(context.text(shrinkMessage('shrink.interrupted')))] : []),
    ...stepsOf(shrunk.story),
    '',
    ...[done, ...knownBugLines(shrunk.knownBug, context)].flatMap((line) => wrap(line, columns)),
    '',
    ...commandLines(
      [
        [label('shrink.written'), oneLine(written)],
        ...(isCapsule ? [[label('fuzz.replay'), shellWords(['zablab', 'replay', written])] as const] : []),
        [label('shrink.explain'), shellWords(['zablab', 'explain', written])],
      ],
      paint,
    ),
  ];
  stdout.write(`${lines.join('\n')}\n`);
}
