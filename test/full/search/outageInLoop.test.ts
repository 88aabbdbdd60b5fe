/** Endless votes end a run of a search long before the end of its story. */
import { expect, it } from 'vitest';
import { storySubject } from '../../../search/subjects/stories.ts';
import { given } from '../../support/given.ts';
import { accepting } from '../../../search/subjects/accepting.ts';

const servers = [1, 2, 3].map((id) => `server.${id}=zk${id}.vm.corp:2888:3888\n`).join('');
const zooCfg = `tickTime=2000\ninitLimit=10\nsyncLimit=5\ndataDir=/d\nclientPort=2181\nreconfigEnabled=true\nstandaloneEnabled=false\n${servers}`;

it('the outage of such a run happens again in the story that is reported', async () => {
  const subject = storySubject({
    zablab: 3,
    ensemble: { zooCfg, spare: [4, 5], release: '3.9.4' },
    steps: [
      { at: '0s', start: 'all' },
      { at: '10s', start: [4, 5] },
      { at: '25s', reconfig: { add: [4, 5], remove: [1, 2], through: 3 } },
      { at: '45s', kill: [1, 2] },
      { at: '60s', kill: 4, for: '30s' },
    ],
  });
  const drawn = subject.draw('1/27');
  const { failure, failed = drawn } = await accepting(subject, ['all']).play(drawn);
  const { property, event } = given(failure);
  expect(event).toBeGreaterThan(subject.frame.eventsMax);
  expect((await subject.exhibit(failed, property))?.failure.property).toBe('the ensemble has a leader');
});
