/** The three results of a property that must hold: violated, held in some cases, or not exercised. One that is undecided has not held. */
import type { PropertyVerdict } from '../../sim/index.ts';

/** What became of a property in one run, or in many. */
export type CountedVerdict = Pick<PropertyVerdict, 'name' | 'mood' | 'held' | 'exercised' | 'undecided'>;

export type PropertyResult = 'violated' | 'held' | 'notExercised';

export const propertyResult = ({
  held,
  exercised,
  undecided,
}: Pick<CountedVerdict, 'held' | 'exercised' | 'undecided'>): PropertyResult =>
  held ? (exercised > 0 && undecided === undefined ? 'held' : 'notExercised') : 'violated';

/** @returns The properties of each result, in their order. Those of the mood `sometimes` have none. */
export function byResult<Verdict extends CountedVerdict>(
  verdicts: readonly Verdict[],
): Readonly<Record<PropertyResult, readonly Verdict[]>> {
  const of = (result: PropertyResult): readonly Verdict[] =>
    verdicts.filter((verdict) => verdict.mood !== 'sometimes' && propertyResult(verdict) === result);
  return { violated: of('violated'), held: of('held'), notExercised: of('notExercised') };
}
