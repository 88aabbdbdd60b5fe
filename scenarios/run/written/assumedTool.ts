/** What the pass of a `roll` takes for granted about the user's tool. */
import type { Scenario } from '../../story/authored/scenario.ts';
import { isOfRoll, originOf } from '../../story/origin.ts';
import { changed, withSteps } from '../../story/parts.ts';
import type { Gate, RollOrder } from '../../story/words/vocabulary.ts';

interface Roll {
  readonly roll: unknown;
  readonly order?: RollOrder;
  readonly gate?: Gate;
}

/** @returns The orders and the gates of its rolls, each once. A list of servers is its own order. */
export function toolOf({ steps }: Scenario) {
  const rolls = steps.filter(isOfRoll).map((step) => originOf(step)?.part as Roll);
  return {
    orders: [
      ...new Set(
        rolls.map(({ roll, order }) => order ?? (roll === 'all' ? 'by id' : `[${[roll].flat().join(', ')}]`)),
      ),
    ],
    gates: [...new Set(rolls.map(({ gate = 'serving' }) => gate))],
  };
}

/** @returns The story as it is with `gate: none` in each roll. */
export const withoutGates = (story: Scenario): Scenario =>
  withSteps(
    story,
    story.steps.map((step) =>
      isOfRoll(step) && 'waitFor' in step && step.waitFor !== 'reconfig'
        ? changed(step, { gate: 'none' })
        : step,
    ),
  );
