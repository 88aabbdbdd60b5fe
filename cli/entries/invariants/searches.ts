/** The searches of an invariant in a test. Each returns its first failure, shrunk and saved, or null. */
import {
  capsuleToLink,
  moment,
  playStory,
  resolveScenario,
  type Scenario,
  tellWarning,
  writeCapsule,
  writeSteps,
} from '../../../scenarios/index.ts';
import { messageOf } from '../../../scenarios/client/program/programErrors.ts';
import { unseenWarning, withUnseen } from '../../../scenarios/run/ownProperty.ts';
import { type Drawn, numberIn, type Subject } from '../../../scenarios/search/subject.ts';
import { viewTarget } from '../../files/viewTarget.ts';
import { type PlayOptions, playProgram } from '../../live/programs/playProgram.ts';
import { endText } from '../../live/programs/programEnd.ts';
import { programStory } from '../../live/programs/programStory.ts';
import { openOutput } from '../../files/files.ts';
import { Recorder } from '../../live/serve/recorder.ts';
import { ownProgramSubject, propertyOf, storyOf, subjectOfInvariant } from '../../search/codeSubject.ts';
import { type FailureFolder, fileWord } from '../../search/failureFolder.ts';
import { capsuleOfExhibit } from '../../search/failureReport.ts';
import { firstFailure, shortened } from '../../search/firstFailure.ts';
import type { Context } from '../../terminal/context.ts';
import { InputError } from '../../terminal/errors.ts';
import type { Found, ProgramInvariant, StoryInvariant } from './options.ts';
import type { InvariantProgress } from './progress.ts';

interface Setting {
  readonly name: string;
  /** The file of the test. */
  readonly path: string;
  readonly runs: number;
  readonly seed: string;
  readonly folder: FailureFolder;
}

async function search(
  subject: Subject,
  { runs, seed }: Setting,
  progress: InvariantProgress,
): Promise<(Pick<Found, 'run' | 'seed' | 'steps'> & { readonly short: Drawn }) | null> {
  const limits = { seed, runs, forMs: Number.POSITIVE_INFINITY };
  const { found } = await firstFailure(subject, limits, { onProgress: (done) => progress.show(done, runs) });
  if (found === null) return null;
  const short = await shortened(subject, found, (steps) => progress.shrunkTo(steps));
  return { run: found.run, seed: found.drawn.story.seed ?? '1', steps: writeSteps(short.story), short };
}

export async function searchStory(
  invariant: StoryInvariant,
  setting: Setting,
  progress: InvariantProgress,
  context: Context,
): Promise<Found | null> {
  const { name, folder } = setting;
  const story = storyOf(invariant, context.io.directory);
  const { watched: property, unseen } = withUnseen(propertyOf(name, invariant, story));
  const subject = subjectOfInvariant(story, property, invariant);
  // A test reports the shortest run, so the steps of its story are shrunk, too.
  const draw = (seed: string): Drawn => ({ ...subject.draw(seed), kept: 0 });
  const found = await search({ ...subject, draw }, setting, progress);
  if (found === null) {
    for (const kind of typeof invariant.always === 'function' ? [] : unseen)
      context.io.stderr.write(`${tellWarning(unseenWarning(name, kind), context.language)}\n`);
    return null;
  }
  const parts = { properties: [property], isUnchecked: true };
  const { run, failure } = playStory(resolveScenario(found.short.story), { property: property.name, parts });
  if (failure === null) throw new Error('a run that failed once fails again');
  const message = run.verdicts().find((one) => one.name === failure.property)?.found?.finding.values[
    'message'
  ];
  const capsule = capsuleOfExhibit({ story: found.short.story, failure, parts });
  return {
    ...found,
    at: moment(failure.atUs),
    message: typeof message === 'string' ? message : null,
    file: folder.keep(fileWord(name), Buffer.from(writeCapsule(capsule))),
    page: [['run', capsuleToLink(capsule)]],
  };
}

/** @throws InputError if the program waits for something other than its clients. */
export async function searchProgram(
  { program }: ProgramInvariant,
  setting: Setting,
  progress: InvariantProgress,
  context: Context,
): Promise<Found | null> {
  const { name, path, folder, seed } = setting;
  const play = async (story: Scenario, options: PlayOptions) => {
    const { end, ...played } = await playProgram({ shown: path, path }, program, story, options);
    if (end.type !== 'outside') return { end, ...played };
    const { place, lastAwait } = end;
    throw new InputError(
      place === null
        ? { id: 'program.outsideAwait', params: { path, place: lastAwait } }
        : { id: 'program.outside', params: { path, place } },
    );
  };
  const subject = ownProgramSubject(play, {});
  // The first run has no faults.
  const draw = (own: string): Drawn =>
    numberIn(own) === 1 ? { story: programStory({ seed }), kept: 1 } : subject.draw(own);
  const found = await search({ ...subject, draw }, setting, progress);
  if (found === null) return null;
  const file = folder.keep(fileWord(name), '', '.ndjson');
  const played = await play(found.short.story, {
    recorder: new Recorder(
      openOutput(file, 'folder', { directory: context.io.directory }, 'append'),
      () => {},
    ),
  });
  const error = played.end.type === 'failed' ? played.end.error : null;
  const message =
    error instanceof Error
      ? messageOf(error, context.language)
      : endText({ shown: path, path }, played, context);
  return {
    ...found,
    at: moment(played.atUs),
    message,
    file,
    page: viewTarget(file, [], [], { ...context.io, usedFiles: [] }),
  };
}
