import { expect, it } from 'vitest';
import { playStory } from '../../../scenarios/run/play.ts';
import { resolveScenario } from '../../../scenarios/story/resolve/resolve.ts';
import { harmsOf } from '../../../scenarios/run/harm/harmsOf.ts';

it('after a TRUNC to the start of an epoch, a server owes no proposal that a snapshot has replaced', () => {
  const scenario = resolveScenario({
    zablab: 3,
    ensemble: { servers: 3, fixes: ['all'] },
    steps: [
      { at: '0s', start: 'all' },
      { at: '1s', partition: [[3], [1, 2]] },
      { at: '1s', write: { through: 3, path: '/x', value: '1' } },
      { at: '14s', heal: 'all' },
      { at: '14s', restart: 3 },
      { at: '15s', slowDisk: [1, 2], latency: '5s' },
      { at: '15s', write: { through: 2, path: '/y', value: '1' } },
      { at: '15.5s', restart: 3 },
    ],
    until: '17s',
  });
  expect([playStory(scenario).failure, harmsOf(scenario)]).toEqual([null, []]);
});
