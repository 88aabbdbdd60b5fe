/** One written step can become several plain ones, which are judged together. */
import { groupBy } from '../../../sim/data/groupBy.ts';
import type { Scenario } from '../../story/authored/scenario.ts';
import { asWritten, originOf } from '../../story/origin.ts';
import { changed } from '../../story/parts.ts';
import { stepsOf } from '../judge.ts';

/** The copies of a step are optional, but one of them must have an effect. If none has, the first is judged as the step was written. */
export function withIdleCopies(story: Scenario): Scenario {
  const copies = story.steps.filter((step) => step.optional === true && asWritten(step).optional !== true);
  if (copies.length === 0) return story;
  const seen = stepsOf(story).flatMap(({ outcome, path }) => (outcome === 'seen' ? [path?.[1]] : []));
  const firsts = [...groupBy(copies, (step) => originOf(step)?.index)].flatMap(([index, [first]]) =>
    seen.includes(index) ? [] : first,
  );
  const steps = story.steps.map((step) =>
    firsts.includes(step) ? changed(step, { optional: undefined }) : step,
  );
  return { ...story, steps };
}
