/** The figure with which the article opens: its stored run, its pace, and its one sentence. */
import { expect, it } from 'vitest';
import { replayOfStory } from '../../tools/generate/gallery/replays.ts';
import { interventionsFor } from '../../viz/state/byHand.ts';
import { revived } from '../../viz/state/simulation.ts';
import { kindAt, timeAt } from '../../viz/trace/columns.ts';
import { failoverIn } from '../../viz/trace/failover.ts';
import { paceOf } from '../../viz/trace/pace.ts';
import type { RanRun } from '../../viz/trace/protocol.ts';
import { cursorAtRow, replayOf } from '../../viz/trace/replay.ts';
import { failoverInEnglish } from '../../viz/words/failover.ts';
import { liveRun } from '../../viz/worker/liveRun.ts';
import { oneIn } from '../support/amount.ts';
import { given } from '../support/given.ts';

const runWith = (...kills: readonly string[]) => replayOfStory('steady-writes', {}, kills);

it('the stored run is that of the simulator', () => {
  const [stored, run] = [replayOf(JSON.parse(liveRun, revived) as RanRun), runWith()];
  expect(stored.summary).toEqual(run.summary);
  expect(stored.columns.times.join()).toBe(run.columns.times.join());
  for (const i of [1_000, 3_000, run.lastRow])
    expect(stored.store.stateAfter(i)).toEqual(run.store.stateAfter(i));
});

it('each message, also a ping, is on its way long enough to be seen', () => {
  const run = runWith();
  const { columns } = run;
  const pace = paceOf(columns, 'even');
  const flights = [...columns.ends].flatMap((end, i) =>
    end > 0 && kindAt(columns, i) === 'send' && timeAt(columns, i) > 2_000_000
      ? pace.msAt(cursorAtRow(run, end)) - pace.msAt(cursorAtRow(run, i))
      : [],
  );
  expect(flights.length).toBeGreaterThan(100);
  expect(Math.min(...flights)).toBeGreaterThan(100);
});

it.each(
  oneIn(2, [
    [['2.5s kill 5'], /^Server 5 died, the others elected 4, and no write could be saved for 0\.\d\d\ss\.$/],
    [['2.5s kill 1'], /^Server 1 died, but 5 still leads/],
    [['2.5s kill 5', '4s kill 4', '6s kill 3'], /^Server 3 died, and the writes have stopped: 2 of 5/],
    [['2.5s kill 5', '2.6s kill 4'], /^Servers 5 and 4 died, the others elected 3/],
    [['7s kill 5', '12s kill 4'], /^Server 4 died, the others elected 3/],
    [['2.5s kill 1', '4s kill 2', '6s kill 3'], /^Server 3 died, and the writes have stopped: 2 of 5/],
  ]),
)('after %j, one sentence says what happened', (kills, said) => {
  expect(failoverInEnglish(given(failoverIn(runWith(...kills))))).toMatch(said);
});

it.each(oneIn(6, [2_200_300, 2_201_000, 2_202_000, 2_203_000, 2_204_000, 2_206_000]))(
  'a kill at %i us, during a write, leaves the past alone, and writes continue before the figure begins again',
  (us) => {
    const [before, run] = [runWith(), runWith(`${us}us kill 5`)];
    const killed = given(run.summary.interventions[0]);
    expect(run.columns.times.slice(0, killed).join()).toBe(before.columns.times.slice(0, killed).join());
    const { row, leader, stoppedUs } = given(failoverIn(run));
    const established = given(run.keys.findLast(({ id }) => id === 'line.leaderEstablished'));
    expect([leader, stoppedUs]).toEqual([established.node, established.atUs - us]);
    expect(timeAt(run.columns, row)).toBeLessThan(us + 3_000_000);
  },
);

it('Kill and Cut on the first screen add no request', () => {
  const replay = replayOfStory('fresh-five');
  const i = replay.lastRow;
  const shown = { replay, i, row: given(replay.store.row(i)), state: replay.store.stateAfter(i) };
  expect(interventionsFor({ kind: 'kill', server: 3 }, shown, [])).toHaveLength(1);
  expect(interventionsFor({ kind: 'cut', side: [3] }, shown, [])).toHaveLength(1);
});
