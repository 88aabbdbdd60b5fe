/** The step of the safety argument that a report calls false, and the truth of each value that it states. */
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
import { stories } from '../../../scenarios/story/builtIn/stories.ts';
import { safetySteps } from '../../../model/safetySteps.ts';
import { harmsOf } from '../../../scenarios/run/harm/harmsOf.ts';
import { argumentIn } from '../../../search/damage/harmArgument.ts';
import { recordPast } from '../../../search/argument/past.ts';
import { commitOf, termsOf } from '../../../search/argument/terms.ts';
import type { Argument, Statement } from '../../../search/argument/step.ts';
import { rules } from '../../../search/argument/words.ts';
import { rules as inChinese } from '../../../search/argument/zh-CN/words.ts';
import { inquire } from '../../../search/damage/inquiry.ts';
import { victoriesOf } from '../../../search/explain/victories.ts';
import { failingBugs, storedFailure } from '../../../tools/generate/pins/storedFailures.ts';
import { repository } from '../../cli/terminal.ts';
import { oneIn } from '../../support/amount.ts';
import { given } from '../../support/given.ts';
import { expectTrue } from './statements.mjs';

const scenarioOf = (name: string) =>
  resolveScenario(
    name.endsWith('.yaml')
      ? readStory(readFileSync(join(import.meta.dirname, name), 'utf8')).scenario
      : given(storyNamed(name) ?? storedFailure(name)),
  );

const statementsOf = (argument: Argument) => argument.flatMap((step) => [step, ...step.origins]);
const textsOf = (statements: readonly Statement[]) => statements.map(({ text }) => text.en);

/** The story, the false step, the server that has made the wrong decision, and what is said of it. */
const CASES = [
  [
    'move-splits',
    'commit',
    5,
    '5 activated the voters {4, 5, 6} at 22.837 s, before any leader had committed',
  ],
  ['appliedEarly.yaml', 'commit', 3, 'So 3 skipped 2.1'],
  ['half-is-a-quorum', 'quorum', 2, 'with only 1 and 2, which is not a quorum of the voters {1, 2, 3, 4}'],
  [
    'restart-forgets-pending',
    'overlap',
    2,
    '2 deleted zoo.cfg.dynamic.next at 4.000 s, and forgot the pending voters {3, 4}',
  ],
  ['grow-by-restarts', 'overlap', 2, '2 had the voters {1, 2, 3}, and 3 had {1, 2, 3, 4, 5}'],
  ['once.yaml', 'once', 2, '2 promised epoch 1 to 3 at 0.216 s, and again to itself'],
  ['promise.yaml', 'promise', 2, 'although 2 had promised epoch 6'],
  ['force-sync-off', 'synced', 3, '3 runs with forceSync=no'],
  ['standalone.yaml', 'synced', 1, 'but 1 committed 0.2 at 1.00'],
  ['deleted-log-stays-open', 'synced', 3, '3 acknowledged 2.2 at 7.008 s, when 2.2 was in none of its files'],
  ['observer-loses-write', 'synced', 5, '5 acknowledged the history of leader 4'],
  ['ack-outlives-log', 'kept', 3, 'leader 3 still counted its ACK for a commit at'],
  ['trunc-of-committed', 'kept', 3, '1 lost 1.2 from its disk at 2.027 s, when leader 3 made it truncate'],
  ['zookeeper-4409', 'kept', 1, '1 had 1.4 only in memory, and lost it'],
  ['reported.yaml', 'reported', 1, '1 reported only 1.1'],
  ['unapplied.yaml', 'reported', 3, 'although its log had 2.2'],
  [
    'vote-ignores-zxid',
    'newest',
    2,
    '2 changed its vote from 2 (epoch 1, zxid 1.3) to 3 (epoch 1, zxid 0.0), by the server id',
  ],
  ['zookeeper-4643', 'history', 3, '3 stored epoch 3 without 2.2 on its disk'],
  ['givenLogs.yaml', 'history', 2, '1.2 (/1.2 = 1.2) was committed before the run: 1 and 3 began with it'],
  ['snapshot.yaml', 'history', 5, '5 wrote snapshot 12.2 at 88.268 s, when it had not applied 11.2'],
  ['zookeeper-2099', 'synchronisation', 3, 'but its log lacked it'],
  ['leftOut.yaml', 'synchronisation', 2, 'leader 2 had 1.2, and left it out when it sent 1 a DIFF'],
  ['newDisk.yaml', 'synchronisation', 3, 'leader 3 had 1.1, and left it out when it sent 1 a DIFF'],
  ['zookeeper-1549', 'synchronisation', 3, '1.3 stayed in the snapshot'],
  ['snap-keeps-log', 'synchronisation', 3, '3 dropped 1.3 from its data, but not from its log'],
  ['child-lost-in-replay', 'replay', 1, '/a went wrong on 1 at 4.000 s, when it restarted'],
  ['wiped-server-votes', 'disk', 1, 'when its disk was wiped'],
  ['weights.yaml', 'disk', 1, 'with the promise of 1 (a quorum by weight)'],
  ['lying-disk', 'disk', 3, 'its disk had only pretended to sync'],
  ['zxid.yaml', 'zxid', 1, '0.3 is both'],
] as const;

describe('the false step', () => {
  it.each(CASES)('of %s is %s, at server %i', (name, step, server, said) => {
    const scenario = scenarioOf(name);
    const inquiry = inquire(scenario, given(playStory(scenario).failure), {
      depth: 'causes',
    });
    const { explanation, seen } = inquiry;
    // The steps of violations have their own tests.
    const argument = inquiry.argument.filter(({ stake }) => stake === undefined);
    const statements = statementsOf(argument);
    const first = argument.find(({ fails }) => fails !== null);
    expect([first?.fails, first?.servers[0]]).toEqual([step, server]);
    expect(textsOf(statements).join(' ')).toContain(said);
    expectTrue(scenario, Math.max(...seen.map(({ atUs }) => atUs)), textsOf(statements));
    const timeline = explanation.lines.map(({ row }) => row);
    expect(statements.flatMap(({ rows }) => rows).filter((row) => !timeline.includes(row))).toEqual([]);
  });

  it('does not say that a disk that has lied had the transaction', () => {
    const scenario = scenarioOf('lying-disk');
    const argument = argumentIn(scenario.run, harmsOf(scenario));
    expect(textsOf(argument).join(' ')).toMatch(/both\s+quorums\. ZAB assumes/);
  });

  it('has a story of each kind', () => {
    expect([...new Set(CASES.map(([, step]) => step))]).toEqual(safetySteps);
  });

  it('is taught in the same words', () => {
    const guide = readFileSync(join(repository, 'docs/guides/zab.md'), 'utf8').replaceAll(/\s+/g, ' ');
    const section = guide.slice(guide.indexOf('## Why ZAB is safe'));
    const places = safetySteps.map((step) => section.indexOf(rules[step]));
    expect(places).not.toContain(-1);
    expect(places).toEqual(places.toSorted((a, b) => a - b));
    expect(new Set(Object.values(inChinese)).size).toBe(safetySteps.length);
  });

  it('is not guessed for a harm that the run does not have', () => {
    const harms = harmsOf(scenarioOf('vote-ignores-zxid'));
    const sound = resolveScenario({ ...given(storyNamed('vote-ignores-zxid')), ensemble: { servers: 3 } });
    expect(argumentIn(sound.run, harms)).toEqual([]);
  });
});

it.each(oneIn(8, [...stories.filter(({ breaks }) => breaks).map(({ name }) => name), ...failingBugs]))(
  'each harm to data of %s has a true argument of at most eight statements',
  (name) => {
    const scenario = scenarioOf(name);
    const harms = harmsOf(scenario, { eventsMax: 20_000 }).filter((harm) => harm.name !== 'outage');
    const all = harms.map((harm) => textsOf(statementsOf(argumentIn(scenario.run, [harm]))));
    expect(all.filter(({ length }) => length === 0 || length > 8)).toEqual([]);
    for (const [at, texts] of all.entries()) expectTrue(scenario, given(harms[at]).atUs, texts);
  },
);

it('a commit counts only the servers that have sent an ACK', () => {
  const past = recordPast(beginRun(scenarioOf('vote-ignores-zxid')), 30_000_000);
  const { node, data } = given(past.all('committed')[0]);
  const commitIn = () => commitOf(past, termsOf(past), data.record);
  expect(commitIn()).toMatchObject({ counted: data.voters, silent: [] });
  (past.all('ackSent') as unknown[]).length = 0;
  expect(commitIn()).toMatchObject({ silent: data.voters.filter((id) => id !== node) });
});

it('notices a wrong value in a statement', () => {
  const scenario = scenarioOf('vote-ignores-zxid');
  const harm = given(harmsOf(scenario)[0]);
  const texts = textsOf(statementsOf(argumentIn(scenario.run, [harm])));
  for (const text of texts) {
    const wrong = text.replace(/(\d)(\D*)$/, (_, digit, rest) => `${(Number(digit) + 3) % 10}${rest}`);
    expect(() => expectTrue(scenario, harm.atUs, [wrong]), wrong).toThrow(/expected/);
  }
});

describe('an election', () => {
  const victoriesIn = (servers: number, seed: string, steps: Scenario['steps']) => {
    const scenario = resolveScenario({
      zablab: 3,
      ensemble: { servers },
      seed,
      steps: [{ at: '0s', start: 'all' }, ...steps],
      until: '30s',
    });
    const { victories } = victoriesOf(scenario, beginRun(scenario));
    expectTrue(scenario, scenario.run.untilUs, textsOf(victories.flatMap(({ statements }) => statements)));
    return victories;
  };

  it('is won by the smallest id without any write, if that server has joined with a snapshot', () => {
    const [first, second] = victoriesIn(3, '1', [
      { at: '1ms', kill: 1 },
      { at: '5s', start: 1 },
      { at: '10s', kill: 3 },
    ]);
    expect(first).toMatchObject({ server: 3, decidedBy: ['leader'], surprise: null });
    expect(second).toMatchObject({ server: 1, decidedBy: ['zxid'] });
    expect(second?.surprise?.text.en).toMatch(
      /^1 got zxid 1\.0 at 5\.\d+ s, when it received a snapshot from leader 3\.$/,
    );
  });

  it('is followed by the leader that a reconfig has chosen', () => {
    const [first] = victoriesIn(3, '1', [{ at: '2s', reconfig: { remove: [3] } }]);
    expect(textsOf(given(first).statements).at(-1)).toMatch(
      /a reconfig made \d the leader without an election/,
    );
  });

  it('cannot be won with weight 0', () => {
    const scenario = resolveScenario({
      zablab: 3,
      ensemble: { servers: 3, groups: [[1, 2, 3]], weights: { 1: 1, 2: 1, 3: 0 } },
      steps: [{ at: '0s', start: 'all' }],
    });
    const texts = textsOf(given(victoriesOf(scenario, beginRun(scenario)).victories[0]).statements);
    expect(texts.at(-1)).toBe('With weight 0, 3 could not be elected.');
    expectTrue(scenario, 1_000_000, texts);
  });

  it('is no surprise if the winner has a write that the others lack', () => {
    const [, second] = victoriesIn(3, '1', [
      { at: '1s', kill: 2 },
      { at: '2s', write: { through: 3, path: '/x', value: '1' } },
      { at: '3s', kill: 3 },
      { at: '4s', start: 2 },
    ]);
    expect(second).toMatchObject({ server: 1, decidedBy: ['zxid'], surprise: null });
    expect(textsOf(given(second).statements)[2]).toMatch(
      /^1 applied 1\.3 \(a client closes its session\) at 2\.\d+ s\.$/,
    );
  });

  it.each(
    oneIn(
      10,
      stories.filter(({ breaks }) => !breaks).map(({ name }) => name),
    ),
  )('of %s is told truly', (name) => {
    const scenario = scenarioOf(name);
    const { victories, cutAtUs } = victoriesOf(scenario, beginRun(scenario), scenario.run.untilUs, 20_000);
    expectTrue(
      scenario,
      cutAtUs ?? scenario.run.untilUs,
      textsOf(victories.flatMap(({ statements }) => statements)),
    );
  });
});
