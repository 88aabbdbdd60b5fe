/** What each record of a verb promises. A new verb is tested here without a line of its own. */
import { describe, expect, it } from 'vitest';
import {
  beginRun,
  narrateAll,
  readIntervention,
  resolveScenario,
  runScenario,
  type Scenario,
  writeIntervention,
} from '../../../api/index.ts';
import { say } from '../../../api/message.ts';
import { languages } from '../../../scenarios/text/language.ts';
import { verbsBehind } from '../../../scenarios/run/knownBug.ts';
import { propertyNames } from '../../../scenarios/story/words/propertyNames.ts';
import { RandomChoices } from '../../../scenarios/run/randomChoices.ts';
import { drawFault, formsOf } from '../../../search/drawFault.ts';
import { type VerbName, verbNames, verbRecords } from '../../../scenarios/story/verbs/all.ts';
import { faultRecords, faultVerbs, losesData, takes } from '../../../scenarios/story/verbs/faults.ts';
import { copyingSteps, Trace } from '../../../sim/index.ts';

const SHORT = { tickTime: 100, initLimit: 3, syncLimit: 2, cnxTimeout: 200, maxNotificationInterval: 400 };

const storyOf = (steps: readonly object[], until: string): Scenario =>
  ({
    zablab: 3,
    // Among three servers a ring cuts no link.
    ensemble: {
      servers: steps.some((step) => Object.keys(step).some((key) => takes(key, 'members'))) ? 5 : 3,
      ...SHORT,
    },
    steps: [
      { at: '0s', start: 'all' },
      { at: '1s', create: { path: '/a', through: 1 } },
      ...steps,
      { every: '1s', from: '2100ms', times: 2, set: { path: '/a', data: 'x' } },
    ],
    until,
  }) as Scenario;

const trialOf = (name: VerbName): readonly object[] => (verbRecords[name].trial ?? []).map(readIntervention);

describe.each(verbNames.filter((name) => verbRecords[name].takes.written !== null))('%s', (name) => {
  it('has an example that is written as it is read, plays, and is narrated in both languages', () => {
    const line = `2s ${name} ${verbRecords[name].example}`;
    expect(writeIntervention(readIntervention(line))).toBe(line);
    const steps = [...trialOf(name), readIntervention(line)];
    const scenario = resolveScenario(storyOf(steps, '30s'));
    const run = beginRun(scenario);
    const trace = new Trace();
    run.world.trace = trace;
    run.advance(3_000_000);
    expect([...trace.rows()].some(({ t, kind }) => t === 2_000_000 && kind === 'fault')).toBe(true);
    const lines = [...narrateAll(scenario, trace.rows())].filter(({ atUs }) => atUs >= 2_000_000);
    for (const language of languages)
      expect(lines.map((one) => say(one, language)).join('\n')).not.toMatch(/undefined|NaN|\[object/);
  });
});

/** When messages arrive and disks finish, and what servers do: all but the rows of the faults themselves. */
function behaviourOf(steps: readonly object[]): { readonly rows: string; readonly digest: string } {
  const run = beginRun(resolveScenario(storyOf(steps, '30s')));
  const trace = new Trace();
  run.world.trace = trace;
  run.advance(PLAYED_US);
  const seen = [...trace.rows()].filter(({ kind }) =>
    ['deliver', 'applied', 'diskDone', 'diskLoaded', 'stateChanged'].includes(kind),
  );
  return { rows: seen.map(({ t, kind, node }) => `${t} ${kind} ${node}`).join(), digest: run.world.digest() };
}

const PLAYED_US = 3_600_000;

const ends = faultVerbs.flatMap((name) => faultRecords[name].end?.by.filter((by) => by !== name) ?? []);

it.each(faultVerbs.filter((name) => name === 'restart' || !ends.includes(name)))(
  'the example of %s changes the run, also one that is forked before each event',
  (name) => {
    const steps = [readIntervention(`2s ${name} ${faultRecords[name].example}`), ...trialOf(name)];
    const { rows, digest } = behaviourOf(steps);
    const later = readIntervention(`5s ${name} ${faultRecords[name].example}`);
    expect(rows === behaviourOf([later, ...trialOf(name)]).rows).toBe(false);
    const forked = beginRun(resolveScenario(storyOf(steps, '30s')));
    for (const _ of copyingSteps(forked, PLAYED_US));
    expect(forked.world.digest()).toBe(digest);
  },
);

const violatedIn = (story: Scenario): readonly string[] =>
  runScenario(resolveScenario(story)).properties.flatMap(({ name, mood, held }) =>
    held || mood === 'sometimes' ? [] : [name],
  );

describe.each(faultVerbs.filter(losesData))('what %s violates', (name) => {
  const { properties = [], shownBy = [] } = faultRecords[name].violates ?? {};

  it('are properties', () => {
    expect(properties.filter((property) => !propertyNames.includes(property))).toEqual([]);
  });

  it('shows in the steps of its record, and the verb is named as the cause', () => {
    const story = storyOf(shownBy.map(readIntervention), '9s');
    const violated = violatedIn(story);
    expect(violated).toContain('nothing answered is lost');
    expect(violated.filter((property) => !properties.includes(property))).toEqual([]);
    expect(verbsBehind(resolveScenario(story).run, 'nothing answered is lost')).toEqual([name]);
  });

  it('holds if the fault meets one server, and the others have the data', () => {
    const story = storyOf(
      [...trialOf(name), readIntervention(`2s ${name} ${faultRecords[name].example}`)],
      '9s',
    );
    expect(violatedIn(story)).toEqual([]);
    expect(verbsBehind(resolveScenario(story).run, 'nothing answered is lost')).toEqual([]);
  });
});

const ofServers = faultVerbs.filter((name) => takes(name, 'servers', 'ids', 'pair'));

it.each(ofServers.filter((name) => faultRecords[name].end !== null))(
  '%s raises no false alarm if it keeps two of three servers from serving, and never ends',
  (name) => {
    const { for: _for, ...step } = readIntervention(`2s ${name} ${faultRecords[name].example}`) as Record<
      string,
      unknown
    >;
    const whom = takes(name, 'pair')
      ? [
          [3, 1],
          [3, 2],
          [1, 2],
        ]
      : [2, 3];
    const steps = whom.map((one) => ({ ...step, [name]: one }));
    expect(
      violatedIn(storyOf([...steps, { at: '2.2s', reset: [1, 3] }, { at: '2.2s', reset: [2, 3] }], '9s')),
    ).toEqual([]);
  },
);

it.each(faultVerbs.flatMap(formsOf).map((drawable) => [drawable.verb, drawable] as const))(
  'the servers recover from %s as searches draw it',
  (name, drawable) => {
    const choices = new RandomChoices(name, 'test');
    const [fault, last] = drawFault(drawable, {
      choices,
      ids: [1, 2, 3],
      client: 1,
      lasting: () => ({ for: '300ms' }),
    });
    const steps = [{ at: '2s', ...fault }, ...(last === undefined ? [] : [{ at: '2301ms', ...last }])];
    expect(name in fault).toBe(true);
    expect(violatedIn(storyOf(steps, '9s'))).toEqual([]);
  },
);
