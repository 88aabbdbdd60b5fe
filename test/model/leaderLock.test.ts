/** The threads of a leader that wait while it writes the files of a `reconfig`. */
import { expect, it } from 'vitest';
import { playStory, readStory, resolveScenario } from '../../api/index.ts';
import { storyOf } from './confirmedStories.ts';
import { narrated } from './narrated.ts';

it('the read timeout of the learner whose ACK commits a reconfig begins when the files are written', () => {
  const { text } = narrated({
    ...storyOf(
      { tickTime: 500, syncLimit: 2, reconfigEnabled: true },
      '4s',
      { at: '2s', reconfig: { remove: [1], through: 3 } },
      { at: '2.25s', pause: 2 },
    ),
    network: { latency: '1ms' },
    disk: { sync: '50ms' },
  });
  expect(text).toMatch(/2\.310 s: 3 activates configuration 1\.2[^]*3\.310 s: 3 drops 2/);
});

it('a timer for the rest of such a timeout violates no property', () => {
  const { scenario } = readStory(`zablab: 3
ensemble: { servers: 4, observers: [4], tickTime: 200 }
network: { latency: 1ms }
disk: { sync: 1ms }
steps:
  - { at: 0s, start: [1, 2] }
  - { at: 300ms, start: 3 }
  - { at: 300ms, reconfig: { add: [4], through: 2, by: 2 } }
  - { at: 310ms, slowDisk: 2, latency: 1s }
  - { at: 400ms, cut: [2, 3] }
decisions: ['2→1 PROPOSAL #1: 1.3ms', 'disk 1 sync #3: 2ms', '1→2 ACK #3: 2ms']
until: 2.5s`);
  expect(playStory(resolveScenario(scenario)).failure).toBeNull();
});
