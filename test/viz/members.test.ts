/** The picture and the headline while the members change. */
import { describe, expect, it } from 'vitest';
import type { Scenario } from '../../api/index.ts';
import { storyToLink } from '../../scenarios/story/link/storyLink.ts';
import { replayOfRun, replayOfStory } from '../../tools/generate/gallery/replays.ts';
import { loadSpeech } from '../../viz/words/speech.ts';
import { plain, stageOf, stillAt } from '../../viz/picture/scene.ts';
import { verdictOf } from '../../viz/picture/verdict.ts';
import { clusterInEnglish } from '../../viz/words/picture.ts';
import { timeAt } from '../../viz/trace/columns.ts';
import { standingOfSide } from '../../viz/trace/members.ts';
import { runStory } from '../../viz/worker/runStory.ts';

const { words } = await loadSpeech('en', true);

/** Slow disks keep the change pending for a second. */
const story: Scenario = {
  zablab: 3,
  ensemble: { servers: 3, spare: [4, 5] },
  steps: [
    { at: '0s', start: [1, 2, 3] },
    { at: '1s', start: [4, 5] },
    { at: '2s', open: { through: 3 } },
    { at: '2s', get: { path: '/', through: 3 } },
    { at: '2.9s', slowDisk: 'all', latency: '1s', operations: ['sync'], for: '200ms' },
    { at: '3s', reconfig: { add: [4, 5] } },
    { at: '8s', kill: [1, 2] },
    {
      at: '9s',
      partition: [
        [3, 4],
        [1, 2, 5],
      ],
    },
  ],
  until: '10s',
};
const replay = replayOfRun(
  runStory({
    source: { kind: 'file', link: storyToLink(story) },
    seed: null,
    settings: {},
    interventions: [],
  }),
);

function at(seconds: number) {
  const rows = Array.from({ length: replay.columns.length }, (_, row) => row);
  const i = rows.findLast((row) => timeAt(replay.columns, row) <= seconds * 1e6) ?? 0;
  const { quorums, plates, sides } = stillAt(stageOf(replay, clusterInEnglish), i, plain);
  return {
    quorums: quorums.map(({ voters, label }) => `${voters.join('')} ${label}`),
    lists: plates.map(({ cells }) =>
      cells
        .filter(({ key }) => ['active', 'pending', 'noVote'].includes(key))
        .map(({ text }) => text)
        .join(' '),
    ),
    sides: sides.map(({ running, total, hasQuorum }) => `${running}/${total} ${hasQuorum}`),
    verdict: verdictOf({ replay, i, state: replay.store.stateAfter(i) }, words),
  };
}

describe('three servers become five', () => {
  it('before, the new ones have no vote', () => {
    expect(at(2.5)).toMatchObject({
      quorums: ['123 quorum: 2 of 3'],
      lists: ['1–3', '1–3', '1–3', '1–3 no vote', '1–3 no vote'],
    });
  });

  it('meanwhile both quorums are drawn and named', () => {
    const { quorums, lists, verdict } = at(3.5);
    expect(quorums).toEqual(['123 quorum: 2 of 3', '12345 and 3 of 5']);
    expect(lists[2]).toBe('1–3 1–5');
    expect(verdict.because).toContain('the old list (1, 2 and 3) and of the new (1, 2, 3, 4 and 5)');
  });

  it('afterwards the new ones count', () => {
    expect(at(8.5)).toMatchObject({
      quorums: ['12345 quorum: 3 of 5'],
      verdict: { leader: 3, canCommit: true },
    });
    expect(at(9.5)).toMatchObject({
      quorums: [],
      sides: ['1/5 false', '2/5 false'],
      verdict: { canCommit: false },
    });
  });
});

it('a change is labelled in the logs', () => {
  expect([...replay.summary.proposals.values()].map(({ label }) => label)).toContain('reconfig');
});

it('a run without a change draws no members', () => {
  expect(replayOfStory('one-write').summary.show.layers).not.toContain('members');
});

it('a side that lacks the pending quorum is counted by the pending voters', () => {
  const row = Array.from({ length: replay.columns.length }, (_, i) =>
    timeAt(replay.columns, i),
  ).findLastIndex((us) => us <= 3.5e6);
  const { servers } = replay.store.stateAfter(row);
  expect(standingOfSide([2, 3], servers)).toEqual({
    running: 2,
    total: 5,
    hasQuorum: false,
  });
});
