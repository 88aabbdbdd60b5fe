/** Delta debugging of steps: halves, then quarters, and so on down to single ones. */
import type { Scenario } from '../../scenarios/story/authored/scenario.ts';
import { withSteps } from '../../scenarios/story/parts.ts';
import type { Search, Trying } from './search.ts';

/**
 * Removes steps as long as the rest still breaks the property.
 *
 * Source: Zeller and Hildebrandt, *Simplifying and Isolating Failure-Inducing Input* (2002), without
 * complements that are a single chunk: a story that needs neither of its halves alone needs both.
 */
export function* dropSteps(search: Search): Trying {
  for (
    let chunk = Math.ceil((search.story.steps.length - search.kept) / 2);
    chunk >= 1;
    chunk = Math.floor(chunk / 2)
  )
    yield* dropChunks(search, chunk);
}

/** From the end: the step that undoes a fault comes after it. */
function* dropChunks(search: Search, chunk: number): Trying {
  for (let end = search.story.steps.length; end > search.kept;) {
    const start = Math.max(search.kept, end - chunk);
    yield* search.take(without(search.story, start, end));
    end = Math.min(start, search.story.steps.length);
  }
}

const without = (story: Scenario, start: number, end: number): Scenario =>
  withSteps(story, story.steps.toSpliced(start, end - start));
