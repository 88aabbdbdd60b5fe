/** `zablab explore`: every order of what can happen from the end of a story on, within a bound. */
import { setImmediate } from 'node:timers/promises';
import { capsuleOf } from '../../../api/library.ts';
import { remarkText } from '../../../api/message.ts';
import { resolveScenario } from '../../../api/runs.ts';
import { type Account, badIn, missedIn, verdictOf } from '../../../scenarios/run/account/account.ts';
import { knownBugBehind } from '../../../scenarios/run/knownBug.ts';
import type { Scenario } from '../../../scenarios/story/authored/scenario.ts';
import { ScenarioError } from '../../../scenarios/text/mistakes/scenarioError.ts';
import { writeCapsule } from '../../../search/capsule/write.ts';
import { type Bound, BOUND_MAX as EXPLORED_MAX, boundNames } from '../../../search/explore/bound.ts';
import { Exploration } from '../../../search/explore/explore.ts';
import { storyToPaste } from '../../../search/shrink/storyToPaste.ts';
import { tuneEngine } from '../../terminal/engineSettings.ts';
import { readTimeFrom } from '../../../scenarios/story/syntax/time.ts';
import type { OptionsOf, Words } from '../../arguments/declaration.ts';
import { type Context, printJson } from '../../terminal/context.ts';
import { EXIT, exitCodeOf, InputError } from '../../terminal/errors.ts';
import { wordsOf } from '../../files/changes.ts';
import { withChanges } from '../../stories/prepareRun.ts';
import { openInput, storyIn } from '../../stories/storySource.ts';
import { exploredLines, type Explored } from './exploreOutput.ts';
import { exploredAccount } from './exploredAccount.ts';
import { leftOutOf } from './leftOut.ts';
import { oneLine } from '../../terminal/oneLine.ts';
import { FailureFolder } from '../../search/failureFolder.ts';
import { SearchFile } from './savedSearch.ts';
import { exploreCommand } from './declaration.ts';
import { exploreMessage } from './texts.ts';
import { valuesOf } from '../../arguments/values.ts';
import { tellFailure } from '../../stories/early.ts';
import { listenForInterrupt } from '../../terminal/io.ts';
import { warnOfReleases } from '../../stories/warnings.ts';

type ExploreOptions = OptionsOf<typeof exploreCommand>;

const DEFAULT_BOUND = 'writes=1';
const STATES = 1_000_000;
/** Each state that waits in a search by levels keeps its world, of about 20 kB. */
const WAITING_MAX = 50_000;
/** This long the search runs before an interruption is noticed. */
const SLICE_MS = 100;

/** @returns The exit code. */
export async function explore([word]: Words, options: ExploreOptions, context: Context): Promise<number> {
  const { io } = context;
  const bound = boundOf(options.bound ?? DEFAULT_BOUND);
  const { states: statesMax = STATES } = valuesOf(exploreCommand.options, options);
  const found = storyIn(openInput(word, exploreCommand.argument.takes, io));
  const folder = new FailureFolder(options.out, io);
  const saved = options.save === undefined ? null : new SearchFile(options.save, io);
  const { scenario: story, fallbackName } = withChanges(found, saved?.completed(found, options) ?? options);
  await tuneEngine('exploration');
  // Into the depth is fastest. If that finds something, a search by levels finds the shortest way there.
  const begun = depthFirst(story, bound, withinOf(options.within), saved);
  saved?.resume(begun);
  const otherBuilds = saved?.otherBuilds ?? [];
  const { deep, isInterrupted } = await searchedByThisBuild(
    begun,
    saved,
    statesMax,
    context,
    () => new Exploration(story, bound, { waitingMax: 0, withinUs: begun.withinUs }),
  );
  if (deep.search.found === null) saved?.save(deep);
  const [property] = deep.search.found?.properties ?? [];
  if (property !== undefined)
    tellFailure(word, { property, event: deep.search.transitions, atUs: 0, message: null }, context);
  const exploration =
    deep.search.found === null ? deep : await shortest(deep, story, bound, statesMax, context);
  const { search } = exploration;
  const name = story.name ?? fallbackName;
  warnOfReleases([story], word, context);
  const searched: Omit<Explored, 'account'> = {
    story: name,
    resolved: resolveScenario(story),
    bound,
    states: search.states.size,
    steps: search.transitions,
    depth: search.depth,
    waiting: search.waiting,
    withinUs: deep.withinUs,
    expected: search.expected,
    interchangeable: search.symmetry?.learners ?? [],
    found: search.found,
    isShortest: search.isByLevel,
    ...keepFound(exploration, name, folder),
    properties: exploration.verdicts,
    leftOut: leftOutOf(found.scenario, story, bound, exploration),
  };
  const isCutOff = story.until !== found.scenario.until;
  const account = exploredAccount(story, searched, {
    isCutOff,
    isInterrupted,
    isAdapted: found.kind === 'builtIn' && wordsOf(options).length > 0,
  });
  const explored = { ...searched, account };
  if (options.json === true)
    printJson(
      {
        ...documentOf(explored),
        ...verdictFields(account, context),
        otherBuilds,
        ...(isInterrupted && { interrupted: true }),
      },
      context,
    );
  else io.stdout.write(`${exploredLines(explored, options, context).join('\n')}\n`);
  return isInterrupted && explored.found === null ? EXIT.interrupted : exitCodeOf(account);
}

/**
 * A search that would never end gets a time limit, unless it continues one that was saved without a limit. The servers then have time to
 * notice a fault, and to elect another leader.
 */
function depthFirst(
  story: Scenario,
  bound: Bound,
  withinUs: number | null,
  saved: SearchFile | null,
): Exploration {
  const asked = new Exploration(story, bound, { waitingMax: 0, withinUs });
  if (asked.withinUs !== null || !asked.hasEndlessFault || saved?.holds(asked) === true) return asked;
  return new Exploration(story, bound, { waitingMax: 0, withinUs: 2 * asked.silenceUs });
}

/** States that another build has checked are no evidence for this one. If such a search finds nothing, this build repeats all of it. */
async function searchedByThisBuild(
  begun: Exploration,
  saved: SearchFile | null,
  statesMax: number,
  context: Context,
  anew: () => Exploration,
): Promise<{ readonly deep: Exploration; readonly isInterrupted: boolean }> {
  const isInterrupted = await searchAll(begun, statesMax, context).catch((error: unknown) => {
    throw saved === null ? error : saved.blame(error);
  });
  const { found, waiting } = begun.search;
  if (saved === null || saved.otherBuilds.length === 0) return { deep: begun, isInterrupted };
  // Damage to the file may show only during the search, and its error must be the only line.
  const warning = exploreMessage('explore.otherBuild', { path: saved.shown, builds: saved.otherBuilds });
  context.io.stderr.write(`${oneLine(context.text(warning))}\n`);
  if (found !== null || waiting > 0) return { deep: begun, isInterrupted };
  saved.otherBuilds = [];
  const deep = anew();
  return { deep, isInterrupted: await searchAll(deep, statesMax, context) };
}

const verdictFields = (account: Account, { language }: Context): object => ({
  verdict: verdictOf(account),
  failures: badIn(account).map((remark) => remarkText(remark, language)),
  missed: missedIn(account).map((remark) => remarkText(remark, language)),
});

/** @returns The search with the shortest way to a violation; `deep` if too many states wait before there is one. */
async function shortest(
  deep: Exploration,
  story: Scenario,
  bound: Bound,
  statesMax: number,
  context: Context,
): Promise<Exploration> {
  const byLevels = new Exploration(story, bound, { waitingMax: WAITING_MAX, withinUs: deep.withinUs });
  await searchAll(byLevels, statesMax, context, () => !byLevels.search.isByLevel);
  return byLevels.search.found === null ? deep : byLevels;
}

/** @returns Whether it was interrupted. */
async function searchAll(
  { search }: Exploration,
  statesMax: number,
  context: Context,
  isEnough: () => boolean = () => false,
): Promise<boolean> {
  const { io } = context;
  const { isInterrupted, stopListening } = listenForInterrupt(io);
  const { progress } = context;
  for (let isOver = false; !isOver && !isInterrupted() && !isEnough();) {
    const endMs = performance.now() + SLICE_MS;
    while (!isOver && performance.now() < endMs) isOver = search.states.size >= statesMax || !search.step();
    const params = { states: search.states.size, depth: search.depth, waiting: search.waiting };
    progress.show(context.text(exploreMessage('explore.progress', params)));
    await setImmediate();
  }
  progress.clear();
  stopListening();
  return isInterrupted();
}

/** @returns Path of the capsule, and the bug behind it; null if nothing was found, or if its order cannot be forced by latencies alone. */
function keepFound(
  exploration: Exploration,
  name: string,
  folder: FailureFolder,
): Pick<Explored, 'hasCapsule' | 'file' | 'unsaved' | 'knownBug'> {
  const [property] = exploration.search.found?.properties ?? [];
  const story = property === undefined ? null : exploration.counterexample();
  const capsule = story === null || property === undefined ? null : capsuleOf(story, { property });
  if (capsule === null) return { hasCapsule: false, file: null, knownBug: null };
  const file = folder.keep(`${name}-explored`, Buffer.from(writeCapsule(capsule)));
  return {
    hasCapsule: true,
    file,
    ...(file === null && { unsaved: storyToPaste(capsule.story, capsule.failure) }),
    knownBug: knownBugBehind(resolveScenario(capsule.story), capsule.failure.property),
  };
}

/** Reads `crashes=1,writes=2`. */
function boundOf(text: string): Bound {
  const bound = { crashes: 0, powerFailures: 0, partitions: 0, writes: 0 };
  for (const part of text.split(',')) {
    const [key = '', value = ''] = part.split('=').map((side) => side.trim());
    const name = boundNames.find((known) => known === key);
    if (name === undefined || !/^\d{1,2}$/.test(value) || Number(value) > EXPLORED_MAX)
      throw new InputError(
        exploreMessage('explore.bound', { found: part, known: boundNames, most: EXPLORED_MAX }),
      );
    bound[name] = Number(value);
  }
  return bound;
}

function withinOf(text: string | undefined): number | null {
  const us = text === undefined ? null : readTimeFrom(text, 0);
  if (us === null || typeof us === 'number') return us;
  throw new ScenarioError(['--within'], us);
}

const documentOf = ({ found, waiting, isShortest, file, ...rest }: Explored): object => ({
  story: rest.story,
  bound: rest.bound,
  complete: found === null && waiting === 0,
  states: rest.states,
  steps: rest.steps,
  depth: rest.depth,
  waiting,
  withinUs: rest.withinUs,
  expected: rest.expected,
  interchangeable: rest.interchangeable,
  violated: found?.properties ?? [],
  length: found?.depth ?? null,
  shortest: found !== null && isShortest,
  capsule: file,
  knownBug: rest.knownBug,
  properties: rest.properties,
  leftOut: rest.leftOut,
});
