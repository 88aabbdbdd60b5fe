/** The searches of an invariant in a test. Each returns its first failure, shrunk and saved, or null. */
import { capsuleToLink, moment, tellWarning, writeCapsule, writeSteps } from '../../../scenarios/index.ts';
import { unseenWarning } from '../../../scenarios/run/ownProperty.ts';
import { type Drawn, numberIn, type Subject } from '../../../scenarios/search/subject.ts';
import { EXPECTED } from '../../../scenarios/search/subjects/expectations.ts';
import { invariantSubject } from '../../../scenarios/search/subjects/stories.ts';
import type { PageParameters } from '../../files/link.ts';
import { viewTarget } from '../../files/viewTarget.ts';
import { placesInFile } from '../../live/programs/places.ts';
import { playOwn, withPlace } from '../../live/programs/playOwn.ts';
import { endText } from '../../live/programs/programResult.ts';
import { programStory, untilOf } from '../../live/programs/programStory.ts';
import { recordingText } from '../../live/serve/recorder.ts';
import type { Calling } from '../../search/code/always.ts';
import { propertyOf, storyOf, withoutCode } from '../../search/code/invariant.ts';
import { ownProgramSubject, type PlayOwn } from '../../search/code/ownCode.ts';
import { type FailureFolder, fileWord } from '../../search/failureFolder.ts';
import { capsuleOfExhibit } from '../../search/failureReport.ts';
import { firstFailure, shortened } from '../../search/firstFailure.ts';
import { hasChecked } from '../../search/summary.ts';
import type { Context } from '../../terminal/context.ts';
import { InputError, inputErrorLine } from '../../terminal/errors.ts';
import type { Found, ProgramInvariant, StoryInvariant } from './options.ts';
import type { InvariantProgress } from './progress.ts';
import { noteTurn } from './watchdog.ts';

/** What the search is doing, for the report of an endless loop. */
interface Running {
  seed: string;
  /** Whether the code of the user has control. */
  isInCode: boolean;
}

interface Setting {
  readonly name: string;
  /** The file of the test. */
  readonly path: string;
  readonly runs: number;
  readonly seed: string;
  readonly folder: FailureFolder;
  readonly hasFaults: boolean;
  readonly running: Running;
}

/** @throws InputError if nothing failed because nothing was judged. */
async function search(
  subject: Subject,
  { name, runs, seed, hasFaults, running }: Setting,
  progress: InvariantProgress,
  context: Context,
) {
  const play: Subject['play'] = (drawn) => {
    running.seed = drawn.story.seed ?? '1';
    return subject.play(drawn);
  };
  const limits = { seed, runs, forMs: Number.POSITIVE_INFINITY };
  const { found, summary } = await firstFailure({ ...subject, play }, limits, {
    onProgress: (done) => progress.show(done, runs),
  });
  if (found === null) {
    if (!hasChecked(summary)) throw new InputError({ id: 'invariant.unchecked', params: { runs } });
    const doubts = [
      ...(summary.cutShort > 0
        ? [context.text({ id: 'invariant.cutShort', params: { runs: summary.cutShort } })]
        : []),
      ...(summary.faults === 0 && runs > 1 && hasFaults
        ? [context.text({ id: 'program.faultsOfRuns', params: summary })]
        : []),
    ];
    for (const doubt of doubts) context.io.stderr.write(`${name}: ${doubt}\n`);
    return null;
  }
  const short = await shortened(subject, found, (steps) => progress.shrunkTo(steps));
  const { property } = found.failure;
  return {
    run: found.run,
    seed: found.drawn.story.seed ?? '1',
    steps: writeSteps(short.story),
    short,
    property,
  };
}

const watched =
  (running: Running): Calling =>
  (code) => {
    noteTurn();
    running.isInCode = true;
    try {
      return code();
    } finally {
      running.isInCode = false;
    }
  };

export async function searchStory(
  invariant: StoryInvariant,
  setting: Setting,
  progress: InvariantProgress,
  context: Context,
): Promise<Found | null> {
  const { name, folder } = setting;
  const { faults = true } = invariant;
  const story = storyOf(invariant.story, { directory: context.io.directory });
  const { stated, unseen } = propertyOf(name, invariant, story, watched(setting.running));
  const subject = invariantSubject(story, stated, faults ? 'faults' : 'delays');
  const found = await search(subject, setting, progress, context);
  if (found === null) {
    for (const kind of unseen)
      context.io.stderr.write(`${tellWarning(unseenWarning(name, kind), context.language)}\n`);
    return null;
  }
  const { property, short } = found;
  const exhibit = await subject.exhibit(short, property);
  if (exhibit === null)
    throw new Error('the invariant gave two results for one run: it must not keep variables between calls');
  const { failure } = exhibit;
  const capsule = capsuleOfExhibit(withoutCode(exhibit));
  return {
    ...found,
    at: moment(failure.atUs),
    message: failure.message,
    isMistake: property === EXPECTED,
    file: folder.keep(fileWord(name), writeCapsule(capsule)),
    page: [['run', capsuleToLink(capsule)]],
  };
}

/** @throws InputError if the program waits for a file or the network. */
export async function searchProgram(
  { program: main, story, faults = true, until }: ProgramInvariant,
  setting: Setting,
  progress: InvariantProgress,
  context: Context,
): Promise<Found | null> {
  const { name, path, folder, seed } = setting;
  const within = story === undefined ? undefined : storyOf(story, { directory: context.io.directory });
  const loaded = { main, untilUs: untilOf(until, 'until') };
  const onTurn = (atUs: number | null): void => {
    noteTurn();
    setting.running.isInCode = atUs !== null;
  };
  const own = { onTurn, shown: path, placeIn: placesInFile(path), load: () => Promise.resolve(loaded) };
  const play: PlayOwn = (request) => playOwn(own, request);
  const subject = ownProgramSubject(play, {}, within);
  // The first run has no added faults. Nor has any other seed without a slash.
  const plain = (run: number): Drawn => ({
    story: programStory({ seed: run === 1 ? seed : `${seed}-${run}`.replaceAll('/', '-') }, within),
    kept: within?.steps.filter((step) => !('expect' in step)).length ?? 1,
  });
  const draw = (ofRun: string): Drawn =>
    faults && numberIn(ofRun) > 1 ? subject.draw(ofRun) : plain(numberIn(ofRun));
  const found = await search({ ...subject, draw }, setting, progress, context);
  if (found === null) return null;
  const result = await play({ story: found.short.story, purpose: 'exhibit' });
  const { end, recorded, atUs } = result;
  if (recorded === null) throw new TypeError('an exhibited run is recorded');
  const file = folder.keep(fileWord(name), recordingText(recorded), '.ndjson');
  return {
    ...found,
    at: moment(atUs),
    message:
      end.type === 'finished'
        ? found.property
        : end.type === 'failed'
          ? withPlace(end.why[context.language], end.place)
          : endText(result, context.language),
    // A program that fails only once keeps variables between its runs.
    isMistake: end.type === 'finished' || (end.type === 'failed' && end.isMistake),
    file,
    page: pageOf(file, context),
  };
}

function pageOf(file: string, { io }: Context): PageParameters | null {
  try {
    return viewTarget(file, [], [], { ...io, usedFiles: [] });
  } catch (error) {
    if (inputErrorLine(error, 'en') === null) throw error;
    return null;
  }
}
