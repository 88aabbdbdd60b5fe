/** The timeline as text, with a legend, loaded when it is opened. */
import { useSignal } from '@preact/signals';
import type { JSX } from 'preact';
import type { Lab } from '../state/lab.ts';
import { lazy } from '../parts/lazy.tsx';
import type { Replay } from '../trace/replay.ts';

const Text = lazy(() => import('./RunText.tsx').then((room) => room.RunText));

export function RunInWords({ lab, replay }: { readonly lab: Lab; readonly replay: Replay }): JSX.Element {
  const isOpen = useSignal(false);
  const own = lab.words.value.rooms.minimap;
  return (
    <details
      class="runInWords"
      onToggle={({ currentTarget }) => {
        isOpen.value = currentTarget.open;
      }}
      onKeyDown={(event) => {
        if (event.key !== 'Escape' || !event.currentTarget.open) return;
        event.currentTarget.open = false;
        event.currentTarget.querySelector('summary')?.focus();
        event.stopPropagation();
        event.preventDefault();
      }}
    >
      <summary>{own.inWords}</summary>
      {isOpen.value ? <Text lab={lab} replay={replay} /> : null}
    </details>
  );
}
