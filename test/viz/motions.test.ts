/** A run as a row of motions: what each says, and what it draws while it plays. */
import { expect, it } from 'vitest';
import { replayOfStory } from '../../tools/generate/gallery/replays.ts';
import { captionOf } from '../../viz/picture/caption/captionOf.ts';
import { fitted } from '../../viz/picture/caption/fitted.ts';
import { sideOfLine } from '../../viz/picture/cutGesture.ts';
import { stageOf } from '../../viz/picture/scene.ts';
import { motionsIn } from '../../viz/state/motionsShown.ts';
import { SERVER_MARK, withServers } from '../../viz/words/serverNames.ts';
import { given } from '../support/given.ts';
import { falseCaptions } from './falseCaptions.ts';
import { layersOf, motionFaults, speeches, stepsOf, textOf } from './motionFaults.ts';
import { oneIn } from '../support/amount.ts';

function storyOf(name: string) {
  const replay = replayOfStory(name);
  const layers = layersOf(replay);
  const motions = motionsIn(replay, layers, null, []);
  const stage = stageOf(replay, speeches.en.words.rooms.cluster, layers);
  const messagesOf = (words: string) => {
    const motion = given(motions.find((one) => textOf(replay, one).includes(words)));
    return captionOf(motion, replay.summary, speeches.en, layers)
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

it('five fresh servers start, vote, wait and follow, one step at a time', () => {
  expect(storyOf('fresh-five').texts.slice(0, 10)).toEqual([
    '#1 starts. It votes for itself',
    '#2 starts. It votes for itself',
    'A vote for #2 reaches #1. It adopts it: same zxid, larger id. That makes 2 of 5: no quorum',
    '#3 starts. It votes for itself',
    'A vote for #3 reaches #1 and #2. They adopt it: same zxid, larger id. That makes 3 of 5',
    '#3 counts the votes cast for itself: #1, #2 and #3 (3 of 5, a quorum); it waits 200ms for a better vote',
    '#3 is LEADING: it finds no better vote in 200ms',
    '#3 now leads epoch 1: it counts #1, #2 and #3 as having its data',
    '#4 starts. It votes for itself',
    '#1, #2 and #3 name #3 as leader. So #4 follows #3 at once',
  ]);
});

it('a server that changes its vote twice has a step and a reason for each', () => {
  const votes = storyOf('recovery-by-clock').texts.filter((text) => /^A vote for #\d reaches #1/.test(text));
  expect(votes.map((text) => /for (#\d).*?: ([^.]+)/.exec(text)?.slice(1))).toEqual([
    ['#2', 'same epoch, larger zxid'],
    ['#3', 'same zxid, larger id'],
  ]);
});

it('servers that restart together are not counted as still running', () => {
  const replay = replayOfStory('fresh-five', {}, ['6s restart all']);
  const texts = motionsIn(replay, layersOf(replay), null, []).map((motion) => textOf(replay, motion));
  expect(texts.filter((text) => /killed|restarts/.test(text))).toEqual([
    '#1 restarts; the same for #2, #3, #4 and #5',
  ]);
});

it('the end of a session is told when it is committed', () => {
  expect(storyOf('paused-client').texts.join('\n')).toMatch(
    /decides to end alice's session.*\n.*commits 1\.3: alice's session has expired/,
  );
});

it('the ACK of a server that has stopped since is not drawn again', () => {
  const { texts, messagesOf } = storyOf('ack-outlives-log');
  expect(texts).toContain('#3 commits "x=1": acknowledged by #1 and #3 (2 of 3)');
  expect(messagesOf('commits "x=1"')).toEqual([]);
});

it('a write is drawn as its value, and a minority says why it is not confirmed', () => {
  const { texts, messagesOf } = storyOf('why-a-quorum');
  expect(messagesOf('#4 proposes "blue" to its followers')).toEqual(['4>2, blue', '4>3, blue']);
  expect(texts.join()).toContain('With the leader, only 2 of 5 can get it now');
});

it('a vote carries its candidate, and its receiver shows the comparison', () => {
  expect(storyOf('recovery-by-zxid').messagesOf('A vote for #1')).toEqual([
    '1>2, vote for 1, zxid 3.9 > 3.8',
    '1>3, vote for 1, zxid 3.9 > 3.8',
  ]);
});

it('the story of one write shows each of its hops', () => {
  const hops = storyOf('one-write')
    .texts.slice(2)
    .flatMap((text) => /asks|passes|proposes|commits|COMMIT|hears/.exec(text) ?? []);
  expect(hops).toEqual(['asks', 'passes', 'proposes', 'commits', 'COMMIT', 'hears']);
});

it.each(oneIn(3, ['why-a-quorum', 'resync-trunc', 'paused-client'], 2))(
  'each frame of %s agrees with its caption',
  (name) => {
    expect(motionFaults(replayOfStory(name), { width: 800, height: 560 })).toEqual([]);
  },
);

it.each(
  oneIn(4, [
    ['2 of 5: no', '1 of 5: no'],
    ['2 of 5: no quorum', '2 of 5'],
    ['reaches #1 and #2', 'reaches #1'],
    ['same zxid, larger id', 'newer data'],
    ['#3 is killed. Still running: 4', '#3 is killed. Still running: 5'],
    ['#3 is killed', '#2 is killed'],
    ['#1, #2 and #3 name', '#3 names'],
    ['commits "blue"', 'commits "red"'],
    ['only 2 of 5', 'only 1 of 5'],
    ['#3 is LEADING', '#3 has a newer snapshot'],
  ]),
)('the trace contradicts a caption in which "%s" becomes "%s"', (right, wrong) => {
  const { replay, layers, motions } = storyOf('why-a-quorum');
  const steps = stepsOf(replay, motions);
  const changed = given(steps.find(({ text }) => text.includes(right)));
  const spoiled = steps.map((step) =>
    step === changed ? { ...step, text: step.text.replace(right, wrong) } : step,
  );
  expect(falseCaptions(replay, spoiled, layers)).toEqual([
    expect.stringContaining(`row ${changed.to}: is not what`),
  ]);
});

it('a sentence that is too long loses its last clauses', () => {
  const text = '1 refuses to start: it has a log (log.1) but no snapshot. Restore the snapshot';
  expect([20, 13, 11, 5].map((room) => fitted(text, room))).toEqual([
    text,
    '1 refuses to start: it has a log (log.1) but no snapshot',
    '1 refuses to start: it has a log but no snapshot',
    '1 refuses to start',
  ]);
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
