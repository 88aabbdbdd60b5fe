/** The code that draws partitions and clients, loaded with the first cut or client. */
import { signal } from '@preact/signals';
import type { Lab } from '../app/lab.ts';
import { reportNotLoaded } from '../app/lazy.tsx';
import type * as code from './extras.ts';

export const extras = signal<typeof code | null>(null);

export function wantExtras(lab: Lab): void {
  import('./extras.ts').then(
    (loaded) => {
      extras.value = loaded;
    },
    () => reportNotLoaded(lab),
  );
}
