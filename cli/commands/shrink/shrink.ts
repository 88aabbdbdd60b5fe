/** `zablab shrink`: makes a failing story as short as possible. */
import { basename, dirname, extname } from 'node:path';
import { capsuleOf } from '../../../api/library.ts';
import { beginRun, resolveScenario } from '../../../api/runs.ts';
import type { Scenario } from '../../../scenarios/story/authored/scenario.ts';
import { writeCapsule } from '../../../search/capsule/write.ts';
import type { Shrunk } from '../../../search/shrink/shrink.ts';
import type { OptionsOf, Words } from '../../arguments/declaration.ts';
import { type BrokenRun, brokenRunOf } from '../../../search/damage/brokenRun.ts';
import { type Context, forLines, printJson } from '../../terminal/context.ts';
import { EXIT, InputError, inputErrorLine, InternalError, Interruption } from '../../terminal/errors.ts';
import { wordsOf } from '../../files/changes.ts';
import { accountOfStory, withEnd } from '../../stories/prepareRun.ts';
import { findStory } from '../../stories/storySource.ts';
import { FailureFolder, outWriter, storyText } from '../../search/failureFolder.ts';
import { notFound, soughtBy } from '../../arguments/findOption.ts';
import { tellFailure } from '../../stories/early.ts';
import { brokenRecord } from '../../output/brokenRecord.ts';
import { reportEntry } from '../../output/report/inquiry.ts';
import type { FailureRecord } from '../../output/report/record.ts';
import { failureLines, layoutOf } from '../../output/report/text.ts';
import type { HarmName } from '../../../scenarios/run/harm/harm.ts';
import { playStory } from '../../../scenarios/run/play.ts';
import { oneLine, shellWords } from '../../terminal/oneLine.ts';
import { startPool } from '../../search/pool.ts';
import { unbroken, wrap } from '../../terminal/width.ts';
import { LEADERLESS, STOPPED } from '../../../scenarios/run/failure.ts';
import { failureEntry } from '../../../scenarios/run/account/accountOf.ts';
import { informed } from '../../output/strict.ts';
import type { shrinkCommand } from './declaration.ts';
import { shrinkMessage } from './texts.ts';
import { shrinkInThread } from '../../search/shrinking.ts';
import { listenForInterrupt } from '../../terminal/io.ts';
import { warnOfReleases } from '../../stories/warnings.ts';
import { isLink } from '../../../scenarios/story/syntax/fileKinds.ts';
import { faultLimitsOf } from '../../search/faultOptions.ts';
import { asWritten } from '../../../scenarios/story/origin.ts';

type ShrinkOptions = OptionsOf<typeof shrinkCommand>;

/** File extensions that the result can be written as. */
const KNOWN = /\.(?:zsim|ya?ml|json)$/i;
/** Limit of executions. It is higher than in a campaign, because only one story is shrunk. */
const ATTEMPTS_MAX = 20_000;

export async function shrink([word]: Words, options: ShrinkOptions, context: Context): Promise<number> {
  const { io, language } = context;
  const found = findStory(word, io);
  const [sought, limits] = [soughtBy(options.find), faultLimitsOf(options)];
  const changed = withEnd(found, options);
  warnOfReleases([changed.scenario], word, context);
  const broken = brokenRunOf(changed, sought.property);
  if (broken === null && options.find !== undefined)
    throw notFound(sought, [word, ...wordsOf(options)], 'fuzz');
  if (broken === null && options.strict === true)
    return informed(options, () => accountOfStory(found, options), context);
  if (broken === null) throw new InputError({ id: 'wrong.nothingBreaks', params: { word } });
  const { property, own } = broken.failure;
  if (own === true && property !== LEADERLESS && property !== STOPPED)
    throw new InputError(shrinkMessage('wrong.ownShrunk', { path: word, property }));
  const story = broken.shrinkable();
  if (story === null) throw new InputError(shrinkMessage('wrong.onlyByPlaces', { path: word }));
  const keep = targetOf(word, options.out, broken, context);
  tellFailure(word, broken.failure, context);
  const { isInterrupted } = listenForInterrupt(io);
  const pool = startPool(1);
  io.atEnd?.push(() => pool.stop());
  const { progress } = context;
  try {
    // A property that was asked for gets its shortest story, whatever might follow.
    const aim = sought.property === undefined && ({ find: sought.harm ?? 'any' } as const);
    const failing = { options: null, drawn: { story, kept: 0 }, property, limits };
    const shrunk = await shrinkInThread((task) => pool.shrink({ ...failing, ...task }), {
      ...aim,
      attemptsMax: ATTEMPTS_MAX,
      isOver: isInterrupted,
      onProgress: (params) => progress.show(context.text({ id: 'shrink.progress', params })),
    });
    progress.clear();
    if (shrunk === null) throw new Interruption();
    const interrupted = isInterrupted();
    const lacks =
      sought.harm === undefined || shrunk.harms?.includes(sought.harm) === true ? null : sought.harm;
    // The story that is left has lost all other harms.
    if (lacks !== null && !interrupted) {
      const command = shellWords(['zablab', 'shrink', word, ...wordsOf(options)]);
      const params = { path: word, harm: lacks, continuations: shrunk.continuations ?? 0, command };
      throw new InputError(shrinkMessage('wrong.notReached', params));
    }
    const file = keep(shrunk.story);
    const asked = {
      file,
      property,
      harm: lacks === null ? sought.harm : undefined,
      isInterrupted: interrupted,
    };
    const record = shrunkRecord(story, shrunk, asked, context);
    const note = interrupted ? context.text(shrinkMessage('shrink.interrupted', { lacks })) : null;
    printShrunk(broken, record, note, forLines(context, options));
    const { knownBug = null } = record;
    if (options.json === true)
      printJson(
        { property, file, ...shrunk, knownBug, report: reportEntry(record, context), interrupted },
        context,
      );
    return interrupted ? EXIT.interrupted : informed(options, () => [failureEntry(broken.failure)], context);
  } catch (error) {
    if (inputErrorLine(error, language) !== null) throw error;
    throw new InternalError(error, ['shrink', word, ...wordsOf(options)]);
  }
}

/**
 * Called before the search, so that a path that cannot be written is reported at once.
 *
 * @returns A function that writes the result and returns its path, or null if it could not.
 */
function targetOf(
  word: string,
  out: string | undefined,
  { path, failure: { property } }: BrokenRun,
  { io }: Context,
): (story: Scenario) => string | null {
  if (out === undefined) {
    const file = isLink(word) ? 'link' : word;
    const folder = new FailureFolder(undefined, io, { byDefault: path === null ? '.' : dirname(file) });
    const name = `${basename(file, extname(file)).replace(/\.short$/, '')}.short`;
    return (story) => folder.keep(name, capsuleText(story, property));
  }
  const write = outWriter(out, io);
  if (!KNOWN.test(out)) throw new InputError(shrinkMessage('wrong.outKind', { path: out }));
  const isCapsule = /\.zsim$/i.test(out);
  return (story) => (write(isCapsule ? capsuleText(story, property) : storyText(story, out)) ? out : null);
}

function capsuleText(story: Scenario, property: string): string {
  const capsule = capsuleOf(story, { property });
  if (capsule === null) throw new Error('what was shrunk breaks no more');
  return writeCapsule(capsule);
}

interface Written {
  /** Null: it could not be written. */
  readonly file: string | null;
  readonly property: string;
  readonly harm: HarmName | undefined;
  readonly isInterrupted: boolean;
}

function shrunkRecord(
  before: Scenario,
  shrunk: Shrunk,
  { file, property, harm, isInterrupted }: Written,
  context: Context,
): FailureRecord {
  const { story, steps: after, attempts, eventsBefore, eventsAfter } = shrunk;
  const resolved = resolveScenario(story);
  const { failure } = playStory(resolved, { property });
  if (failure === null) throw new Error('what was shrunk breaks no more');
  const record = brokenRecord(
    { story, resolved, failure, begin: () => beginRun(resolved) },
    {
      words: file === null ? [] : [file],
      ways:
        file === null ? [] : extname(file) === '.zsim' ? ['replay', 'explain', 'view'] : ['explain', 'view'],
      shrunk,
      harm,
      depth: isInterrupted ? 'causes' : 'all',
      isBrief: true,
    },
    context,
  );
  const done = shrinkMessage('shrink.done', {
    before: new Set(before.steps.map(asWritten)).size,
    after,
    attempts,
    eventsBefore,
    eventsAfter,
    hasHarm: (shrunk.continuations ?? 0) > 0 && (shrunk.harms?.length ?? 0) > 0,
  });
  return {
    ...record,
    facts: [
      [context.text(shrinkMessage('fuzz.shrunk')), [context.text(done)]],
      [context.text(shrinkMessage('shrink.written')), file === null ? [] : [unbroken(oneLine(file))]],
    ],
  };
}

function printShrunk(
  { resolved, path }: BrokenRun,
  record: FailureRecord,
  note: string | null,
  context: Context,
): void {
  const { stdout } = context.io;
  const layout = layoutOf(stdout, context);
  const { columns, paint } = layout;
  const story = path === null || path.includes('#file=') ? resolved.name : basename(path, extname(path));
  const heading = context.text({ id: 'run.heading', params: { story, seed: resolved.run.seed } });
  const lines = [
    ...wrap(oneLine(heading), columns).map((line) => paint.dim(line)),
    ...(note === null ? [] : wrap(note, columns).map(paint.yellow)),
    ...failureLines({ shown: story }, record, layout, context),
  ];
  stdout.write(`${lines.join('\n')}\n`);
}
