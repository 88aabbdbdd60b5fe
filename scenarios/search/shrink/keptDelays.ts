/**
 * If the story does not break with constant delays: constant delays plus a few of the original ones. First
 * all random decisions of the failing run are written into the story, then as many as possible are removed.
 */
import { decisionsOf } from '../capsule/capsule.ts';
import { resolveScenario } from '../../story/resolve/resolve.ts';
import type { Scenario } from '../../story/authored/scenario.ts';
import { changed } from './parts.ts';
import type { Search, Trying } from './search.ts';

/** A story with more delays than this is harder to read than random delays with a seed. */
const KEPT_MAX = 16;
/** A run with more random decisions than this is not examined. */
const DECISIONS_MAX = 4_000;

/** @param constant - A story with constant delays. */
export function* keepFewDelays(search: Search, constant: Scenario): Trying<boolean> {
  const { property, harms } = search;
  const lines = decisionsOf(resolveScenario(search.story), { property, harms }).map(({ line }) => line);
  if (lines.length > DECISIONS_MAX) return false;
  const put = (decisions: readonly string[]): Scenario => changed(constant, { decisions });
  if (!(yield* search.breaks(put(lines)))) return false;
  const kept = yield* fewest(lines, (some) => search.breaks(put(some)));
  return kept.length <= KEPT_MAX && (yield* search.take(put(kept)));
}

/**
 * Delta debugging (Zeller and Hildebrandt 2002): removes halves, quarters and single delays until all that
 * are left are needed.
 */
function* fewest(
  lines: readonly string[],
  isEnough: (lines: readonly string[]) => Trying<boolean>,
): Trying<readonly string[]> {
  let left = lines;
  for (let chunk = Math.ceil(left.length / 2); chunk >= 1; chunk = chunk === 1 ? 0 : Math.ceil(chunk / 2))
    for (let end = left.length; end > 0; ) {
      const start = Math.max(0, end - chunk);
      const without = left.toSpliced(start, end - start);
      if (yield* isEnough(without)) left = without;
      end = start;
    }
  return left;
}
