/** A search for a harm ends at a run that has it, so its report must have it, too. */
import { expect, it } from 'vitest';
import { subjectOf } from '../../../cli/search/subjects.ts';
import { given } from '../../support/given.ts';
import { readStory } from '../../../scenarios/run/written/readStory.ts';

// Its first violation has nothing to do with its harm, and other sessions for its writes lose that harm.
const { scenario: story } = readStory(`zablab: 3
ensemble: { servers: 3, spare: [4], release: 3.8.0, forceSync: false, initLimit: 5, clients: 4 }
seed: "370683"
steps:
  - { at: 0s, start: all }
  - { at: 10s, start: 4 }
  - { at: 15s, waitFor: all }
  - { then: 0s, reconfig: { add: [4], remove: [3] } }
  - { then: 0s, waitFor: reconfig }
  - { at: 8s, write: { path: /added0-3, value: 1, through: 3, client: 2 } }
  - { at: 8002.383ms, kill: 3, for: 26s }
  - { at: 13s, write: { path: /added2-2, value: 1, through: 2, client: 4 } }
  - { at: 14s, slowDisk: 4, latency: 20ms, for: 65s }
  - { at: 27s, fillDisk: 4, for: 100ms }
  - { at: 27000.001ms, write: { path: /added5-2, value: 1, through: 2, client: 4 } }
  - { at: 40s, write: { path: /added6-2, value: 1, through: 2, client: 2 } }
  - { at: 80s, restart: 4 }
until: 81.218s`);

it('the short story keeps a harm that no continuation reaches', async () => {
  const find = 'different-data';
  const subject = await subjectOf({ story: { ...story, steps: story.steps.slice(0, 5) }, find, accept: [] });
  const shrunk = await subject.shrink({ story, kept: 5 }, 'history consistency', { find, attemptsMax: 20 });
  expect(given(shrunk).harms).toEqual([find]);
}, 120_000);
