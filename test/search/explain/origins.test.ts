/** An explanation shows where the state came from that a fatal decision read, and the loop in which servers make no progress. */
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { explainFailure, playStory, resolveScenario, type Scenario, tell } from '../../../api/index.ts';
import { repository, zablab } from '../../cli/terminal.ts';

function explained(story: Scenario) {
  const scenario = resolveScenario(story);
  const { failure } = playStory(scenario, { property: 'a leader is established' });
  if (failure === null) throw new Error('the story violates nothing');
  const { lines, loop } = explainFailure(scenario, failure);
  return { lines, loop, chain: lines.map((line) => tell(line, 'en')) };
}

it('shows the SNAP that left a stale log on a later leader, and the restart of its learner', async () => {
  const story = join(repository, 'scenarios/stories/openBugs/snap-keeps-log.yaml');
  const { out } = await zablab(['explain', story]);
  expect(out).toMatch(
    /8\.012 s {2}▶ 3 replaces its database with 2's[^]*4 loads snapshot[^]*3 sends 4 a DIFF/,
  );
});

it('shows one whole turn of elections that fail, and the restart before them', () => {
  const { lines, loop, chain } = explained({
    zablab: 3,
    ensemble: { servers: 3, variants: ['vote-by-id'] },
    steps: [
      { at: '0s', start: 'all' },
      { at: '1s', kill: 3 },
      { at: '3s', write: { path: '/x', value: '1', through: 1 } },
      { at: '4s', kill: 2 },
      { at: '5s', start: 3 },
    ],
    until: '800s',
  });
  expect(loop?.times).toBe(18);
  const turn = chain.filter((_text, index) => (lines[index]?.atUs ?? 0) >= (loop?.fromUs ?? 0));
  for (const step of [
    '3 gives up leading',
    '3 starts an election',
    '1 now votes for 3',
    '3 is LEADING',
    '3 rejects 1',
  ])
    expect(
      turn.filter((text) => text.startsWith(step)),
      step,
    ).toHaveLength(1);
  expect(chain).toContainEqual(expect.stringMatching(/^3 loads /));
});

it('shows one turn of retries, which the narration reports only once', () => {
  const { loop, chain } = explained({
    zablab: 3,
    ensemble: { servers: 2, variants: ['never-change-vote'] },
    steps: [{ at: '0s', start: 'all' }],
    until: '1000s',
  });
  expect((loop?.untilUs ?? 0) - (loop?.fromUs ?? 0)).toBeCloseTo(60_000_000, -4);
  expect(chain).toContainEqual(expect.stringMatching(/^1 compares 2's vote/));
});

it('shows no loop where nothing repeats', async () => {
  const story = join(repository, 'scenarios/stories/fixedBugs/zookeeper-2247.yaml');
  const { out } = await zablab(['explain', story, '--json']);
  expect(JSON.parse(out)).toMatchObject({ violated: 'a request is answered', loop: null });
});
