/** The page knows whether the machine of a server has power, also if the server stays down. */
import { expect, it } from 'vitest';
import { resolveScenario, type Scenario } from '../../api/index.ts';
import { replayOfRun } from '../../tools/generate/gallery/replays.ts';
import { execute } from '../../viz/worker/execute.ts';

it('power returns to a killed server when the last power failure of its machine ends', () => {
  const story: Scenario = {
    zablab: 3,
    ensemble: { servers: 3 },
    steps: [
      { at: '0s', start: 'all' },
      { at: '500ms', kill: 1 },
      { at: '1s', powerOff: 1, for: '1s' },
      { at: '1500ms', powerOff: 1, for: '1500ms' },
    ],
    until: '4s',
  };
  const { store, columns } = replayOfRun(execute(resolveScenario(story)));
  const serversAt = (ms: number) =>
    store.stateAfter(columns.times.findLastIndex((us) => us <= ms * 1_000)).servers;
  expect([900, 1_200, 2_500, 3_500].map((ms) => serversAt(ms).map(({ hasPower }) => hasPower))).toEqual([
    [true, true, true],
    [false, true, true],
    [false, true, true],
    [true, true, true],
  ]);
  expect(serversAt(3_500)[0]?.isUp).toBe(false);
});
