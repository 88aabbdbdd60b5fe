import { expect, it } from 'vitest';
import { asServer } from '../../model/index.ts';
import { playStory, resolveScenario } from '../../api/index.ts';

function restartedWith(variants: readonly string[]) {
  const { run, failure } = playStory(
    resolveScenario({
      zablab: 3,
      ensemble: { servers: 1, variants, clientExpiry: false },
      network: { partitions: 'stall' },
      steps: [
        { at: '0s', start: 1 },
        { at: '1s', create: { path: '/a', sequential: true } },
        { at: '2s', restart: 1 }, // It writes a snapshot, which the next start loads.
        { at: '3s', restart: 1 },
      ],
      until: '4s',
    }),
  );
  const database = asServer(run.world.states().stateOf(1))?.database;
  return { failure, hash: database?.tree.hash, replayed: database?.committedLog.records.length };
}

it('replaying the last transaction of a snapshot changes nothing (ZOOKEEPER-882)', () => {
  const fixed = restartedWith([]);
  expect(fixed).toMatchObject({ failure: null, replayed: 0 });
  expect(restartedWith(['replay-one-more'])).toEqual({ ...fixed, replayed: 1 });
});
