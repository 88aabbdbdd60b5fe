/** What the claims of the user make of a run in which a built-in property is violated. */
import type { ZabProcess } from '../../../model/index.ts';
import { ifPossible } from '../../../sim/data/thrown.ts';
import type { Property } from '../../../sim/index.ts';
import type { Scenario } from '../../story/authored/scenario.ts';
import { UNWATCHED } from '../checkingOnly.ts';
import { ASSERTION, type Failure } from '../failure.ts';
import { judgeClaims } from './judgeClaims.ts';

export type ClaimsAlone =
  /** `story` may be longer than the given one, for a claim with a deadline. */
  | { readonly verdict: 'violated'; readonly failure: Failure; readonly story: Scenario }
  /** `unknown`: the run cannot go on to its end, or a claim has thrown, has had nothing to check, or is still due. */
  | { readonly verdict: 'held' | 'unknown' };

/** Plays the story without the built-in properties, as far as it goes. */
export function claimsAlone(
  story: Scenario,
  claims: readonly Property<ZabProcess>[],
  limits: { readonly eventsMax?: number } = {},
): ClaimsAlone {
  // A claim may throw at data that only a broken ensemble has.
  const judged = ifPossible(() => judgeClaims(story, claims, { ...limits, parts: UNWATCHED }));
  if (judged === null) return { verdict: 'unknown' };
  const { failure, account, isCutShort } = judged;
  if (failure?.finding !== undefined && claims.some(({ name }) => name === failure.property))
    return { verdict: 'violated', failure, story: judged.story };
  // What only some run must reach says nothing about this one.
  const required = claims.filter(({ mood }) => mood !== 'sometimes');
  const hasHeld = ({ name }: Property<ZabProcess>): boolean => {
    const entries = account.filter((entry) => entry.kind === 'invariant' && entry.name === name);
    return entries.length > 0 && entries.every(({ outcome }) => outcome === 'seen');
  };
  const isWhole = !isCutShort && failure?.property !== ASSERTION;
  return { verdict: isWhole && required.length > 0 && required.every(hasHeld) ? 'held' : 'unknown' };
}
