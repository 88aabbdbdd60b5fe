/** The frames of all motions of the built-in stories agree with their captions, and a marked cell really differs. */
import { describe, expect, it } from 'vitest';
import { bugStories, stories } from '../../../scenarios/story/builtIn/stories.ts';
import { replayOfRun, replayOfStory } from '../../../tools/generate/gallery/replays.ts';
import { isHeld } from '../../../viz/trace/entries.ts';
import { logGridOf, suspectsAt } from '../../../viz/trace/logGrid.ts';
import { troubleOf } from '../../../viz/trace/trouble.ts';
import { explainBreach } from '../../../viz/worker/explanation.ts';
import { runStory } from '../../../viz/worker/runStory.ts';
import { motionFaults } from '../../viz/motionFaults.ts';
import { oneIn } from '../../support/amount.ts';

describe.each(
  oneIn(
    2,
    stories.map(({ name }) => name),
  ),
)('%s', (name) => {
  it('agrees with its captions, on a desktop and on a phone', () => {
    const replay = replayOfStory(name);
    expect([800, 570].flatMap((width) => motionFaults(replay, { width, height: 540 }))).toEqual([]);
  });
});

it.each(
  oneIn(
    6,
    bugStories.map(({ name }) => name),
  ),
)('the bug %s agrees with its captions, and marks only a cell that differs', async (name) => {
  const executed = runStory({
    source: { kind: 'story', name },
    seed: null,
    settings: {},
    interventions: [],
  });
  const replay = replayOfRun(executed);
  const { summary, store } = replay;
  const explained = summary.breach === null ? null : explainBreach(executed, summary.breach);
  const i = explained?.harm?.row ?? troubleOf(summary)?.row ?? 0;
  const suspects = suspectsAt(i, summary, explained);
  const { columns, rows } = logGridOf(
    { state: store.stateAfter(i), i, proposals: summary.proposals },
    { columnsMax: 5, hasSessions: true, suspects },
  );
  const equal = columns.filter(({ isAnswered }, place) => {
    const cells = rows.flatMap((row) => row.cells[place] ?? []);
    const has = cells.map(
      ({ standing, isOnlyInMemory, proposal }) =>
        isHeld(standing) && !isOnlyInMemory && (proposal?.label ?? ''),
    );
    // An answered write that no server has differs from what its client knows, and a single server's entry from its ACK.
    const isAgainstItsWord =
      has[0] === false && (isAnswered || (cells.length === 1 && cells[0]?.isOnlyInMemory));
    return cells.some(({ isMarked }) => isMarked) && new Set(has).size === 1 && !isAgainstItsWord;
  });
  expect(equal).toEqual([]);
  const isLost = explained?.harm?.zxid !== undefined && explained.harm.zxid !== null;
  expect(!isLost || rows.some(({ cells }) => cells.some(({ isMarked }) => isMarked))).toBe(true);
  expect(motionFaults(replay, { width: 775, height: 620 }, undefined, [], explained)).toEqual([]);
});
