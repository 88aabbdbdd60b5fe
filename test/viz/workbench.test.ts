/** The workbench: its rows as settings, its ladder, and its random examples. */
import { describe, expect, it } from 'vitest';
import { given } from '../support/given.ts';
import { replayOfStory } from '../../tools/generate/gallery/replays.ts';
import { impossibleIn } from '../../scenarios/story/impossibleDisks.ts';
import { ELECTION_STORY } from '../../viz/state/requests.ts';
import { electionLadder, rungNames } from '../../viz/experiment/election.ts';
import { randomExample } from '../../scenarios/story/homework.ts';
import { withField, withNewServer, withoutServer, withTimeToElect } from '../../viz/experiment/rows.ts';
import { isFull } from '../support/amount.ts';

function ladderOf(settings: Record<string, string>) {
  const { store, summary } = replayOfStory(ELECTION_STORY, settings);
  const { row, leader } = given(summary.last.lastElection);
  const ladder = given(electionLadder(store.stateAfter(row), summary, leader));
  const lit = ladder.rungs.filter(({ standing }) => standing === 'decides' || standing === 'levels');
  return { leader, lit: lit.map(({ name }) => name), impossible: impossibleIn(summary.members) };
}

describe('the ladder', () => {
  const zxids = { 'zxid.1': '8', 'zxid.2': '8', 'zxid.3': '8', 'zxid.4': '7', 'zxid.5': '7' };

  it.each([
    [{}, 5, ['sid']],
    [{ 'zxid.2': '1.9' }, 2, ['peerEpoch']],
    [{ 'zxid.2': '1.9', 'zxid.3': '1.8' }, 2, ['zxid']],
    [{ 'zxid.2': '1.9', 'epoch.1': '2' }, 1, ['peerEpoch']],
    [{ 'round.1': '7' }, 5, ['round', 'sid']],
    [{ ...zxids, 'start.3': 'never', 'start.5': 'never' }, 2, ['sid']],
  ])('with %j, %i leads, by %j', (settings, leader, lit) => {
    expect(ladderOf(settings)).toEqual({ leader, lit, impossible: null });
  });

  it('an epoch without what a majority had logged before it is impossible', () => {
    const { summary } = replayOfStory(ELECTION_STORY, { ...zxids, 'zxid.5': '1.2', 'epoch.5': '2' });
    expect(impossibleIn(summary.members)?.en).toContain('logged 1.8 before epoch 2, so server 5');
    const ahead = replayOfStory(ELECTION_STORY, { ...zxids, 'zxid.1': '3.5' }).summary;
    expect(impossibleIn(ahead.members)?.en).toContain('only after a quorum has entered epoch 3');
  });
});

it.each(rungNames)('each random example about the %s is possible, and lights that rung', (rung) => {
  let state = 1;
  const random = () => {
    state = (state * 48_271) % 2_147_483_647;
    return (state % 1_000) / 1_000;
  };
  const ladders = Array.from({ length: isFull ? 12 : 3 }, () => ladderOf(randomExample(rung, random)));
  expect(ladders.filter(({ lit, impossible }) => lit[0] !== rung || impossible !== null)).toEqual([]);
  expect(new Set(ladders.map(({ leader }) => leader)).size).toBeGreaterThan(1);
});

it('edits of the rows are settings', () => {
  const { members } = replayOfStory(ELECTION_STORY).summary;
  expect(withField({ 'zxid.1': '3' }, 1, 'zxid', ' ')).toEqual({});
  expect(withTimeToElect(withField({}, 4, 'start', '2m'), {}, 5_000_000)).toHaveProperty('until', '123s');
  expect(withTimeToElect(withField({}, 4, 'start', '20.5'), {}, 5_000_000)).toEqual({
    'start.4': '20.5s',
    until: '24s',
  });
  const late = { 'start.4': '2m', until: '123s' };
  expect(withTimeToElect(withField(late, 4, 'start', ''), late, 5_000_000)).toEqual({});
  expect(withTimeToElect(withField(late, 4, 'start', '9'), late, 5_000_000)).toHaveProperty('until', '12s');
  const typed = { ...late, until: '200s' };
  expect(withTimeToElect(withField(typed, 4, 'start', ''), typed, 5_000_000)).toEqual({ until: '200s' });
  expect(withNewServer({}, members, 'observer')).toEqual({ 'role.6': 'observer', 'start.6': '0s' });
  expect(withoutServer({ 'zxid.2': '3', 'zxid.12': '1' }, 2, true)).toEqual({
    'zxid.12': '1',
    'role.2': 'none',
  });
});
