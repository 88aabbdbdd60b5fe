/** Stories that zablab writes for people have one name for each property and event. */
import { expect, it } from 'vitest';
import { resolveScenario } from '../../api/index.ts';
import type { Scenario } from '../../scenarios/story/authored/scenario.ts';
import { withShownNames } from '../../scenarios/story/words/shownNames.ts';

const story: Scenario = {
  zablab: 2,
  ensemble: { servers: 3 },
  steps: [
    { at: '0s', start: 'all' },
    { after: '2nd acked by 1 with zxid 1.2', kill: 1 },
    { when: { event: 'leaderActive', by: 3 }, kill: 2 },
    { after: 'truncated', kill: 3 },
  ],
  breaks: ['acknowledged is synced', 'integrity'],
};

it('shows the titles of properties and the plain names of events', () => {
  expect(withShownNames(story)).toMatchObject({
    steps: [
      { at: '0s' },
      { after: '2nd ackSent by 1 with zxid 1.2' },
      { when: { event: 'leaderEstablished', by: 3 } },
      { after: 'truncated' },
    ],
    breaks: ['proposals are synced before their ACK', 'integrity'],
  });
});

it('leaves the run as it is, and so its digest', () => {
  expect(resolveScenario(withShownNames(story)).run).toEqual(resolveScenario(story).run);
});
