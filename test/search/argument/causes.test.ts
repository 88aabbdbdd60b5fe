/** Failures with more than one cause, or with a cause that is easy to mistake for another. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import {
  beginRun,
  playStory,
  readStory,
  resolveScenario,
  type Scenario,
  storyNamed,
} from '../../../api/index.ts';
import { say } from '../../../api/message.ts';
import { newSharedProgress, newStop } from '../../../cli/search/fuzzTask.ts';
import { shrinkFailure } from '../../../cli/search/fuzzChunk.ts';
import type { HarmName } from '../../../scenarios/run/harm/harm.ts';
import { harmsOf, longestOutage } from '../../../scenarios/run/harm/harmsOf.ts';
import { withFixOf } from '../../../scenarios/run/knownBug.ts';
import { outageText } from '../../../scenarios/run/outages/outageText.ts';
import { withProcedureEnd } from '../../../scenarios/run/steadyEnd.ts';
import { fixesIn, others, variantsIn } from '../../../scenarios/story/resolve/fixes.ts';
import { argumentOf } from '../../../search/argument/argument.ts';
import { recordPast } from '../../../search/argument/past.ts';
import type { Argument } from '../../../search/argument/step.ts';
import { argumentIn, withOutage } from '../../../search/damage/harmArgument.ts';
import { inquire } from '../../../search/damage/inquiry.ts';
import { ofStories } from '../../../search/subjects/stories.ts';
import { slowCase } from '../../support/amount.ts';
import { storedFailure } from '../../../tools/generate/pins/storedFailures.ts';
import { given } from '../../support/given.ts';
import { expectTrue } from './statements.mjs';

const storyOf = (name: string): Scenario =>
  storyNamed(name) ?? readStory(readFileSync(join(import.meta.dirname, `${name}.yaml`), 'utf8')).scenario;

function inquiryOf(story: Scenario, harm?: HarmName) {
  const scenario = withProcedureEnd(resolveScenario(story));
  return inquire(scenario, given(playStory(scenario).failure), { harm, isBrief: true });
}

const falseSteps = (argument: Argument) =>
  argument.flatMap(({ fails, servers }) => (fails === null ? [] : `${fails} at ${servers[0]}`));
const textsOf = (argument: Argument) =>
  argument.flatMap((step) => [step, ...step.origins]).map(({ text }) => text.en);

describe('several false steps', () => {
  it.each([
    ['twoHarms', ['history at 1', 'synchronisation at 2'], '1.4 stayed in the snapshot that 2 had written'],
    ['twoBugs', ['commit at 2', 'overlap at 4'], '4 deleted zoo.cfg.dynamic.next at 30.000 s'],
  ])('%s has %j', (name, steps, said) => {
    const scenario = resolveScenario(storyOf(name));
    const harms = harmsOf(scenario);
    const argument = argumentIn(scenario.run, harms);
    expect(falseSteps(argument)).toEqual(steps);
    expect(textsOf(argument).join(' ')).toContain(said);
    expectTrue(scenario, Math.max(...harms.map(({ atUs }) => atUs)), textsOf(argument));
  });

  slowCase('a story keeps its harms with only the bugs that its report names', () => {
    const { mistake, argument } = inquiryOf(storyOf('twoHarms'), 'different-data');
    const named = [...given(mistake?.known).names, ...given(mistake?.alsoNeeded)];
    expect(named).toEqual(expect.arrayContaining(['ZOOKEEPER-4785', 'ZOOKEEPER-1549']));
    expect(falseSteps(argument)).toEqual(['synchronisation at 2', 'history at 1']);
    const { run } = resolveScenario(storyOf('twoHarms'));
    const fixed = withFixOf({ names: others([...fixesIn(run), ...variantsIn(run)], named) }, run);
    expect(harmsOf({ run: fixed }).map(({ name }) => name)).toEqual(['lost-write', 'different-data']);
  });
});

describe('blame', () => {
  it('names an injected bug for a violation that its record does not list', () => {
    const { mistake, goesAwayWithout } = inquiryOf(storyOf('appliedTwice'));
    expect([mistake?.switchedOn, goesAwayWithout]).toEqual([['no-trunc'], []]);
  });

  it('names the bug that has lost data from before the run', () => {
    const { mistake, harms } = inquiryOf(storyOf('givenLogs'));
    expect(mistake?.known?.names).toEqual(['ZOOKEEPER-4785']);
    expect(harms?.map(({ text }) => text.en)).toEqual([
      'Lost write: /1.2 = 1.2 was committed before the run, but leader 2 of epoch 3 has no /1.2',
    ]);
  });

  it('counts given data as answered if their disk is wiped before the first start', () => {
    const { harms, argument } = inquiryOf(storyOf('wipedBeforeStart'));
    expect(argument.flatMap(({ fails }) => fails ?? [])).toEqual(['disk']);
    expect(harms?.map(({ text }) => text.en)).toEqual([
      'Lost write: /1.5 = 1.5 was committed before the run, but leader 3 of epoch 2 has no /1.5',
    ]);
  });

  slowCase('stays the same when a story is shrunk', async () => {
    const [drawn, property] = [{ story: storyOf('givenLogs'), kept: 0 }, 'nothing answered is lost'];
    const limits = { attemptsMax: 2_000, stop: newStop(), sharedProgress: newSharedProgress() };
    const shrunk = await shrinkFailure(
      { options: null, drawn, property, find: 'any', ...limits },
      ofStories(),
    );
    expect(inquiryOf(given(shrunk).story).mistake?.known?.names).toEqual(['ZOOKEEPER-4785']);
  });

  it('names the gate of a roll, and not the disks that the roll wipes', () => {
    const { procedure, faults } = inquiryOf(storyOf('rollWipesDisks'));
    expect(procedure?.en).toContain(
      'the roll with "gate: port". With "gate: serving", the same story passes',
    );
    expect(faults).toEqual([]);
  });
});

describe('a lost disk', () => {
  it('is to blame if the server could not notice the loss', () => {
    expect(inquiryOf(storyOf('wiped-server-votes')).faults).toEqual(['loseDisk']);
  });

  it('is not to blame if the server had to distrust its empty database', () => {
    const scenario = resolveScenario(storyOf('wiped-server-votes'));
    const harm = given(harmsOf(scenario)[0]);
    const past = recordPast(beginRun(scenario), harm.atUs);
    // The server has the setting, and acts as if it had not.
    for (const { memory } of past.until(1, past.rows.length))
      Object.assign(memory?.checksAtStart ?? {}, { emptyDatabase: true });
    const argument = argumentOf(() => past, [harm]);
    expect(falseSteps(argument)).toEqual(['newest at 1']);
    expect(argument.at(-1)?.text.en).toMatch(
      /must not vote, but 1 started empty at 4\.\d+ s, and its vote elected 2/,
    );
  });

  it('is not to blame if a server that has kept the write votes for an older one', () => {
    const { argument, faults } = inquiryOf({
      zablab: 3,
      ensemble: { servers: 3, variants: ['vote-ignores-zxid'] },
      steps: [
        { at: '0s', start: 'all' },
        { at: '1s', kill: 1 },
        { at: '2s', write: { through: 3, path: '/x', value: '1' } },
        { at: '3s', kill: [2, 3] },
        { at: '3s', restoreDisk: 3, asOf: '1.5s' },
        { at: '4s', start: [2, 3] },
      ],
      until: '10s',
    });
    expect(falseSteps(argument).at(-1)).toBe('newest at 2');
    expect(faults).toEqual([]);
  });
});

describe('an outage', () => {
  it('begins at the vote that a dial holds up, and goes on to the attempts that fail', () => {
    const scenario = resolveScenario(storyOf('heldVotes'));
    const [step] = withOutage(scenario, harmsOf(scenario), []);
    const [, from, to, postedS, sentS] = given(
      /a vote from (\d) to (\d) waited from (\S+) s to (\S+) s, while \1 dialled 2/.exec(given(step).text.en),
    );
    expect([from, to].toSorted((a, b) => Number(a) - Number(b))).toEqual(['1', '3']);
    const { rows } = recordPast(beginRun(scenario), scenario.run.untilUs);
    const hasRow = (kind: string, seconds: string | undefined, peer?: number): boolean =>
      rows.some(
        (row) =>
          row.kind === kind &&
          row.node === Number(from) &&
          (row.t / 1e6).toFixed(3) === seconds &&
          row.peer === (peer ?? row.peer),
      );
    expect([hasRow('post', postedS), hasRow('refused', sentS, 2)]).toEqual([true, true]);
    expect(textsOf([given(step)]).join(' ')).toMatch(/1 gives up on 3.*3 gives up leading/);
  });

  it.each([
    ['vote-for-removed-server', 2, /at 2\.0\d\d s, 2 began to vote for 3, which is not a voter for 4/],
    [
      'joiner-round-ignored',
      1,
      /at 1\.054 s, 1 ignored a message of 4 from round 2, which named no candidate/,
    ],
  ])('of %s begins at the decision behind the ignored votes', (bug, server, says) => {
    const scenario = resolveScenario(given(storedFailure(bug)));
    const [step] = withOutage(scenario, harmsOf(scenario), []);
    expect([step?.servers[0], step?.text.en]).toEqual([server, expect.stringMatching(says)]);
  });

  it('begins at a server that cannot begin an election, and counts no vote of an earlier one', () => {
    const scenario = resolveScenario({
      zablab: 3,
      ensemble: { servers: 3, release: '3.4.14' },
      steps: [
        { at: '0s', start: 'all' },
        { at: '10s', failDisk: [1, 3], failures: 1 },
        { at: '30s', write: { through: 3, path: '/x', value: '1' } },
      ],
      until: '405s',
    });
    const texts = textsOf(withOutage(scenario, harmsOf(scenario), []));
    expect(texts[0]).toMatch(/3 reads its data from disk again.*cannot begin an election/);
    expect(texts.join(' ')).not.toContain('has had the votes');
  });

  it('names each server that has ended itself, if too few are left', () => {
    const scenario = resolveScenario({
      zablab: 3,
      ensemble: { servers: 3 },
      steps: [
        { at: '0s', start: 'all' },
        { at: '1s', write: { path: '/a', value: '1' } },
        { at: '2s', kill: 'all' },
        { at: '2s', flipByte: [1, 2], of: { record: 1 } },
        { at: '3s', start: 'all' },
      ],
      until: '20s',
    });
    const texts = textsOf(withOutage(scenario, harmsOf(scenario), []));
    expect(texts).toEqual([
      expect.stringMatching(/^The servers of a quorum must keep running, but at 3\.000 s, 1 /),
      expect.stringMatching(/^At 3\.000 s, 2 /),
    ]);
  });

  it('says that a leader which waited for its followers was killed', () => {
    const scenario = resolveScenario({
      zablab: 3,
      ensemble: { servers: 3 },
      steps: [
        { at: '0s', start: 'all' },
        { at: '5s', slowDisk: [1, 2], latency: '4s' },
        { at: '6s', write: { through: 3, path: '/a', value: '1' } },
        { at: '8s', kill: 3 },
      ],
      until: '60s',
    });
    const outage = given(longestOutage(scenario, 100_000)?.outages[0]);
    expect(say(outageText(outage), 'en')).toMatch(
      /^leader 3 waited for a quorum.*; at 8\.000 s, leader 3 stopped/,
    );
  });
});
