/** The package as those who install it see it: typed entries, under settings that are not ours. */
import { expect, it } from 'vitest';
import { slowCase } from '../../support/amount.ts';
import { consumerOf } from '../../support/consumer.ts';

const consumer = `
import { resolveScenario, runScenario, storyNamed } from 'zablab';
import { World } from 'zablab/sim';
import { hasBug } from 'zablab/model';
import { readStory } from 'zablab/scenarios';
import * as fc from 'fast-check';
import { anyStory, breachOf } from 'zablab/fast-check';
import { always } from 'zablab/test';
import type { InvariantOptions } from 'zablab/vitest';
import type { EnsembleView } from 'zablab/node-test';
const story = storyNamed('fresh-five');
if (story === undefined) throw new Error('the story is gone');
export const options = { story, claim: always(({ servers }: EnsembleView) => servers.length > 0) } satisfies InvariantOptions;
const { leader } = runScenario(resolveScenario(story));
const four = anyStory({ servers: [4, 4], variants: ['half-is-a-quorum'] });
const holds = fc.property(four, (one) => breachOf(one) === null);
const failed = await (async () => fc.assert(holds, { numRuns: 100, seed: 1 }))().then(() => false, () => true);
console.log(JSON.stringify([leader, typeof readStory, typeof World, hasBug('ZOOKEEPER-2872', '3.6.3'), failed]));
`;

const required = `
import zablab = require('zablab');
import recipes = require('zablab/recipes');
const story: zablab.Scenario | undefined = zablab.storyNamed('fresh-five');
console.log(story?.name, typeof recipes.acquireLock);
try { zablab.readStory('{ zablab: 3, nme: 1 }'); } catch (error) { console.log(String(error)); }
`;

/** Whether the errors and the objects of one entry belong to the classes of another. */
const shared = `
import * as lab from 'zablab';
import { breachOf } from 'zablab/fast-check';
import { serve } from 'zablab/serve';
import { World } from 'zablab/sim';
import { anyStory } from 'zablab/test';
import required from './again.cjs';
const wrong: any = { zablab: 3, nme: 1 };
const errors = await Promise.all(
  [lab.resolveScenario, required.resolveScenario, breachOf, anyStory, serve].map(async (call) => {
    try { await call(wrong); } catch (error) { return error instanceof lab.ScenarioError; }
  }),
);
const { world } = lab.beginRun(lab.resolveScenario(lab.storyNamed('fresh-five')!));
console.log(...errors, world instanceof World);
`;

const callbacks = `
import * as lab from 'zablab';
import { breachOf } from 'zablab/fast-check';
import { assertHolds } from 'zablab/test';
declare const [stories, scenarios, capsules]: [lab.Scenario[], lab.ResolvedScenario[], lab.Capsule[]];
const results: lab.RunResult[] = scenarios.map(lab.runScenario);
const played: lab.Played[] = scenarios.flatMap(lab.playStory);
const runs: lab.ZabRun[] = scenarios.map(lab.beginRun);
const replays: lab.Replay[] = capsules.map(lab.replayCapsule);
const broken: lab.Scenario[] = stories.filter(breachOf);
stories.forEach(assertHolds);
const wrapped: typeof assertHolds = (story, options) => assertHolds(story, { ...options, name: 'own' });
// @ts-expect-error
lab.runScenario(scenarios[0], { tarce: undefined });
`;

it('its entries compile under plain strict settings, library checks included, run, and share their classes', () => {
  const project = consumerOf({
    'use.ts': consumer,
    'required.cts': required,
    'callbacks.ts': callbacks,
    'shared.ts': shared,
    'again.cts': "import zablab = require('zablab');\nexport = zablab;",
  });
  try {
    expect(project.mistakes).toBe('');
    expect(JSON.parse(project.run('use.js').stdout)).toEqual([3, 'function', 'function', false, true]);
    expect(project.run('required.cjs').stdout).toMatch(/^fresh-five function\n.*did you mean "name"/);
    expect(project.run('shared.js').stdout).toBe('true true true true true true\n');
  } finally {
    project.remove();
  }
});

slowCase('its arbitraries also compile and run with fast-check 4, the oldest that it accepts', () => {
  const project = consumerOf({ 'use.ts': consumer }, undefined, 'fast-check-4');
  try {
    expect(project.mistakes).toBe('');
    expect(JSON.parse(project.run('use.js').stdout)).toEqual([3, 'function', 'function', false, true]);
  } finally {
    project.remove();
  }
});
