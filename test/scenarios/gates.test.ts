/** A gate passes when the client port gives its answer. test/full/realGates.test.ts asks real servers in the same states. */
import { expect, it } from 'vitest';
import { gatesPassedIn, portStates } from '../support/portStates.ts';

it.each(Object.entries(portStates))(
  'the gates of a server that is %s',
  (_state, { ensemble, steps, passes }) => {
    expect(gatesPassedIn(ensemble, steps)).toEqual(passes);
  },
);

it('a server that has opened its ports has loaded its data', () => {
  const passed = (listening: string) =>
    gatesPassedIn(`servers: 3, startup: 60s, listening: ${listening}`, ['at: 0s, start: all']);
  expect([passed('30s'), passed('50s')]).toEqual([['port'], ['port', 'ruok']]);
});

it('a leader with leaderServes=no and without learners does not serve', () => {
  expect(gatesPassedIn('servers: 1, leaderServes: false', ['at: 0s, start: 1'])).toEqual(['port', 'ruok']);
});
