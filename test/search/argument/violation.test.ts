/** Each property and each guard has a rule in words, and says what it protects. */
import { expect, it } from 'vitest';
import { propertyRecords } from '../../../model/properties/all.ts';
import { guardSentences } from '../../../model/properties/guards/sentences.ts';
import { protectedBy } from '../../../model/properties/protection.ts';
import { safetySteps } from '../../../model/safetySteps.ts';
import { findersByRule } from '../../../search/argument/violation/finders.ts';
import { rulesInEnglish } from '../../../search/argument/violation/rules.ts';
import { ruleNamed } from '../../../search/argument/violation/violation.ts';
import { playStory } from '../../../scenarios/run/play.ts';
import { resolveScenario } from '../../../scenarios/story/resolve/resolve.ts';
import { inquire } from '../../../search/damage/inquiry.ts';
import { storedFailure } from '../../../tools/generate/pins/storedFailures.ts';
import { given } from '../../support/given.ts';

const required = propertyRecords.filter((record) => record.mood !== 'sometimes');
const sentences = Object.keys(guardSentences);
/** The later sentences are for single conditions of these guards. */
const guards = sentences.slice(0, sentences.indexOf('excuse') + 1);

it('each property and each guard has a rule', () => {
  const names = [...required.map(({ name }) => name), ...guards];
  expect(names.filter((name) => ruleNamed([name]) === undefined)).toEqual([]);
});

it('each rule and each list of finders belongs to a property or a guard', () => {
  const known = new Set([...required.map(({ name }) => name), ...sentences]);
  const names = [...Object.keys(rulesInEnglish), ...findersByRule.keys()];
  expect(names.filter((name) => !known.has(name.replace(/: \w+$/, '')))).toEqual([]);
});

it('each step of the safety argument has a check', () => {
  const ofGuards = guards.map((guard) => protectedBy('', { guard }));
  const ofDisks = protectedBy('restart preserves acknowledged state', { what: 'diskLost' });
  const checked = new Set([...required.map(({ protects }) => protects), ...ofGuards, ofDisks]);
  expect(safetySteps.filter((step) => !checked.has(step))).toEqual([]);
});

it('the order of votes protects safety, unless it only breaks a tie', () => {
  const expected = { leader: 3, peerEpoch: 1, zxid: 5 };
  const protectedWith = (vote: object) =>
    protectedBy('vote order is consistent', { guard: 'order', vote, expected });
  expect([protectedWith({ ...expected, zxid: 4 }), protectedWith({ ...expected, leader: 2 })]).toEqual([
    'newest',
    'progress',
  ]);
});

it('a violation without a harm says what is at stake', () => {
  const scenario = resolveScenario(given(storedFailure('ack-before-sync')));
  const [step] = inquire(scenario, given(playStory(scenario).failure), { depth: 'causes' }).argument;
  expect(step).toMatchObject({
    fails: 'synced',
    stake: { en: expect.stringMatching(/^At stake: safety/) as string },
  });
});
