/**
 * One of the two runs that `zablab diff` compares: executed, or read from a trace that cannot be executed
 * again.
 */
import type { ZabRun } from '../../../scenarios/run/runWith.ts';
import type { Expectation, ResolvedScenario } from '../../../scenarios/story/resolve/resolved.ts';
import { checkScenario } from '../../../scenarios/story/shape/checkScenario.ts';
import { ScenarioError } from '../../../scenarios/text/mistakes/scenarioError.ts';
import type { ZabProcess, ZabVocabulary } from '../../../model/index.ts';
import { Recording, type TraceRow } from '../../../sim/index.ts';
import { diffCommand } from './declaration.ts';
import { type Context, ownVersion } from '../../terminal/context.ts';
import { InputError } from '../../terminal/errors.ts';
import type { CliMessage } from '../../terminal/language/message.ts';
import { type Changes, refuseChanges, wordsOf } from '../../files/changes.ts';
import type { InputFile } from '../../files/inputFile.ts';
import { type FoundHeader, hasRows, headerOf, readTrace } from './readTrace.ts';
import { shellWords } from '../../terminal/oneLine.ts';
import { warnOfReleases } from '../../stories/warnings.ts';
import { prepareRun, type PreparedRun, prepareStory } from '../../stories/prepareRun.ts';
import { isKnownInput, openInput, storyIn } from '../../stories/storySource.ts';
import { storedChanges } from '../../stories/storedChanges.ts';
import { diffMessage } from './texts.ts';
import { saysReleaseAndBugs, withEarlierDefaults } from '../../../scenarios/run/migration/earlierDefaults.ts';
import { migrated } from '../../../scenarios/run/migration/migrate.ts';
import { BUILD, buildName } from '../../../scenarios/run/version.ts';
import { unlessThrown } from '../../../sim/data/thrown.ts';

interface About {
  readonly story: string;
  readonly seed: string;
  readonly digest: string;
  readonly events: number;
  /** The trace file it was read from, as typed. */
  readonly path: string | null;
  /** It is a trace that does not say its release and its bugs. */
  readonly hasEarlierDefaults?: boolean;
}

export interface ExecutedRun extends About {
  readonly kind: 'executed';
  readonly scenario: ResolvedScenario;
  readonly recording: Recording<ZabProcess, ZabVocabulary, Expectation>;
  /** Executes the run again. @returns All rows, including those after the last event. */
  rows(): Iterable<TraceRow>;
}

interface RecordedRun extends About {
  readonly kind: 'read';
  readonly rows: readonly TraceRow[];
  /** Why it was not executed. */
  readonly why: CliMessage;
}

const SEED_CHARACTERS_MAX = 64;

export type ComparedRun = ExecutedRun | RecordedRun;

/**
 * @param other - The run that it is compared with. A story gets the defaults of an older trace, or the two would differ in their release.
 * @throws An input error if the story, the file or a change is wrong.
 */
export function comparedRun(
  word: string,
  typed: Changes,
  context: Context,
  other?: ComparedRun,
): ComparedRun {
  const { story, seed } = splitSeed(word, context);
  if (seed !== null && (seed.length < 1 || seed.length > SEED_CHARACTERS_MAX))
    throw new InputError(diffMessage('wrong.seed', { word, found: seed.length }));
  const input = openInput(story, diffCommand.argument.takes, context.io);
  if (input.kind === 'trace') {
    refuseChanges({ seed: seed ?? undefined, ...typed }, story);
    return recordedRun(input);
  }
  const found = storyIn(input);
  const changes = other?.hasEarlierDefaults === true ? storedChanges(found, typed, null) : typed;
  const prepared = prepareRun(found, { seed: seed ?? undefined, ...changes });
  warnOfReleases([prepared.scenario], story, context);
  const side = executed(prepared, null);
  // The seed is printed anyway.
  const words = wordsOf({ ...changes, seed: undefined });
  return words.length === 0 ? side : { ...side, story: `${side.story} ${shellWords(words)}` };
}

/**
 * Splits `STORY@SEED` at the first `@` with a runnable story before it. Without one, the story's own seed is
 * used.
 */
function splitSeed(word: string, { io }: Context): { readonly story: string; readonly seed: string | null } {
  if (isKnownInput(word, io)) return { story: word, seed: null };
  for (let at = word.indexOf('@'); at >= 0; at = word.indexOf('@', at + 1))
    if (isKnownInput(word.slice(0, at), io)) return { story: word.slice(0, at), seed: word.slice(at + 1) };
  const at = word.indexOf('@');
  return at < 0 ? { story: word, seed: null } : { story: word.slice(0, at), seed: word.slice(at + 1) };
}

function executed({ resolved, begin }: PreparedRun, path: string | null): ExecutedRun {
  const run: ZabRun = begin();
  const recording = Recording.of(run, resolved.run.untilUs);
  return {
    kind: 'executed',
    story: resolved.name,
    seed: resolved.run.seed,
    digest: recording.end.world.digest(),
    events: recording.eventCount,
    path,
    scenario: resolved,
    recording,
    rows: () => Recording.of(begin(), resolved.run.untilUs, { withTrace: true }).trace?.rows() ?? [],
  };
}

/** Executes a recorded run again if that gives the same rows: only an executed run has states to compare. */
function recordedRun(file: InputFile): ComparedRun {
  const { shown } = file;
  const header = headerOf(file);
  const { version, build, story, seed, digest, events } = header;
  const own = buildName(ownVersion(), BUILD);
  const again = executeAgain(header, shown);
  const hasEarlierDefaults = !saysReleaseAndBugs(header.scenario);
  // A digest begins with the resolved story, which another build may spell otherwise.
  if (again !== null && (again.digest === digest || build !== BUILD) && hasRows(file, again.rows()))
    return { ...again, hasEarlierDefaults };
  const rows: TraceRow[] = [];
  readTrace(file, (row) => rows.push(row));
  const why: CliMessage =
    build === BUILD
      ? diffMessage('diff.notAsWritten', { path: shown, isStory: again !== null })
      : diffMessage('diff.otherVersion', { path: shown, version: buildName(version, build), own });
  return { kind: 'read', story, seed, digest, events, path: shown, rows, why, hasEarlierDefaults };
}

/** @returns Null if the header does not contain a valid story, because the file was changed. */
function executeAgain(header: FoundHeader, shown: string): ExecutedRun | null {
  return unlessThrown(ScenarioError, () => {
    const { scenario, version: zablab, run } = header;
    const story = migrated(withEarlierDefaults(checkScenario(scenario), { zablab, run }));
    return executed(prepareStory(story, { fallbackName: header.story }), shown);
  });
}
