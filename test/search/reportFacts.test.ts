/** A report says what its check has read, blames a setting only with evidence, and shows the outage and the waits of its story. */
import { readFileSync } from 'node:fs';
import { afterAll, expect, it } from 'vitest';
import { resolveScenario } from '../../api/index.ts';
import { propertyRecords } from '../../model/properties/all.ts';
import { guardSentences } from '../../model/properties/guards/sentences.ts';
import { judgeStory } from '../../scenarios/run/judge.ts';
import { translatedProperty } from '../../scenarios/text/zh-CN/records/all.ts';
import { translatedGuards } from '../../scenarios/text/zh-CN/records/guards.ts';
import { damageOf } from '../../search/damage/damage.ts';
import { explainFailure } from '../../search/explain/explain.ts';
import { traceToBreach } from '../../search/explain/traceToBreach.ts';
import { failingBugs, pathOfFailure, storedFailure } from '../../tools/generate/pins/storedFailures.ts';
import { folderWith, zablab } from '../cli/terminal.ts';
import { oneIn, slowCase } from '../support/amount.ts';
import { given } from '../support/given.ts';

function failureOf(bug: string) {
  const scenario = resolveScenario(given(storedFailure(bug)));
  const failure = given(judgeStory(scenario, { eventsMax: 50_000 }).failure);
  return { scenario, failure, retraced: traceToBreach(scenario, failure) };
}

function headlineOf(bug: string) {
  const { scenario, failure, retraced } = failureOf(bug);
  return damageOf(scenario, failure, retraced).headline;
}

it.each([
  [
    'ZOOKEEPER-4409',
    'From its disk, server 1 would load 1.6 (e=1) directly after 1.3, where it does not belong',
  ],
  [
    'commit-with-old-quorum',
    'Server 3 activates configuration 1.2 without a quorum of the voters 3 and 5 (ACKs from: 3)',
  ],
  ['ZOOKEEPER-2172', 'Server 4 serves with configuration 1.0, although 1.2 is committed'],
  ['ZOOKEEPER-1270', 'Server 3 chooses its epoch without counting itself'],
  ['ZOOKEEPER-1514', 'Server 3 leads with the votes of round 1, although it is in round 2'],
  ['epoch-not-in-zxid', 'Server 1 has a second, different transaction with the zxid 0.1'],
  [
    'ZOOKEEPER-2247',
    'No fault is in force, and client 1 has waited since 2.000 s for server 1 to answer a request',
  ],
])('the headline of %s has the values of its check', (bug, headline) => {
  expect(headlineOf(bug).en).toBe(headline);
});

it.each(oneIn(12, failingBugs))('the check that %s violates reports each value of its headline', (bug) => {
  const { en, 'zh-CN': chinese } = headlineOf(bug);
  expect(`${en} ${chinese}`).not.toMatch(/^Violated|被违反|\{\w|undefined|NaN/);
});

it('a headline does not guess a value that its finding lacks', () => {
  const { scenario, failure, retraced } = failureOf('ack-before-sync');
  const { headline } = damageOf(scenario, failure, {
    ...retraced,
    values: { zxid: retraced.values['zxid'] },
  });
  expect(headline.en).toMatch(/^Violated at [\d.]+ s: proposals are synced before their ACK$/);
});

it('a translation names the same values as its original', () => {
  const keysOf = (text: unknown) => [...new Set(String(text).match(/(?<!\$)\{\w+(:zxid)?\}/g))].toSorted();
  for (const [name, text] of Object.entries(translatedGuards))
    expect.soft(keysOf(text), name).toEqual(keysOf(guardSentences[name as keyof typeof guardSentences]));
  for (const record of propertyRecords.filter((one) => one.mood !== 'sometimes'))
    expect.soft(keysOf(translatedProperty(record.name)?.damage), record.name).toEqual(keysOf(record.damage));
});

it.each(['commit-with-new-quorum', 'ZOOKEEPER-1367', 'ZOOKEEPER-1208', 'ended-session-connected'])(
  'the timeline of %s has the violating event',
  (bug) => {
    const { scenario, failure, retraced } = failureOf(bug);
    const { rows, breach } = retraced;
    const events = explainFailure(scenario, failure).lines.map(({ row }) => rows[row]?.event);
    expect(events).toContain(rows[given(breach.at(-1))]?.event);
  },
);

const stalled = pathOfFailure('old-quorum-still-needed');
const folder = folderWith({
  'unsynced.yaml': `zablab: 3
ensemble: { servers: 3, forceSync: false }
bugs: fixed
steps:
  - { at: 0s, start: all }
  - { at: 1s, write: { through: 3, path: /x, value: 1 } }
  - { at: 1.1s, powerOff: all, for: 1s }
until: 5s`,
  'hasty.yaml': `zablab: 3
ensemble: { servers: 3, tickTime: 200, initLimit: 5, syncLimit: 50 }
disk: { sync: 2s, save: 2s }
bugs: fixed
steps: [{ at: 0s, start: all }]
until: 20s`,
  'cutOff.yaml': readFileSync(stalled, 'utf8').replace(
    /^until: .*/m,
    '  - { at: 3s, partition: [[1], [2, 3, 4]] }\n  - { at: 3s, start: 1 }\nuntil: 750s',
  ),
});
afterAll(() => folder.remove());
const typed = async (...words: readonly string[]) =>
  (await zablab(words, { directory: folder.path })).out.replaceAll(/\s+/g, ' ');

it.each([
  ['unsynced.yaml', 'forceSync'],
  ['hasty.yaml', 'initLimit × tickTime'],
])('the failure of %s comes from %s', async (file, setting) => {
  expect(await typed('explain', file)).toContain(`comes from the setting of ${setting}:`);
});

it('a report without a harm shows the outage of its story', async () => {
  expect(await typed('explain', stalled)).toContain('harm no write can succeed from 2.016 s to the end');
});

slowCase('continuations that reach no harm do not deny the outage of the story', async () => {
  const out = await typed('shrink', stalled, '--out', 'stalled.zsim');
  expect(out).toMatch(/harm no write can succeed from [\d.]+ s to the end/);
  expect(out).not.toMatch(/or outage|continuation/);
});

it.each([
  [['explain'], stalled, '742.019 s 3 waits for answers that it counts as a quorum'],
  [
    ['check', '--detail'],
    pathOfFailure('ZOOKEEPER-1699'),
    '371.010 s 2 waits for answers that it counts as a quorum; 4 and 5 are down',
  ],
])('the timeline of %s says who waits for what', async (command, file, line) => {
  expect(await typed(...command, file)).toContain(line);
});

it('the loop of a server that is cut off does not explain why another answers no write', async () => {
  const out = await typed('explain', 'cutOff.yaml');
  expect(out).toContain('for server 3 to answer a request');
  expect(out).not.toMatch(/now repeat|redials|1 waits/);
});
