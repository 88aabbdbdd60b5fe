/** `assertHolds`, which needs no function of a test runner. */
import { checkArgument, isText, type OrIndex } from '../../../scenarios/run/options.ts';
import type { Invariant } from '../../search/code/invariant.ts';
import { requireHolds } from './assertHolds.ts';
import { fileOfCaller } from './caller.ts';
import { requireInvariant } from './invariant.ts';
import { areStories, type DrawnOptions, type ProgramInvariant, type Stories } from './options.ts';

type OfSearch = Partial<Pick<Invariant, 'faults'> & Pick<ProgramInvariant, 'program' | 'until'>> & {
  readonly runs: number;
};

/**
 * Runs a story once, and throws unless it passes: the built-in properties, its expectations and the claims hold, and each of its
 * steps happens. It works in any test runner, alone or inside `fc.property`. Given an arbitrary of fast-check, such as `anyStory()`, it
 * runs the stories that fast-check draws and shrinks.
 *
 * Given one story and `runs`, it searches as `invariant` does. The result is then a promise, which the test must return.
 *
 * @throws Error with the report of the failure, whose capsule is saved; or one that names what was not checked.
 */
export function assertHolds<Memory = Record<string, unknown>>(
  story: Invariant['story'],
  options: DrawnOptions<Memory> & OfSearch,
): Promise<void>;
export function assertHolds<Memory = Record<string, unknown>>(
  story: Invariant['story'] | Stories,
  options?: OrIndex<DrawnOptions<Memory>>,
): void;
export function assertHolds(story: Invariant['story'] | Stories, ...rest: unknown[]): unknown {
  const { name = 'claim', ...options } = (rest[0] ?? {}) as DrawnOptions;
  if (options.runs === undefined || rest.length > 1 || areStories(story)) return requireHolds(story, rest);
  checkArgument('assertHolds', 'name', name, isText);
  return requireInvariant(name, { ...options, story }, fileOfCaller());
}
