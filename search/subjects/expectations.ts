/** The expectations of a story in a search. They are judged in the runs that have no added faults. */
import type { Scenario } from '../../scenarios/story/authored/scenario.ts';
import { changed } from '../shrink/parts.ts';

export const hasExpectations = ({ expect = [], breaks = [], steps }: Scenario): boolean =>
  expect.length + breaks.length > 0 || steps.some((step) => 'expect' in step);

export const withoutExpectations = (story: Scenario): Scenario =>
  changed(story, {
    expect: undefined,
    breaks: undefined,
    steps: story.steps.filter((step) => !('expect' in step)),
  });
