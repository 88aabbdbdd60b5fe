/** The captions of runs that nobody has written down are true, too: random faults, with and without bugs, and random actions by hand. */
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { readStory, resolveScenario } from '../../../api/index.ts';
import { drawStory } from '../../../search/fuzz/drawStory.ts';
import { drawSwarm } from '../../../search/fuzz/swarm.ts';
import { interventionsFor, outcomeRow } from '../../../viz/state/byHand.ts';
import type { HandAction } from '../../../viz/state/lab.ts';
import { motionsIn } from '../../../viz/state/motionsShown.ts';
import { layerNamesOf } from '../../../viz/state/screens.ts';
import type { Replay } from '../../../viz/trace/replay.ts';
import { rowAt } from '../../../viz/trace/rows.ts';
import { execute } from '../../../viz/worker/execute.ts';
import { runStory } from '../../../viz/worker/runStory.ts';
import { isFull } from '../../support/amount.ts';
import { falseCaptions } from '../../viz/falseCaptions.ts';
import { layersOf, replayOfLongRun, stepsOf } from '../../viz/motionFaults.ts';

const faultsOf = (replay: Replay, layers = layersOf(replay)): readonly string[] =>
  falseCaptions(replay, stepsOf(replay, motionsIn(replay, layers, null, []), layers), layers).slice(0, 5);

it.each(['fixed', 'as-released'] as const)(
  'in the stories of the search, with the open bugs %s',
  async (bugs) => {
    await fc.assert(
      fc.property(fc.nat(), (number) => {
        const seed = `captions/${number}`;
        const story = drawStory(drawSwarm({ profile: 'all', bugs }, seed), seed);
        expect(faultsOf(replayOfLongRun(execute(resolveScenario(story))))).toEqual([]);
      }),
      { numRuns: isFull ? 60 : 2, endOnFailure: true },
    );
  },
);

it('a restart is not part of the step whose message is still on its way', () => {
  const { scenario } = readStory(`zablab: 3
ensemble: { servers: 3 }
network: { latency: 10ms }
steps:
  - { at: 0s, start: all }
  - { at: 2s, write: { through: 2, path: /x, value: '1', count: 2 } }
  - { after: clientAnswered, wait: 1ms, restart: 1 }
until: 4s`);
  expect(faultsOf(replayOfLongRun(execute(resolveScenario(scenario))))).toEqual([]);
});

const server = fc.integer({ min: 1, max: 5 });
const action: fc.Arbitrary<HandAction> = fc.oneof(
  fc.record({ kind: fc.constantFrom('kill', 'start', 'write'), server }),
  fc.record({ kind: fc.constant('cut'), side: fc.subarray([1, 2, 3, 4, 5], { minLength: 1, maxLength: 4 }) }),
  fc.constant({ kind: 'heal' }),
);

it('after actions by hand', async () => {
  await fc.assert(
    fc.property(fc.nat(), fc.array(action, { minLength: 1, maxLength: 5 }), (seed, actions) => {
      const source = { kind: 'story', name: 'fresh-five' } as const;
      const play = (interventions: readonly string[]) =>
        replayOfLongRun(runStory({ source, seed: String(seed), settings: {}, interventions }));
      let [done, replay] = [[] as readonly string[], play([])];
      const layers = layerNamesOf('start', replay.summary, { staging: null, hasTraffic: false });
      let i = replay.lastRow;
      for (const next of actions) {
        const shown = { replay, i, row: rowAt(replay.store, i), state: replay.store.stateAfter(i) };
        done = [...done, ...interventionsFor(next, shown, done)];
        replay = play(done);
        const row = replay.summary.interventions.at(-1) ?? -1;
        i =
          row < 0
            ? replay.lastRow
            : outcomeRow(next, row, motionsIn(replay, layers, null, []), replay.summary);
      }
      expect(faultsOf(replay, layers)).toEqual([]);
    }),
    { numRuns: isFull ? 60 : 10, endOnFailure: true },
  );
});
