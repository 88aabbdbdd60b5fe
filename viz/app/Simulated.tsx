/** Names the release that the run simulates, and says if it has zablab's fixes. A screen has this line once. */
import type { JSX } from 'preact';
import { isList } from '../state/address.ts';
import type { Lab, OfLab } from '../state/lab.ts';
import { isProjector, layout } from '../state/layout.ts';

type Place = 'topBar' | 'foot';

function placeOn({ screen, isFigure }: Lab): Place | null {
  if (isList(screen.value)) return null;
  // The article says it once for all of its figures. In a page of another origin, a frame has no `frameElement`.
  if (screen.value === 'embed') return isFigure.value && frameElement !== null ? null : 'foot';
  return layout.value === 'wide' || isProjector.value ? 'topBar' : 'foot';
}

export function Simulated({ lab, place }: OfLab & { readonly place: Place }): JSX.Element | null {
  const text = lab.replay.value?.summary.simulated[lab.language.value];
  return text !== undefined && placeOn(lab) === place ? <p class="simulated">{text}</p> : null;
}
