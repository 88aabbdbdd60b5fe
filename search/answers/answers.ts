/** What an operator asks about a harm. Each answer comes from replays or from searches. */
import { stepNumbersOf } from '../subjects/cases.ts';
import type { HarmName } from '../../scenarios/run/harm/harm.ts';
import { micros } from '../../scenarios/story/syntax/latencyText.ts';
import type { Found } from '../driver.ts';
import { type Aftermath, aftermathOf, lastsAlone } from '../fewest/aftermath.ts';
import { harmAfter, seedsWithHarm, type Window, windowsOf, withTimeToSpare } from '../fewest/windows.ts';
import { type Timing, timingsOf } from '../fewest/timing.ts';
import { withoutClaims } from '../shrink/shrink.ts';
import { faultsOf, type OtherAnswer, OtherSearches, type Searching } from './otherSearches.ts';

export type HarmAnswer =
  | OtherAnswer
  | { readonly about: 'harm'; readonly harms: readonly HarmName[]; readonly bugs: readonly string[] }
  | {
      readonly about: 'faults';
      readonly count: number;
      /** Null: other times and seeds were not tried. */
      readonly seeds: ReturnType<typeof seedsWithHarm>;
      readonly untilUs: number;
      readonly budgetRanOut: boolean;
    }
  | ({ readonly about: 'timing' } & Timing)
  | { readonly about: 'window'; readonly number: number; readonly window: Window }
  | {
      readonly about: 'healing';
      /** Null: the run has too many events. */
      readonly after: Aftermath | null;
      readonly needsLaterSteps: boolean;
      readonly isSplit: boolean;
    };

/** A window takes some fifty runs. */
const EVENTS_FOR_WINDOWS = 40_000;

/**
 * Gives each answer as soon as it is known. A caller that has waited long enough stops asking for the next.
 * @param depth - `brief`: the timing of each fault takes the place of the seeds and the windows, and no search is repeated.
 */
export async function* answersTo(
  found: Found,
  searching: Searching,
  depth: 'brief' | 'exact',
): AsyncGenerator<HarmAnswer> {
  const { examined, shrunk } = found;
  const [worst] = examined?.harms ?? [];
  if (!worst || !examined || shrunk === null || examined.exhibit.story.recorded !== undefined) return;
  const harm = worst.name;
  const bugs = examined.mistake?.known?.names ?? examined.mistake?.switchedOn ?? [];
  yield { about: 'harm', harms: (examined.harms ?? []).map(({ name }) => name), bugs };

  const drawn = { story: withoutClaims(examined.exhibit.story), kept: found.drawn.kept };
  const [count, story] = [faultsOf(drawn), withTimeToSpare(drawn.story)];
  const isShort = count * shrunk.eventsAfter <= EVENTS_FOR_WINDOWS;
  const withMoreTime = isShort ? harmAfter(drawn.story, withTimeToSpare, harm) : 'unknown';
  const seeds = withMoreTime === 'remains' && depth === 'exact' ? seedsWithHarm(story, harm) : null;
  const budgetRanOut = seeds === null && withMoreTime !== 'gone';
  if (depth === 'brief' && withMoreTime === 'remains' && count > 0)
    for (const timing of timingsOf({ ...drawn, story }, harm)) yield { about: 'timing', ...timing };
  else yield { about: 'faults', count, seeds, untilUs: micros(story.until ?? '0s'), budgetRanOut };
  const { cases, story: given } = searching.options;
  const own = cases?.[found.drawn.case?.index ?? 0] ?? (given && { story: given });
  const numbers = own ? stepNumbersOf(own) : [];
  let number = 0;
  for (const window of seeds ? windowsOf({ ...drawn, story }, harm, numbers) : [])
    yield { about: 'window', number: ++number, window };

  const after = aftermathOf(drawn);
  const needsLaterSteps = after?.heals === true && lastsAlone(drawn, worst.atUs);
  yield { about: 'healing', after, needsLaterSteps, isSplit: harm === 'split-brain' };

  const { find, isChosen } = searching.plan;
  if (find !== harm || drawn.kept === 0 || isChosen === true) return;
  const others = new OtherSearches({ ...found, examined }, harm, searching);
  yield* depth === 'brief' ? others.briefAnswers() : others.searchedAnswers();
}
