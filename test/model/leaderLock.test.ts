/** The threads of a leader that wait while it writes the files of a `reconfig`. */
import { expect, it } from 'vitest';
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
