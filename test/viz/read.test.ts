/** A read of a client: only its last row has a sentence, but the page shows its way and its cause. */
import { expect, it } from 'vitest';
import { causeAt, kindAt } from '../../viz/trace/columns.ts';
import { cursorAtRow } from '../../viz/trace/replay.ts';
import { whyAt } from '../../viz/tables/why/why.ts';
import { replayOfStory } from '../../tools/generate/gallery/replays.ts';

const replay = replayOfStory('fresh-five', {}, [
  '6s create /a=1 through 2 by alice',
  '9s get /a through 2 by alice',
]);
const { columns, pace } = replay;
const answered = columns.kinds.lastIndexOf(columns.kindNames.indexOf('requestAnswered'));

it('the request and the reply each travel for half a second', () => {
  const msAt = (i: number): number => pace.msAt(cursorAtRow(replay, i));
  const ways: number[] = [];
  for (let i = answered; i >= 0; i = causeAt(columns, i))
    if (kindAt(columns, i) === 'deliver') ways.push(msAt(i) - msAt(causeAt(columns, i)));
  expect(ways).toEqual([expect.closeTo(500, -2), expect.closeTo(500, -2)]);
});

it('its origin is the request, not the start of the run', () => {
  expect(whyAt(replay, answered)).toMatchObject({ causes: [], origin: 'request' });
});
