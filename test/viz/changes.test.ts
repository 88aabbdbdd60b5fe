/** A run that differs from its story says so, and is not judged by the expectations of the story as written. */
import { expect, it } from 'vitest';
import { ScenarioError } from '../../api/index.ts';
import type { RunRequest } from '../../viz/trace/protocol.ts';
import { mistakeText } from '../../viz/words/speech.ts';
import { changesIn } from '../../viz/experiment/Changes.tsx';
import { runStory } from '../../viz/worker/runStory.ts';
import { english } from '../../tools/generate/gallery/allWords.ts';
import { replayOfStory } from '../../tools/generate/gallery/replays.ts';

const story: RunRequest = {
  source: { kind: 'story', name: 'fresh-five' },
  seed: null,
  settings: {},
  interventions: [],
};

const isExpectation = ({ id }: { readonly id: string }): boolean =>
  ['line.asExpected', 'line.notAsExpected', 'line.neverJudged'].includes(id);

it('a story as written has its question and its expectations', () => {
  const { summary, keys } = replayOfStory('fresh-five');
  expect(summary.asks).not.toBeNull();
  expect(keys.filter(isExpectation).length).toBeGreaterThan(0);
  expect(changesIn(story, english)).toEqual([]);
});

it.each([
  ['a fault', {}, ['6s kill 3']],
  ['another start', { 'start.5': '2s' }, []],
])('after %s it has neither', (_what, settings, interventions) => {
  const { summary, keys } = replayOfStory('fresh-five', settings, interventions);
  expect(summary.asks).toBeNull();
  expect([...keys, ...summary.endings].filter(isExpectation)).toEqual([]);
});

it('each change is named', () => {
  const changed = {
    ...story,
    seed: '7',
    settings: { 'start.5': '2s', tickTime: '500' },
    interventions: ['6s kill 3'],
  };
  expect(changesIn(changed, english)).toEqual(['Seed 7', '5 starts at 2s', 'tickTime=500', '6s kill 3']);
});

it.each([
  [{ seed: '1', settings: { 'start.5': '4000ms', 'zxid.2': '0', 'round.1': '1' } }, []],
  [{ settings: { 'start.5': '4s', 'start.4': '0.5s' } }, ['4 starts at 0.5s']],
  [{ settings: { 'start.5': '4s', until: '20s' } }, ['until=20s']],
  [{ settings: { 'zxid.2': '2.1', 'epoch.2': '3', 'round.2': '1' } }, ['zxid.2=2.1', 'epoch.2=3']],
  [{ settings: { 'start.5': '4s' }, interventions: ['6s kill 3'] }, ['6s kill 3']],
])('a value that was typed back is no change: %j', (change, listed) => {
  const request = { ...story, ...change };
  const { idleSettings, asks } = runStory(request).summary;
  expect(changesIn(request, english, idleSettings)).toEqual(listed);
  expect(asks !== null).toBe(listed.length === 0);
});

it.each([
  [{ settings: { 'start.4': 'abc' } }, /^Start time of server 4: "abc" is not a time/],
  [{ settings: { bug: '1' } }, /^unknown setting "bug"/],
  [{ interventions: ['9s banana 3'] }, /^"9s banana 3": unknown verb/],
])('what is wrong with a change is said without options of the command line: %j', async (change, place) => {
  let mistake: ScenarioError | null = null;
  try {
    runStory({ ...story, ...change });
  } catch (error) {
    if (error instanceof ScenarioError) mistake = error;
  }
  if (mistake === null) throw new Error('nothing was wrong');
  const text = await mistakeText(mistake, 'en');
  expect(text).toMatch(place);
  expect(text).not.toContain('--');
});
