/** Names that stand in the files, commands and programs of users at an earlier commit still mean something. */
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import {
  type AuthoredStep,
  applySettings,
  readStory,
  resolveScenario,
  resultDocument,
  runScenario,
  type Scenario,
  storyNamed,
  withInterventions,
} from 'zablab';
import { languageOf } from '../../../scenarios/text/language.ts';
import { drawSwarm } from '../../../search/fuzz/swarm.ts';
import { profileNames } from '../../../search/fuzz/swarmSettings.ts';
import { anyFaultPlan, faultWords } from 'zablab/fast-check';
import { zablab } from '../../cli/terminal.ts';
import { commits, goldenJson } from '../../compat/golden.ts';

/** The values that each field of an event or a message may have: one of each kind, or all words. */
type Fields = Readonly<Record<string, Readonly<Record<string, readonly unknown[]>>>>;

interface Names {
  readonly stories: readonly string[];
  readonly releases: readonly string[];
  readonly variants: readonly string[];
  readonly bugs: readonly string[];
  readonly profiles: readonly string[];
  readonly languages: readonly string[];
  readonly faultWords: readonly string[];
  /** By mood. */
  readonly properties: Readonly<Record<string, readonly string[]>>;
  /** Each with a value that it accepts. */
  readonly settings: Readonly<Record<string, string>>;
  readonly interventions: readonly string[];
  readonly events: Fields;
  readonly messages: Fields;
}

const story: Scenario = {
  zablab: 1,
  name: 'names',
  ensemble: { servers: 5, startup: '2ms' },
  steps: [{ at: '0s', start: 'all' }],
  until: '1s',
};

/** @returns What is refused, each with the reason. */
function refusedOf<One>(all: readonly One[], use: (one: One) => unknown): readonly string[] {
  return all.flatMap((one) => {
    try {
      use(one);
      return [];
    } catch (error) {
      return [`${JSON.stringify(one)}: ${String(error)}`];
    }
  });
}

/** Reads such a story from a text: the types of today have no say in it. */
const resolved = (changes: object): unknown =>
  resolveScenario(readStory(JSON.stringify({ ...story, ...changes })).scenario);

const fieldsIn = (table: Fields): readonly (readonly [string, object])[] =>
  Object.entries(table).flatMap(([name, fields]) => [
    [name, {}] as const,
    ...Object.entries(fields).flatMap(([field, values]) =>
      values.map((value) => [name, { [field]: value }] as const),
    ),
  ]);

describe.each(commits)('of %s', (commit) => {
  const names = goldenJson(commit, 'names.json') as Names;

  it('stories', () => {
    expect(names.stories.filter((name) => storyNamed(name)?.name !== name)).toEqual([]);
  });

  it('releases and variants', () => {
    const { releases, variants } = names;
    expect(refusedOf(releases, (release) => resolved({ ensemble: { servers: 3, release } }))).toEqual([]);
    expect(refusedOf(variants, (one) => resolved({ ensemble: { servers: 3, variants: [one] } }))).toEqual([]);
  });

  it('properties, with their moods', () => {
    const { properties } = resultDocument(runScenario(resolveScenario(story)), 'en');
    const now = new Map(properties.map(({ name, mood }) => [name, mood]));
    for (const [mood, all] of Object.entries(names.properties))
      expect(all.filter((name) => now.get(name) !== mood)).toEqual([]);
    const breakable = [...(names.properties['always'] ?? []), ...(names.properties['eventually'] ?? [])];
    expect(refusedOf(breakable, (name) => resolved({ breaks: [name] }))).toEqual([]);
  });

  it('settings', () => {
    const settings = Object.entries(names.settings).map((setting) => setting.join('='));
    expect(refusedOf(settings, (setting) => resolveScenario(applySettings(story, [setting])))).toEqual([]);
  });

  it('interventions', () => {
    const hold = '1s hold 1>3 commit as late';
    const use = (line: string): unknown => resolveScenario(withInterventions(story, [hold, `2s ${line}`]));
    expect(refusedOf(names.interventions, use)).toEqual([]);
  });

  it('events that a step waits for, with their fields', () => {
    const waitFor = ([event, fields]: readonly [string, object]): unknown =>
      resolved({ steps: [...story.steps, { when: { event, ...fields }, heal: 'all' }] });
    expect(refusedOf(fieldsIn(names.events), waitFor)).toEqual([]);
  });

  it('messages that a step holds, with their fields', () => {
    const hold = ([type, fields]: readonly [string, object]): unknown =>
      resolved({
        steps: [...story.steps, { at: '1s', hold: [1, 2], message: { type, ...fields }, as: 'late' }],
      });
    expect(refusedOf(fieldsIn(names.messages), hold)).toEqual([]);
  });

  it('profiles, bugs and languages', async () => {
    const profiles = profileNames.filter((name) => names.profiles.includes(name));
    expect(profiles).toHaveLength(names.profiles.length);
    expect(refusedOf(profiles, (profile) => drawSwarm({ profile }, 'x'))).toEqual([]);
    expect(names.languages.map(languageOf)).toEqual(names.languages);
    for (const bug of names.bugs) {
      // What stands behind it is wrong, so nothing runs: but the bug is known.
      const { err } = await zablab(['fuzz', '--bug', bug, '--runs', 'none']);
      expect(err, bug).toContain('--runs');
    }
  });

  it('kinds of faults that fast-check draws', async () => {
    const kinds = faultWords.filter((word) => names.faultWords.includes(word));
    expect(kinds).toHaveLength(names.faultWords.length);
    for (const kind of kinds) {
      const plans = await fc.sample(anyFaultPlan({ kinds: [kind] }), { numRuns: 5, seed: 1 });
      const steps: readonly AuthoredStep[] = plans.flat();
      expect(steps.length, kind).toBeGreaterThan(0);
      expect(steps.filter((step) => !(kind in step))).toEqual([]);
    }
  });
});
