/** The steps that the slider counts, and that are saved as slides. */
import type { Lab } from '../state/lab.ts';

/** @returns The last row of each step. A failure has each motion up to its last cause. */
export function stepEnds({ isFailure, motions, steps }: Lab): readonly number[] {
  if (!isFailure.value) return steps.value;
  const last = steps.value.at(-1) ?? 0;
  return motions.value.map(({ to }) => to).filter((to) => to <= last);
}
