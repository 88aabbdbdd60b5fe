/** Each variant violates the properties that `kills.ts` lists for it, in runs that violate nothing without it. */
import { describe, expect, it } from 'vitest';
import { variantRecords } from '../../../../model/bugs/all.ts';
import { type Release, type VariantName, variantNames } from '../../../../model/index.ts';
import { propertyRecords } from '../../../../model/properties/all.ts';
import {
  applySettings,
  fuzzCase,
  type FuzzOptions,
  resolveScenario,
  runScenario,
  type Scenario,
  seedOfCase,
} from '../../../../api/index.ts';
import { bugStories } from '../../../../scenarios/story/builtIn/stories.ts';
import { directedElections, missedIn } from '../../../model/properties/directedElections.ts';
import { directedLeaders } from '../../../model/properties/directedLeaders.ts';
import { directedPromises } from '../../../model/properties/directedPromises.ts';
import { directedSessions } from '../../../model/properties/directedSessions.ts';
import { directedRecovery } from '../../../model/properties/directedStories.ts';
import { type Outcome, outcomeOf, type PlayedStory } from '../../../model/properties/playedStory.ts';
import { randomStory } from '../../../model/properties/randomStories.ts';
import { storedFailure } from '../../../../tools/generate/pins/storedFailures.ts';
import { kills } from './kills.ts';

type Names = readonly string[];

/** Plays stories with a variant. @returns Those of the wanted properties that none of them violated. */
type Trial = (variant: VariantName, wanted: Names) => Names;

const violatedBy = (variant: VariantName): Names => kills[variant] ?? [];

const without = (names: Names, others: Names): Names => names.filter((name) => !others.includes(name));

const withVariant = (story: PlayedStory, variant: VariantName, release?: Release): PlayedStory => ({
  ...story,
  config: { ...story.config, variants: [variant], release: release ?? story.config.release },
});

const complaints = ({ broken, stopped }: Outcome): Names =>
  stopped === null ? broken : [...broken, stopped];

const inElections: Trial = (variant, wanted) => {
  let left = wanted;
  for (const one of directedElections.filter((election) => election.variant === variant)) {
    const added = without(missedIn(one, [variant]), missedIn(one, []));
    expect(without(one.prevents ?? [], added)).toEqual([]);
    left = without(left, added);
  }
  return left;
};

const directed = [...directedLeaders, ...directedRecovery, ...directedSessions, ...directedPromises];

const inDirectedStories: Trial = (variant, wanted) => {
  let left = wanted;
  for (const { reaches = [], release, story } of directed.filter((one) => one.variant === variant)) {
    const withRule = outcomeOf(story);
    const withoutRule = outcomeOf(withVariant(story, variant, release));
    expect(complaints(withRule)).toEqual([]);
    expect(without(wanted, withoutRule.broken), 'each story shows a violation').not.toEqual(wanted);
    expect(without(reaches, without(withoutRule.reached, withRule.reached))).toEqual([]);
    left = without(left, withoutRule.broken);
  }
  return left;
};

const storedStory = (variant: VariantName): Scenario | undefined =>
  bugStories.find(
    ({ name, ensemble }) => name === variant.toLowerCase() && ensemble.variants?.includes(variant),
  ) ??
  storedFailure(variant) ??
  undefined;

/** @returns What the variant violates in the story. Without it, only a bug that it needs may violate anything. */
function violatedIn(scenario: Scenario, variant: VariantName): Names {
  const { breaks: _, ...story } = scenario;
  const brokenWith = (names: Names): Names =>
    runScenario(resolveScenario(applySettings(story, [`variants=${names.join()}`]))).properties.flatMap(
      ({ name, mood, held }) => (mood !== 'sometimes' && !held ? [name] : []),
    );
  const { needs } = variantRecords[variant];
  const needed = needs === undefined ? [] : [needs];
  const anyway = brokenWith(needed);
  expect(without(anyway, needed.flatMap(violatedBy))).toEqual([]);
  return without(brokenWith([variant, ...needed]), anyway);
}

const inStoredStory: Trial = (variant, wanted) => {
  const story = wanted.length === 0 ? undefined : storedStory(variant);
  return story === undefined ? wanted : without(wanted, violatedIn(story, variant));
};

/** Beyond this many stories a variant counts as one that violates nothing. */
const STORIES_MAX = 60;

const inRandomStories: Trial = (variant, wanted) => {
  let left = wanted;
  for (let number = 0; left.length > 0 && number < STORIES_MAX; number++) {
    const story = randomStory(number);
    const still = without(left, outcomeOf(withVariant(story, variant), { untilBroken: left }).broken);
    if (still.length < left.length) expect(complaints(outcomeOf(story))).toEqual([]);
    left = still;
  }
  return left;
};

/** Slower, but these stories have the sessions, disks or reconfigurations that the record of the bug asks for. */
const inSearch: Trial = (variant, wanted) => {
  const { profile = 'writes', release } = variantRecords[variant];
  const options: FuzzOptions = { profile, variants: [variant], ...(release !== undefined && { release }) };
  let left = wanted;
  for (let index = 0; left.length > 0 && index < 5 * STORIES_MAX; index++) {
    const { story, played } = fuzzCase(options, seedOfCase('kill', index));
    if (played.failure !== null) left = without(left, violatedIn(story, variant));
  }
  return left;
};

const trials = [inElections, inDirectedStories, inStoredStory, inRandomStories, inSearch];

describe('the kill matrix', () => {
  it.each(variantNames.map((variant) => [variant, violatedBy(variant)] as const))(
    '%s violates %j',
    (variant, named) => {
      const left = trials.reduce((wanted, trial) => trial(variant, wanted), named);
      expect(left, 'not violated: does a rule ask isOn, or does the bug need a story?').toEqual([]);
    },
  );

  it('finds a bug of sessions without a story for it', () => {
    expect(inSearch('expiry-outlives-role', violatedBy('expiry-outlives-role'))).toEqual([]);
  });

  it('has each variant, unless its record says why it violates nothing', () => {
    const isExcused = (name: VariantName): boolean =>
      'never' in variantRecords[name] || 'harmless' in variantRecords[name];
    expect(variantNames.filter((name) => (violatedBy(name).length === 0) !== isExcused(name))).toEqual([]);
  });

  it('has each property', () => {
    const required = propertyRecords.flatMap(({ name, mood }) => (mood === 'sometimes' ? [] : name));
    expect(without(required, Object.values(kills).flat())).toEqual([]);
  });

  it('has only what the records of the bugs declare', () => {
    expect(
      variantNames.flatMap((name) => without(violatedBy(name), variantRecords[name].breaks ?? [])),
    ).toEqual([]);
  });

  it('has a case for each situation that a variant prevents', () => {
    const declared = variantNames.flatMap((variant) => {
      const { never } = variantRecords[variant];
      return never === undefined ? [] : `${variant}: ${never}`;
    });
    const tried = directedElections.flatMap(({ variant, prevents = [] }) =>
      prevents.map((name) => `${variant}: ${name}`),
    );
    expect(without(declared, tried)).toEqual([]);
  });
});
