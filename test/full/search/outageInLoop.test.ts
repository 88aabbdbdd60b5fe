/** Endless votes end a run of a search long before the end of its story. */
import { expect, it } from 'vitest';
import { beginRun, resolveScenario } from '../../../api/index.ts';
import { LEADERLESS } from '../../../scenarios/run/failure.ts';
import { traceToBreach } from '../../../search/explain/traceToBreach.ts';
import { storySubject } from '../../../search/subjects/stories.ts';
import { given } from '../../support/given.ts';
import { accepting } from '../../../search/subjects/accepting.ts';
import { drawnStory } from './drawn/drawnStory.ts';

it('the outage of such a run happens again in the story that is reported', async () => {
  const drawn = { story: drawnStory('endlessVotes'), kept: 5 };
  const { ensemble, steps } = drawn.story;
  const subject = storySubject({ zablab: 3, ensemble, steps: steps.slice(0, drawn.kept) });
  const { failure, failed = drawn } = await accepting(subject, ['all']).play(drawn);
  const { property, event } = given(failure);
  expect(event).toBeGreaterThan(subject.frame.eventsMax);
  expect((await subject.exhibit(failed, property))?.failure.property).toBe('the ensemble has a leader');
});

it('a deadline that passes in such a loop is explained from the beginning of the run alone', () => {
  const scenario = resolveScenario({ ...drawnStory('endlessVotes'), until: '1h' });
  const whole = beginRun(scenario);
  while (whole.world.eventCount < 510_000 && whole.step(scenario.run.untilUs));
  const { eventCount: event, nowUs: atUs } = whole.world;
  const { rows, run } = traceToBreach(scenario, {
    property: LEADERLESS,
    own: true,
    event,
    atUs,
    message: null,
  });
  expect([rows.at(-1)?.event, run.world.eventCount]).toEqual([100_000, 510_000]);
});
