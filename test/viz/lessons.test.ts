/** Lessons: under any seed each step comes, and what it says is in the run. */
import { describe, expect, it } from 'vitest';
import { tell } from '../../scenarios/index.ts';
import { isFull } from '../support/amount.ts';
import { type Lesson, stopsOf } from '../../viz/learn/lesson.ts';
import { lessons, placeIn, textOf } from '../../viz/learn/lessons.ts';
import { runStory } from '../../viz/worker/runStory.ts';

const SEEDS = [null, '2', 'another', '4', '5', '6', '7', '8', '9', '10'];

/** In the full run each lesson has all of them. */
const seedsOf = (lesson: Lesson): readonly (string | null)[] =>
  isFull ? SEEDS : [SEEDS[lessons.indexOf(lesson) % 3] ?? null];

describe.each(lessons)('the lesson $name', (lesson) => {
  it.each(seedsOf(lesson))('stops at each step, and says what happened, with seed %s', (seed) => {
    const source = { kind: 'story', name: lesson.story } as const;
    const { summary, columns } = runStory({ source, seed, settings: {}, interventions: [] });
    const { keys } = summary;
    const stops = stopsOf(lesson, keys, columns);
    expect(stops).not.toContain(null);
    lesson.steps.forEach(({ seen }, step) => {
      const [before, here] = [stops[step - 1] ?? -1, stops[step] ?? -1];
      expect(before).toBeLessThan(here);
      const sentences = keys
        .filter(({ row }) => row > before && row <= here)
        .map((line) => tell(line, 'en'))
        .join('\n');
      expect(seen).not.toEqual([]);
      for (const claim of seen) expect(sentences).toContain(claim);
    });
  });

  it('leads from each step to the next, has a right answer to each question, and ends', () => {
    lesson.steps.forEach(({ next, says }, step) => {
      expect(next === undefined).toBe(step === lesson.steps.length - 1);
      expect(says['zh-CN']).toMatch(/[\u4e00-\u9fff]/);
      expect(says.en.length).toBeLessThan(260);
      const guess = next !== undefined && 'asks' in next ? next : null;
      expect(guess === null || guess.choices[guess.right] !== undefined).toBe(true);
    });
  });
});

it('a place in a lesson is read as it was written; a step too far is the last one', () => {
  const [lesson] = lessons;
  if (lesson === undefined) throw new Error('there is no lesson');
  expect(placeIn(textOf({ lesson, step: 2 }))).toEqual({ lesson, step: 2 });
  expect(placeIn(lesson.name)).toEqual({ lesson, step: 0 });
  expect(placeIn(`${lesson.name}.99`)?.step).toBe(lesson.steps.length - 1);
  expect([placeIn(null), placeIn('no-lesson'), placeIn(`${lesson.name}.x`)?.step]).toEqual([null, null, 0]);
});
