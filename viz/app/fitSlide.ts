/** On a projector nobody scrolls. So the text beside the picture gets smaller if it has no room, as on a slide. */
import { effect } from '@preact/signals';
import type { Lab } from '../state/lab.ts';
import { isProjector } from '../state/layout.ts';

/** In percent. Below the least, the column scrolls after all. */
const ZOOM = { least: 65, step: 5 } as const;

/** A list may scroll, but must have room for all its current items. */
const excessOfList = (list: Element): number =>
  [...list.querySelectorAll('[aria-current]')].reduce(
    (sum, item) => sum + item.clientHeight,
    -list.clientHeight,
  );

const excessIn = (column: HTMLElement): number =>
  Math.max(
    column.scrollHeight - column.clientHeight,
    column.scrollWidth - column.clientWidth,
    ...[...column.querySelectorAll('ol')].map(excessOfList),
  );

export function fitSlide({ screen, shown, staging, speech }: Lab): void {
  let [zoom, frame] = [100, 0];
  const shrink = (): void => {
    const column = document.querySelector<HTMLElement>('.projected .narrative');
    if (column === null) return;
    for (; ; zoom -= ZOOM.step) {
      column.style.setProperty('--fit', `${zoom}%`);
      if (excessIn(column) <= 1 || zoom <= ZOOM.least) return;
    }
  };
  const shrinkSoon = (): void => {
    cancelAnimationFrame(frame);
    frame = requestAnimationFrame(shrink);
  };
  // Only another step or window lets it grow again. The logs adapt to their room, and could keep it swinging otherwise.
  const refit = (): void => {
    zoom = 100;
    shrinkSoon();
  };
  const changes = new MutationObserver(shrinkSoon);
  addEventListener('resize', refit);
  effect(() => {
    changes.disconnect();
    if (screen.value !== 'present' || !isProjector.value) return;
    void [shown.value, staging.value, speech.value];
    refit();
    changes.observe(document.body, {
      subtree: true,
      childList: true,
      characterData: true,
      attributeFilter: ['open'],
    });
  });
}
