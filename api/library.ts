/** The functions of the package that search and analyse, for callers without a type check: each refuses arguments that it would not use. */
import { bugModes } from '../model/index.ts';
import type { Failure } from '../scenarios/run/failure.ts';
import { isChecked, partRules, playRules } from './runs.ts';
import {
  areProperties,
  areVariants,
  checkArgument,
  checkOptions,
  isBoolean,
  isFunction,
  isInteger,
  isLimit,
  isList,
  isListOf,
  isObject,
  isOneOf,
  isRelease,
  isText,
  type OptionRules,
  optionsAfter,
  type OrIndex,
} from '../scenarios/run/options.ts';
import type { AuthoredStep } from '../scenarios/story/authored/authoredStep.ts';
import type { Scenario } from '../scenarios/story/authored/scenario.ts';
import * as intervening from '../scenarios/story/intervention/withInterventions.ts';
import type { InterventionOptions } from '../scenarios/story/intervention/withInterventions.ts';
import type { PlainStory } from '../scenarios/story/authored/plainStory.ts';
import { checkScenario } from '../scenarios/story/shape/checkScenario.ts';
import * as capsules from '../search/capsule/capsule.ts';
import * as replays from '../search/capsule/replay.ts';
import type { Replay, ReplayOptions } from '../search/capsule/replay.ts';
import * as cases from '../search/fuzz/fuzzCase.ts';
import type { FuzzOptions } from '../search/fuzz/swarm.ts';
import { isMixed, profileNames, searchNames } from '../search/fuzz/swarmSettings.ts';
import * as shrinking from '../search/shrink/shrink.ts';
import type { PlayOptions } from '../scenarios/run/play.ts';
import type { Capsule } from '../search/capsule/capsule.ts';
import type { CaseOptions, FuzzCase } from '../search/fuzz/fuzzCase.ts';
import type { ShrinkOptions, Shrunk } from '../search/shrink/shrink.ts';
import { migrated } from '../scenarios/run/migration/migrate.ts';

/**
 * Runs a story again and records the random decisions and faults.
 *
 * @param failure - Its property breaks. Other breaches do not end the run.
 * @param options - Parts and limit of the run, if they differ from the defaults.
 * @returns Null if the property does not break.
 */
export function capsuleOf(
  story: PlainStory,
  failure: Pick<Failure, 'property'>,
  options: Pick<PlayOptions, 'parts' | 'eventsMax'> = {},
): Capsule | null {
  checkArgument('capsuleOf', 'failure', failure, isObject);
  checkOptions('capsuleOf', options, { parts: isObject, eventsMax: playRules.eventsMax });
  checkOptions('capsuleOf: parts', options.parts ?? {}, partRules);
  checkArgument('capsuleOf', 'property', failure.property, isChecked(options.parts?.properties));
  return capsules.capsuleOf(migrated(checkScenario(story)), failure, options);
}

const shrinkRules: OptionRules<Omit<ShrinkOptions, 'accepts' | 'kept' | 'find' | 'bug' | 'limits'>> = {
  attemptsMax: isLimit(0),
  isOver: isFunction,
  onProgress: isFunction,
  properties: areProperties,
  harms: playRules.harms,
};

/**
 * Returns the simplest story found that breaks the same property.
 *
 * @param property - Name of a property of mood `always` or `eventually`, or `ASSERTION`.
 * @returns Null where the story does not break the property.
 */
export function shrinkStory(story: PlainStory, property: string, options: ShrinkOptions = {}): Shrunk | null {
  const checked = migrated(checkScenario(story));
  checkOptions('shrinkStory', options, { ...shrinkRules, kept: isInteger(0, checked.steps.length) });
  checkArgument('shrinkStory', 'property', property, isChecked(options.properties));
  return shrinking.shrinkStory(checked, property, options);
}

const fuzzRules: OptionRules<FuzzOptions> = {
  profile: isOneOf(profileNames),
  servers: isInteger(1, 9),
  release: isRelease,
  isAlsoInNewest: isBoolean,
  variants: areVariants,
  bugs: isOneOf(bugModes),
  search: isOneOf(searchNames),
  isFull: isBoolean,
  settings: isListOf(["'tickTime=500'", isText[1]]),
};

const caseRules: OptionRules<CaseOptions> = {
  eventsMax: playRules.eventsMax,
  isIncomparable: isBoolean,
  rules: isObject,
  onLook: isFunction,
};

/** Draws and runs the story of a seed. The same options and seed give the same run everywhere. */
export function fuzzCase(options: FuzzOptions, seed: string, limits: CaseOptions = {}): FuzzCase {
  checkOptions('fuzzCase', options, fuzzRules, ['profile']);
  if (isMixed(options.profile))
    checkArgument('fuzzCase', 'search', options.search, [
      `none with the profile '${options.profile}'`,
      (search) => search === undefined,
    ]);
  checkArgument('fuzzCase', 'seed', seed, isText);
  checkOptions('fuzzCase', limits, caseRules);
  return cases.fuzzCase(options, seed, limits);
}

export function replayCapsule(capsule: Capsule, options?: OrIndex<ReplayOptions>): Replay;
export function replayCapsule(capsule: Capsule, ...rest: unknown[]): Replay {
  checkArgument('replayCapsule', 'capsule', capsule, ['readCapsule(bytes)', isObject[1]]);
  const options = optionsAfter<ReplayOptions>('replayCapsule', capsule, rest, {
    protocol: isFunction,
    eventsMax: playRules.eventsMax,
  });
  return replays.replayCapsule(capsule, options);
}

/**
 * @param interventions - Texts, or steps that have a time of their own.
 * @returns The story with them, and an end that leaves time for their effects.
 */
export function withInterventions(
  story: PlainStory,
  interventions: readonly string[] | readonly AuthoredStep[],
  options: InterventionOptions = {},
): Scenario {
  checkArgument('withInterventions', 'interventions', interventions, isList);
  checkOptions('withInterventions', options, { isEndFixed: isBoolean });
  return intervening.withInterventions(migrated(story), interventions, options);
}
