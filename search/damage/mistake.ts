/** The bug behind a failure or a harm: with its fix, and no other change, the same story does not have it. */
import { openBugs } from '../../model/index.ts';
import { knownBugBehind, likeliestLast, withFixOf } from '../../scenarios/run/knownBug.ts';
import { checkingOnly } from '../../scenarios/run/checkingOnly.ts';
import { playStory } from '../../scenarios/run/play.ts';
import type { KnownBug } from '../../scenarios/run/runResult.ts';
import type { RunDescription } from '../../scenarios/story/resolve/resolved.ts';

export interface Mistake {
  /** A bug of the release; null: the story has switched it on. */
  readonly known: KnownBug | null;
  /** Variants of the story, of which none can be left on. */
  readonly switchedOn: readonly string[];
}

/** Longer runs are not played again and again. */
export const EVENTS_MAX = 300_000;

/**
 * @param property - Or a harm, as `propertyOfHarm` names it.
 * @param findKnown - Asked unless variants of the story are behind it.
 * @returns Null if no fix helps.
 */
export function mistakeBehind(
  run: RunDescription,
  property: string,
  findKnown = (): KnownBug | null => knownBugBehind({ run }, property),
): Mistake | null {
  const switchedOn = variantsBehind(run, property);
  if (switchedOn.length > 0) {
    const areOpen = switchedOn.every((name) => openBugs.some((open) => open === name));
    return areOpen
      ? { known: { names: switchedOn, fixedIn: null }, switchedOn: [] }
      : { known: null, switchedOn };
  }
  const known = findKnown();
  return known && { known, switchedOn: [] };
}

export const withoutMistake = ({ known, switchedOn }: Mistake, run: RunDescription): RunDescription =>
  known === null ? switchedOff(run, switchedOn) : withFixOf(known, run);

function variantsBehind(run: RunDescription, property: string): readonly string[] {
  const { variants } = run.ensemble;
  const helps = (names: readonly string[]): boolean => {
    if (names.length === 0) return false;
    const played = playStory(
      { run: switchedOff(run, names) },
      { property, eventsMax: EVENTS_MAX, parts: checkingOnly(property) },
    );
    return played.failure === null && !played.isCutShort;
  };
  if (!helps(variants)) return [];
  if (variants.length === 1) return variants;
  const suspects = likeliestLast(variants, playStory({ run }, { property, eventsMax: EVENTS_MAX }));
  return suspects.reduce<readonly string[]>((left, each) => {
    const fewer = left.filter((other) => other !== each);
    return helps(fewer) ? fewer : left;
  }, variants);
}

function switchedOff(run: RunDescription, names: readonly string[]): RunDescription {
  const variants = run.ensemble.variants.filter((name) => !names.includes(name));
  return { ...run, ensemble: { ...run.ensemble, variants } };
}
