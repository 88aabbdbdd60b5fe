/** The layout for the width of the window: three columns, two, or one. */
import { type ReadonlySignal, signal } from '@preact/signals';

export type Layout = 'wide' | 'medium' | 'narrow';

const WIDE = matchMedia('(min-width: 75rem)');
const MEDIUM = matchMedia('(min-width: 44rem)');
const TALL = matchMedia('(min-height: 60rem)');

const now = (): Layout => (WIDE.matches ? 'wide' : MEDIUM.matches ? 'medium' : 'narrow');
const current = signal<Layout>(now());
for (const query of [WIDE, MEDIUM])
  query.addEventListener('change', () => {
    current.value = now();
  });

export const layout: ReadonlySignal<Layout> = current;

const tall = signal(TALL.matches);
TALL.addEventListener('change', () => {
  tall.value = TALL.matches;
});

/** Whether there is room for something under the picture. */
export const isTall: ReadonlySignal<boolean> = tall;

const PROJECTOR = matchMedia('(min-width: 1000px) and (min-height: 560px)');
const projector = signal(PROJECTOR.matches);
PROJECTOR.addEventListener('change', () => {
  projector.value = PROJECTOR.matches;
});

/** Whether there is room for the large text of Present. */
export const isProjector: ReadonlySignal<boolean> = projector;
