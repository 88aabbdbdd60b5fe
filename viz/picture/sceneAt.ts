/** The scene of the page at a row, on the screen and in a saved picture. */
import type { Lab } from '../state/lab.ts';
import type { Motion } from '../trace/motions.ts';
import { captionOf, factsIn } from './caption/captionOf.ts';
import type * as Harm from './harmed.ts';
import { type SceneOptions, type Stage, stillAt, type StillScene } from './scene.ts';

/** @returns The values of the servers that the caption of a motion names. */
export const factsNamedBy = (motion: Motion | null, { replay, speech, layers }: Lab): readonly string[] =>
  motion === null || replay.value === null
    ? []
    : factsIn(captionOf(motion, replay.value.summary, speech.value, layers.value), speech.value);

/** @param harm - Null until that code has been loaded. */
export const sceneAt = (
  { explained, isFailure }: Lab,
  { stage, i }: { readonly stage: Stage; readonly i: number },
  options: SceneOptions & Required<Pick<SceneOptions, 'named'>>,
  harm: Pick<typeof Harm, 'harmedIn'> | null,
): StillScene =>
  stillAt(stage, i, {
    ...options,
    harmed: harm?.harmedIn(stage, i, explained.value),
    explained: isFailure.value ? explained.value : null,
  });
