/**
 * If the story does not break with constant delays: constant delays plus a few of the original ones. First
 * all random decisions of the failing run are written into the story, then as many as possible are removed.
 */
import { decisionsOf } from '../capsule/capsule.ts';
import { resolveScenario } from '../../scenarios/story/resolve/resolve.ts';
import type { Scenario } from '../../scenarios/story/authored/scenario.ts';
import { canonicalText } from './canonical.ts';
import { changed } from '../../scenarios/story/parts.ts';
import type { Search, Trying } from './search.ts';

/** A story with more delays than this is harder to read than random delays with a seed. */
const KEPT_MAX = 16;
/** A run with more random decisions than this is not examined. */
const DECISIONS_MAX = 4_000;

/** If so many sets of constants need too many delays, so do the others. Each takes about 80 runs. */
const TRIES_MAX = 3;

/** @param constants - The story with constant delays, in several ways. The first that needs few others is taken. */
export function* keepFewDelays(search: Search, constants: readonly Scenario[]): Trying {
  const { property, harms } = search;
  const lines = decisionsOf(resolveScenario(search.story), { property, harms }).map(({ line }) => line);
  if (lines.length > DECISIONS_MAX) return;
  let tries = 0;
  for (const constant of new Map(constants.map((one) => [canonicalText(one), one])).values()) {
    const put = (decisions: readonly string[]): Scenario => changed(constant, { decisions });
    if (!(yield* search.failureOf(put(lines)))) continue;
    const kept = yield* fewest(lines, (some) => search.failureOf(put(some)));
    if ((kept !== null && (yield* search.take(put(kept)))) || ++tries === TRIES_MAX) return;
  }
}

/**
 * Delta debugging (Zeller and Hildebrandt 2002): removes halves, quarters and single delays until all that
 * are left are needed.
 *
 * @returns Null if too many are needed: each chunk that cannot be removed has at least one.
 */
function* fewest(
  lines: readonly string[],
  isEnough: (lines: readonly string[]) => Trying<object | null>,
): Trying<readonly string[] | null> {
  let left = lines;
  for (let chunk = Math.ceil(left.length / 2); chunk >= 1; chunk = chunk === 1 ? 0 : Math.ceil(chunk / 2))
    for (let end = left.length, needed = 0; end > 0;) {
      const start = Math.max(0, end - chunk);
      const without = left.toSpliced(start, end - start);
      if (yield* isEnough(without)) left = without;
      else if (++needed > KEPT_MAX) return null;
      end = start;
    }
  return left;
}
