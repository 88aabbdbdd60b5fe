/** The buttons below the picture: zoom, pings, legend. */
import type { ReadonlySignal, Signal } from '@preact/signals';
import type { ComponentChildren, JSX } from 'preact';
import type { Lab } from '../state/lab.ts';
import type { Seat } from './ring.ts';
import type { Zoom } from './zoom.ts';

interface ToolbarProps {
  readonly lab: Lab;
  readonly showsQuiet: Signal<boolean>;
  readonly zoom: ReadonlySignal<Zoom | null>;
  readonly seatOf: (process: number) => Seat | null;
  readonly children: ComponentChildren;
}

export function Toolbar({ lab, showsQuiet, zoom, seatOf, children }: ToolbarProps): JSX.Element {
  const words = lab.words.value;
  const own = words.rooms.cluster;
  const messages = lab.replay.value?.summary.occurrences.messages;
  const hasQuiet = messages?.has('ping') === true || messages?.has('handshake') === true;
  const picked = lab.selection.value;
  return (
    <div class="pictureTools">
      <div class="zoomTools" role="group" aria-label={own.toolbar}>
        <ZoomButton label={own.zoomOut} sign="M-6,0H6" press={() => zoom.value?.smaller()} />
        <ZoomButton
          label={own.zoomIn}
          sign="M-6,0H6M0,-6V6"
          press={() => zoom.value?.larger(picked?.kind === 'process' ? seatOf(picked.id) : null)}
        />
        <ZoomButton
          label={own.fit}
          sign="M-7,-3V-7H-3M3,-7H7V-3M7,3V7H3M-3,7H-7V3"
          press={() => zoom.value?.fit()}
        />
        {hasQuiet ? (
          <button
            type="button"
            class="quietToggle"
            aria-pressed={showsQuiet.value}
            title={own.quietHelp}
            onClick={() => {
              showsQuiet.value = !showsQuiet.value;
            }}
          >
            {own.quiet}
          </button>
        ) : null}
      </div>
      {children}
    </div>
  );
}

interface ZoomButtonProps {
  readonly label: string;
  readonly sign: string;
  readonly press: () => void;
}

const ZoomButton = ({ label, sign, press }: ZoomButtonProps): JSX.Element => (
  <button type="button" class="zoomButton" aria-label={label} title={label} onClick={press}>
    <svg viewBox="-10 -10 20 20" aria-hidden="true">
      <path d={sign} />
    </svg>
  </button>
);
