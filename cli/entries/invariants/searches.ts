/** The subject of the search of a test: an invariant over a story, or a program. */
import type { Scenario } from '../../../scenarios/story/authored/scenario.ts';
import { type Drawn, numberIn, type Subject } from '../../../search/subject.ts';
import { InvariantSubject } from '../../../search/subjects/invariants.ts';
import { placesInFile } from '../../live/programs/places.ts';
import { playOwn } from '../../live/programs/playOwn.ts';
import type { ProgramResult } from '../../live/programs/programResult.ts';
import { programStory, savedStory, untilOf } from '../../live/programs/programStory.ts';
import type { Calling } from '../../../scenarios/run/claims/calls.ts';
import { stated } from '../../../scenarios/run/claims/stated.ts';
import {
  addedTo,
  type GivenStory,
  objectionsToFiles,
  storiesOf,
  storyOf,
} from '../../search/code/invariant.ts';
import { ownProgramSubject, type PlayOwn } from '../../search/code/ownCode.ts';
import type { Context } from '../../terminal/context.ts';
import { type TestTarget, claimOfInvariant, claimOfProgram } from './canary.ts';
import { type ClaimInvariant, type ProgramInvariant, RUNS } from './options.ts';
import { noteTurn } from './watchdog.ts';
import { storyWarnings } from '../../stories/warnings.ts';
import type { ScenarioWarning } from '../../../scenarios/text/mistakes/scenarioError.ts';
import { overCases } from '../../../search/subjects/cases.ts';
import { acceptedBugs } from '../../search/acceptOption.ts';
import { accepting } from '../../../search/subjects/accepting.ts';
import { asking } from '../../../search/subjects/asking.ts';
import { tellingLimits } from '../../search/faultOptions.ts';

/** What the search is doing, for the report of an endless loop. */
interface Running {
  seed: string;
  /** Whether the code of the user has control. */
  isInCode: boolean;
}

export interface Setting {
  readonly name: string;
  /** The file of the test. */
  readonly path: string;
  readonly seed: string;
  readonly running: Running;
}

export interface Search {
  readonly subject: Subject;
  readonly claim: TestTarget;
  /** Of an invariant; null for a program. */
  readonly story: Scenario | null;
  /** Also of a program: a story with its ensemble. */
  readonly tested: Scenario;
  readonly warnings: readonly ScenarioWarning[];
}

type OfClaims = ClaimInvariant<Record<string, unknown>, GivenStory>;
type OfProgram = ProgramInvariant<boolean | readonly string[]>;

const isOfProgram = (options: OfClaims | OfProgram): options is OfProgram =>
  'program' in options && options.program !== undefined;

/** @throws An input error about the story. */
export const searchOf = (options: OfClaims | OfProgram, setting: Setting, context: Context): Search =>
  isOfProgram(options) ? ofProgram(options, setting, context) : ofStory(options, setting, context);

/** Lets the watchdog see when the code of the user has control. */
export const watching =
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

function ofStory(invariant: OfClaims, { name, running }: Setting, { io }: Context): Search {
  const stories = storiesOf(invariant.story, { directory: io.directory });
  const { story, cases, warnings } = stories;
  const claimsIn = (one: typeof story) => stated(name, invariant, one, watching(running)).properties;
  const { runs = RUNS } = invariant;
  const objections = invariant.violated ? [] : objectionsToFiles(stories, story);
  const added = {
    ...addedTo(invariant),
    objections,
    isCanary: Boolean(invariant.violated),
    ...(runs === 1 && { faults: false }),
  };
  const subject = overCases({ story, cases }, (one) => new InvariantSubject(one, claimsIn(one), added));
  // A command counts its runs from 0, and a test from 1. Both do the same runs.
  const draw = (seed: string) =>
    subject.draw(runs > 1 && numberIn(seed) === runs ? seed.replace(/\d+$/, '0') : seed);
  return {
    subject: tellingLimits({ ...subject, draw }, added.faults ? added : {}),
    claim: claimOfInvariant(
      claimsIn(story).map((one) => one.name),
      invariant,
    ),
    story,
    tested: story,
    warnings: [...warnings, ...storyWarnings(story)],
  };
}

function ofProgram(
  { program: main, story, faults = true, maxFaults, until, accept, violated }: OfProgram,
  { path, seed, running }: Setting,
  { io }: Context,
): Search {
  const within = story === undefined ? undefined : storyOf(story, { directory: io.directory });
  const loaded = { main, untilUs: untilOf(until, 'until') };
  const onTurn = (atUs: number | null): void => {
    noteTurn();
    running.isInCode = atUs !== null;
  };
  const own = { onTurn, shown: path, placeIn: placesInFile(path), load: () => Promise.resolve(loaded) };
  let last: ProgramResult | null = null;
  const play: PlayOwn = async (request) => (last = await playOwn(own, request));
  const limits = faults ? { verbs: faults === true ? undefined : faults, maxFaults } : {};
  const [runs, bugs] = [ownProgramSubject(play, {}, within, limits), acceptedBugs(accept, 'accept')];
  // A canary says itself which failure it asks about.
  const subject = violated ? accepting(runs, bugs) : asking(runs, { about: 'result', accept: bugs });
  // The first run has no added faults. Nor has any other seed without a slash.
  const plain = (run: number): Drawn => ({
    story: programStory({ seed: run === 1 ? seed : `${seed}-${run}`.replaceAll('/', '-') }, within),
    kept: within?.steps.filter((step) => !('expect' in step)).length ?? 1,
  });
  const draw = (ofRun: string): Drawn =>
    faults && numberIn(ofRun) > 1 ? subject.draw(ofRun) : plain(numberIn(ofRun));
  return {
    subject: { ...subject, draw },
    claim: claimOfProgram(() => last),
    story: null,
    tested: plain(1).story,
    warnings: within === undefined ? [] : storyWarnings(savedStory(within)),
  };
}
