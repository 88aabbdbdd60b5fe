/** Controls of the diagram: page, zoom, time scale, causality. */
import type { JSX } from 'preact';
import { showsQuiet } from '../../state/panelRequests.ts';
import { mainRowOf } from '../../trace/processEvents.ts';
import { scales, zooms } from './page.ts';
import { type Place, zoomOf } from './diagramOptions.ts';
import { Select } from '../../parts/Select.tsx';
import { Toggle } from '../../parts/Toggle.tsx';
import { IconButton } from '../../parts/IconButton.tsx';

const icons = {
  earlier: 'M15 5l-8 7 8 7',
  later: 'M9 5l8 7-8 7',
  wider: 'M5 12h14',
  closer: 'M5 12h14M12 5v14',
} as const;

export function Tools(props: Place): JSX.Element {
  const { lab, diagramOptions, isVertical } = props;
  const own = lab.words.value.rooms.spaceTime;
  const zoom = zoomOf(diagramOptions, isVertical);
  const zoomBy = (by: number): void => {
    diagramOptions.zoom.value = Math.max(0, Math.min(zooms.length - 1, zoom + by));
  };
  return (
    <div class="timeTools">
      <IconButton icon={icons.earlier} name={own.earlier} onClick={() => turn(props, -1)} />
      <IconButton icon={icons.later} name={own.later} onClick={() => turn(props, 1)} />
      <IconButton icon={icons.closer} name={own.closer} isUseless={zoom === 0} onClick={() => zoomBy(-1)} />
      <IconButton
        icon={icons.wider}
        name={own.wider}
        isUseless={zoom === zooms.length - 1}
        onClick={() => zoomBy(1)}
      />
      <Select
        aria-label={own.scale}
        value={diagramOptions.scale.value}
        among={scales}
        set={(scale) => {
          diagramOptions.scale.value = scale;
        }}
        textOf={(scale) => own.scales[scale]}
      />
      <Toggle of={diagramOptions.hasCones} text={own.cones} title={own.conesHelp} />
      <Toggle of={showsQuiet} text={own.quiet} title={own.quietHelp} />
    </div>
  );
}

/** Half a page on, or back; the cursor stays where it is. */
function turn({ diagramOptions, shown, view }: Place, by: 1 | -1): void {
  if (view === null) return;
  const { first, end } = view.scene.page;
  const middle = (first + end) / 2 + by * ((end - first) / 2);
  const to = Math.round(Math.max(0, Math.min(view.processEvents.count - 1, middle)));
  diagramOptions.turned.value = {
    row: mainRowOf(shown.replay.columns, view.processEvents, to),
    cursor: shown.i,
  };
}
