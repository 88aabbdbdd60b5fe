/** A run as a row of motions: what each says, and what it draws while it plays. */
import { expect, it } from 'vitest';
import { replayOfStory } from '../../tools/generate/gallery/replays.ts';
import { captionOf } from '../../viz/picture/caption/captionOf.ts';
import { sideOfLine } from '../../viz/picture/cutGesture.ts';
import { plain, stageOf, stillAt } from '../../viz/picture/scene.ts';
import { motionsIn } from '../../viz/state/motionsShown.ts';
import { SERVER_MARK, withServers } from '../../viz/words/serverNames.ts';
import { given } from '../support/given.ts';
import { contradictions, layersOf, motionFaults, speeches, textOf } from './motionFaults.ts';

function storyOf(name: string) {
  const replay = replayOfStory(name);
  const layers = layersOf(replay);
  const motions = motionsIn(replay, layers, null, []);
  const stage = stageOf(replay, speeches.en.words.rooms.cluster, layers);
  const messagesOf = (words: string) => {
    const motion = given(motions.find((one) => textOf(replay, one).includes(words)));
    const shown = { replay, i: motion.to, state: replay.store.stateAfter(motion.to) };
    return captionOf(motion, shown, speeches.en, layers)
      .messages.map(({ from, to, text, arrivedText = [] }) =>
        [`${from}>${to}`, ...text, ...arrivedText.slice(1)].join(', ').replaceAll(SERVER_MARK, ''),
      )
      .toSorted();
  };
  return {
    replay,
    layers,
    motions,
    stage,
    messagesOf,
    texts: motions.map((motion) => textOf(replay, motion)),
  };
}

it('the election of five fresh servers is five steps', () => {
  expect(storyOf('fresh-five').texts).toEqual([
    '#1 starts. It votes for itself, and is LOOKING for a leader',
    '#2 starts. #2 sends its vote to #1. #2 has the larger id, so #1 votes for it. 2 of 5 votes are not a quorum: no leader yet',
    '#3 starts. #3 sends its vote to #1 and #2. #3 has the larger id, so #1 and #2 vote for it. With 3 of 5 votes, #3 leads',
    '#4 starts. #3 reports to #4 that it leads. #4 follows #3: a leader with a quorum stays',
    '#5 starts. #3 reports to #5 that it leads. #5 follows #3: a leader with a quorum stays',
  ]);
});

it('a write is drawn as its value, and a minority says why it is not confirmed', () => {
  const { texts, messagesOf } = storyOf('why-a-quorum');
  expect(messagesOf('#4 sends blue to #2 and #3')).toEqual(['4>2, blue', '4>3, blue']);
  expect(texts.join()).toContain('red is not confirmed: only 2 of 5 have it');
});

it('a vote carries its candidate and zxid, and its receiver shows the comparison', () => {
  expect(storyOf('recovery-by-zxid').messagesOf('sends its vote')).toEqual([
    '1>2, vote for 1, zxid 3.9, 3.9 > 3.8',
    '1>3, vote for 1, zxid 3.9, 3.9 > 3.8',
  ]);
});

it('the story of one write shows each of its hops', () => {
  const hops = storyOf('one-write')
    .texts.slice(2)
    .map((text) => /asks|passes|sends|ACK|COMMIT|answers/.exec(text)?.[0]);
  expect(hops).toEqual(['asks', 'passes', 'sends', 'ACK', 'COMMIT', 'answers']);
});

it.each(['why-a-quorum', 'resync-trunc', 'paused-client'])(
  'each frame of %s agrees with its caption',
  (name) => {
    expect(motionFaults(replayOfStory(name), { width: 800, height: 560 })).toEqual([]);
  },
);

it('a number that the picture does not show is found', () => {
  const { replay, layers, motions, stage, texts } = storyOf('fresh-five');
  const motion = given(motions[1]);
  const faultsOf = (text: string) =>
    contradictions(text, stillAt(stage, motion.to, plain), replay, motion, layers);
  expect(faultsOf(given(texts[1]))).toEqual([]);
  expect(faultsOf(given(texts[1]).replace('2 of 5', '1 of 5'))).toEqual(['shows 2 ballots']);
});

it('a line cuts off the servers on one of its sides; one beside the ring, or a short one, cuts nothing', () => {
  const { seats } = storyOf('fresh-five').stage.layout;
  const across = (y: number, half = 400) => sideOfLine({ x: -half, y }, { x: half, y }, seats);
  expect([across(20), across(-2_000), across(2_000), across(20, 10)]).toEqual([[1, 2, 5], [], [], []]);
});

it('only the servers of a sentence are marked', () => {
  const say = (p: { leader: number; count: number }) => `${p.count} of 5 follow ${p.leader}`;
  expect(withServers(say, { leader: 3, count: 3 })).toBe(`3 of 5 follow ${SERVER_MARK}3`);
  expect(withServers((p) => (p.server === 3 ? 'itself' : 'another'), { server: 3 })).toBe('itself');
});
