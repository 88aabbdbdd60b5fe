/** The functions of the package that run a story, for callers without a type check: each refuses arguments that it would not use. */
import type { ZabProcess } from '../model/index.ts';
import type { Property } from '../sim/index.ts';
import type { Objection, ResolvedScenario } from '../scenarios/story/resolve/resolved.ts';
import { propertyNames } from '../scenarios/story/words/propertyNames.ts';
import { ASSERTION, EXPECTED, LEADERLESS, STOPPED } from '../scenarios/run/failure.ts';
import {
  areProperties,
  argumentsAfter,
  checkArgument,
  checkOptions,
  isBoolean,
  isFunction,
  isLimit,
  isList,
  isListOf,
  isObject,
  isOneOf,
  isText,
  type OptionRule,
  type OptionRules,
  optionsAfter,
  type OrIndex,
} from '../scenarios/run/options.ts';
import type { PlainStory, Procedure, WrittenStory } from '../scenarios/story/authored/plainStory.ts';
import * as resolving from '../scenarios/story/resolve/resolve.ts';
import * as playing from '../scenarios/run/play.ts';
import type { Played, PlayOptions } from '../scenarios/run/play.ts';
import * as running from '../scenarios/run/run.ts';
import type { RunOptions } from '../scenarios/run/run.ts';
import type { RunResult } from '../scenarios/run/runResult.ts';
import type { RunParts, ZabRun } from '../scenarios/run/runWith.ts';
import { harmNames } from '../scenarios/run/harm/harm.ts';
import * as written from '../scenarios/run/written/cases.ts';
import { ScenarioError } from '../scenarios/text/mistakes/scenarioError.ts';
import { notice, ofKind, withPlace } from '../apps/diagnose/configuration/notices.ts';
import { readConfiguration } from '../apps/diagnose/configuration/readConfiguration.ts';
import type { Scenario } from '../scenarios/story/authored/scenario.ts';
import { StoryFiles } from '../apps/diagnose/configuration/stepFiles.ts';

/** Why the files of a story from `casesOf` keep it from passing. A copy of the story keeps them. */
const OBJECTIONS = Symbol.for('zablab.objections');
type Judged = Scenario & { readonly [OBJECTIONS]?: readonly Objection[] };

const isResolved: OptionRule = [
  'resolveScenario(story)',
  (value) => isObject[1]((value as Partial<ResolvedScenario> | null | undefined)?.run),
];

/** A property that the run does not have is never violated. */
export const isChecked = (own: readonly Property<ZabProcess>[] = []): OptionRule =>
  isOneOf([...propertyNames, ASSERTION, EXPECTED, LEADERLESS, STOPPED, ...own.map(({ name }) => name)]);

export const partRules: OptionRules<RunParts> = {
  protocol: isFunction,
  keepsDecisions: isBoolean,
  isIncomparable: isBoolean,
  given: isList,
  anchors: isList,
  properties: areProperties,
  isUnchecked: isBoolean,
  skipsOutages: isBoolean,
  forgets: isBoolean,
  stopsLoops: isBoolean,
};

/**
 * @param fallbackName - What a story that has no name is called.
 * @throws ScenarioError at the first mistake, also in a story that was written in JavaScript without types.
 */
export function resolveScenario(given: PlainStory | Procedure, fallbackName?: string): ResolvedScenario;
export function resolveScenario(given: PlainStory | Procedure, ...rest: unknown[]): ResolvedScenario {
  const story: Judged = written.onlyCaseOf(given);
  const resolved = resolving.resolveScenario(story, ...(argumentsAfter(given, rest) as [string?]));
  const objections = (story.breaks ?? []).length > 0 ? undefined : story[OBJECTIONS];
  return objections === undefined ? resolved : { ...resolved, objections };
}

/**
 * @param readFile - Gives the text of a `zoo.cfg` or a manifest that a `zooCfgFile` names.
 * @returns The plain stories that a story with `roll`, `sites`, `forEach` or `zooCfgFile` stands for.
 */
export function casesOf(
  story: WrittenStory,
  readFile?: (name: string) => string,
): readonly written.StoryCase[];
export function casesOf(story: WrittenStory, ...rest: unknown[]): readonly written.StoryCase[] {
  const [readFile] = argumentsAfter(story, rest) as [((name: string) => unknown)?];
  if (readFile === undefined) return written.casesOf(story).cases;
  checkArgument('casesOf', 'readFile', readFile, isFunction);
  const files = new StoryFiles(story, (names, path) => {
    const configuration = readConfiguration(
      names.map((name) => ({ name, text: String(readFile(name)) })),
      () => null,
    );
    const { ensemble, notices } = configuration;
    const [unread] = ofKind(notices, 'unread');
    if (ensemble !== null && unread === undefined)
      return { configuration, scenario: { zablab: 3, ensemble, steps: [] } };
    const params = withPlace(unread ?? notices[0] ?? notice('unread', null, 'noSettings'));
    throw new ScenarioError(path, { id: 'error.inFile', params });
  });
  const cases = written
    .casesOf(story, files.read)
    .cases.map((one) => ({ ...one, warnings: [...one.warnings, ...files.unsimulated.warnings] }));
  const objections = files.objections();
  return objections.length === 0
    ? cases
    : cases.map((one) => ({ ...one, story: { ...one.story, [OBJECTIONS]: objections } }));
}

/** @returns The run at time 0: nothing has happened yet. */
export function beginRun(scenario: Pick<ResolvedScenario, 'run'>, parts?: OrIndex<RunParts>): ZabRun;
export function beginRun(scenario: Pick<ResolvedScenario, 'run'>, ...rest: unknown[]): ZabRun {
  checkArgument('beginRun', 'scenario', scenario, isResolved);
  const parts = optionsAfter('beginRun', scenario, rest, partRules);
  return running.beginRun(scenario, parts);
}

const runRules: OptionRules<RunOptions> = {
  trace: isObject,
  onProgress: isFunction,
};

/** Runs a story from its beginning to its end. */
export function runScenario(scenario: ResolvedScenario, options?: OrIndex<RunOptions>): RunResult;
export function runScenario(scenario: ResolvedScenario, ...rest: unknown[]): RunResult {
  checkArgument('runScenario', 'scenario', scenario, isResolved);
  const options = optionsAfter('runScenario', scenario, rest, runRules);
  return running.runScenario(scenario, options);
}

export const playRules: OptionRules<PlayOptions> = {
  property: isText,
  harms: isListOf(isOneOf(harmNames)),
  isOver: isFunction,
  everyUs: isLimit(1),
  eventsMax: isLimit(0),
  eventsAhead: isLimit(0),
  atLimit: isFunction,
  expected: isListOf(isText),
  parts: isObject,
};

/** Runs a story until something breaks, `isOver` returns true, or it ends. */
export function playStory(scenario: Pick<ResolvedScenario, 'run'>, options?: OrIndex<PlayOptions>): Played;
export function playStory(scenario: Pick<ResolvedScenario, 'run'>, ...rest: unknown[]): Played {
  checkArgument('playStory', 'scenario', scenario, isResolved);
  const options = optionsAfter('playStory', scenario, rest, playRules);
  const { property, parts = {} } = options;
  checkOptions('playStory: parts', parts, partRules);
  if (property !== undefined) checkArgument('playStory', 'property', property, isChecked(parts.properties));
  return playing.playStory(scenario, options);
}
