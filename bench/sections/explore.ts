/** Searches through every order, from the moment at which a follower of three servers starts again. */
import { setFlagsFromString } from 'node:v8';
import type { Scenario } from '../../scenarios/story/authored/scenario.ts';
import { storyNamed } from '../../scenarios/story/builtIn/stories.ts';
import type { Bound } from '../../search/explore/bound.ts';
import { Exploration } from '../../search/explore/explore.ts';
import { measureInTurns, type Subject } from '../measure.ts';
import { atLeast, type Row, row } from '../row.ts';
import { scaled } from '../scale.ts';

const STATES = scaled(30_000);
const ROUNDS = scaled(5);

const story: Scenario = { ...(storyNamed('resync-diff') as Scenario), until: '2.33s', expect: [] };

const within = (bound: Bound): Subject => ({
  count: STATES,
  prepare() {
    const { search } = new Exploration(story, bound, { waitingMax: 0 });
    return () => {
      while (search.states.size < STATES) if (!search.step()) throw new Error('the search has ended early');
    };
  },
});

export function explore(): readonly Row[] {
  setFlagsFromString('--no-allocation-site-pretenuring'); // As `zablab explore` does.
  const { rates } = measureInTurns(
    { rates: within({ crashes: 2, partitions: 1, writes: 2, powerFailures: 0 }) },
    ROUNDS,
  );
  return [row('crashes=2,partitions=1,writes=2', 'states/s', rates, atLeast(20_000))];
}
