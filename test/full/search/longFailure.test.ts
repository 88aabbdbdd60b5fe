/** A failure after more events than a replay may have still gets its report. */
import { expect, it } from 'vitest';
import { playStory, readStory, resolveScenario } from '../../../api/index.ts';
import { forJudging, judgeAlone, judgeChangesOf } from '../../../scenarios/run/judge.ts';
import { inquire } from '../../../search/damage/inquiry.ts';
import { EVENTS_MAX } from '../../../search/damage/mistake.ts';
import { neededParts } from '../../../search/needs/neededParts.ts';
import { given } from '../../support/given.ts';

const storyOf = (rest: string) =>
  readStory(`zablab: 3
ensemble: { servers: 3 }
steps:
  - { at: 0s, start: all }
  - { at: 1s, write: { through: 3, path: /p, value: a, count: 12000, window: 1 } }
${rest}`).scenario;

it('names the lost write, the false step and the fault', () => {
  const scenario = resolveScenario(
    storyOf(`  - { at: 122s, kill: 2 }
  - { at: 123s, write: { through: 3, path: /x, value: '1' } }
  - { at: 124s, kill: [1, 3] }
  - { at: 125s, loseDisk: 1 }
  - { at: 126s, start: [1, 2] }
until: 128s`),
  );
  const failure = given(playStory(scenario).failure);
  expect(failure.event).toBeGreaterThan(EVENTS_MAX);
  const { seen, argument, faults, budgetRanOut } = inquire(scenario, failure);
  expect(seen).toMatchObject([{ name: 'lost-write', write: { path: '/x' } }]);
  expect(argument.map(({ fails }) => fails !== null)).toEqual([false, false, false, true]);
  expect({ faults, budgetRanOut }).toEqual({ faults: ['loseDisk'], budgetRanOut: false });
});

it('names the step without which an expectation is met', async () => {
  const story = storyOf(`  - { at: 122s, pause: leader, for: 20s }
expect: [{ outage: { atMost: 3s } }]
until: 150s`);
  const { events } = judgeAlone(story, Infinity);
  const saved = forJudging(story, events);
  const needs = await neededParts(story, events, { replay: judgeChangesOf(saved), saved });
  expect(needs?.steps).toEqual([expect.stringContaining('pause')]);
});
