/** Below the picture, beside the tables: the switch for pings, and the legend. */
import type { Signal } from '@preact/signals';
import type { JSX } from 'preact';
import type { Lab } from '../state/lab.ts';
import { Legend } from './Legend.tsx';

export function Toolbar({
  lab,
  showsQuiet,
}: {
  readonly lab: Lab;
  readonly showsQuiet: Signal<boolean>;
}): JSX.Element {
  const own = lab.words.value.rooms.cluster;
  const messages = lab.replay.value?.summary.occurrences.messages;
  const hasQuiet =
    lab.layers.value.has('traffic') &&
    (messages?.has('ping') === true || messages?.has('handshake') === true);
  const toggle = (): void => {
    showsQuiet.value = !showsQuiet.value;
  };
  return (
    <div class="pictureTools">
      {hasQuiet ? (
        <button
          type="button"
          class="quietToggle"
          aria-pressed={showsQuiet.value}
          title={own.quietHelp}
          onClick={toggle}
        >
          {own.quiet}
        </button>
      ) : null}
      <Legend lab={lab} />
    </div>
  );
}
