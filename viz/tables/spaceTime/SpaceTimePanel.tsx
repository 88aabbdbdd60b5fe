/** The space-time diagram: lifelines and messages. */
import { useSignal } from '@preact/signals';
import type { JSX } from 'preact';
import { useEffect, useId, useMemo, useRef } from 'preact/hooks';
import type { Lab, OfShown, Shown } from '../../state/lab.ts';
import { layout } from '../../state/layout.ts';
import { tabPanel } from '../../parts/Panel.tsx';
import { processEventsOf } from '../../trace/processEvents.ts';
import { clearPicked, type DiagramOptions, diagramOptionsOf, pickedAt } from './diagramOptions.ts';
import { Diagram } from './Diagram.tsx';
import { pageAround, zooms } from './page.ts';
import { type Place, zoomOf } from './diagramOptions.ts';
import { Relations } from './Relations.tsx';
import { Tools } from './Tools.tsx';
import { DiagramTable } from './DiagramTable.tsx';
import { litByDefault, type View, viewOf } from './view.ts';
import './spaceTime.css';
import { showsQuiet } from '../../state/panelRequests.ts';
import type { Size } from '../../picture/ring.ts';

export const SpaceTimePanel = tabPanel('time', SpaceTime, 'seen');

/** With less width than this time goes down, unless the panel is low. */
const WIDE_ENOUGH = 480;

function SpaceTime({ lab, shown }: OfShown): JSX.Element {
  const diagramOptions = diagramOptionsOf(lab);
  const id = useId();
  const size = useSignal<Size | null>(null);
  const { replay } = shown;
  useEffect(() => clearPicked(diagramOptions), [diagramOptions, replay]);
  const isVertical = layout.value !== 'wide' && (size.value?.width ?? WIDE_ENOUGH) < WIDE_ENOUGH;
  const view = useView(lab, diagramOptions, shown, size.value, isVertical);
  const missing = view?.scene.missing ?? [];
  useEffect(() => missing.forEach((row) => lab.act.fetch(row)), [lab, replay, missing.join(' ')]);
  const place: Place = { lab, diagramOptions, shown, view, isVertical, id };
  return (
    <>
      <Tools {...place} />
      <Diagram {...place} size={size} />
      <Relations {...place} />
      <DiagramTable {...place} />
    </>
  );
}

/** The view, made again only when what it is made of has changed: a step within a page moves no mark of it. */
function useView(
  lab: Lab,
  diagramOptions: DiagramOptions,
  { replay, i }: Shown,
  size: Size | null,
  isVertical: boolean,
): View | null {
  const quiet = showsQuiet.value ? 'shown' : 'folded';
  const zoom = zooms[zoomOf(diagramOptions, isVertical)] ?? 0;
  const row = pickedAt(diagramOptions.turned.value, i) ?? i;
  const page = pageAround(processEventsOf(replay.columns, quiet, replay.summary.cast.clients), row, zoom);
  const lit = litRow(lab, diagramOptions, { replay, i });
  const isIncomplete = useRef(false);
  const arrivals = isIncomplete.current ? lab.arrivals.value : 0;
  const scale = diagramOptions.scale.value;
  const view = useMemo(
    () => (size === null ? null : viewOf(replay, { row, zoom, scale, quiet, isVertical, ...size }, lit)),
    [replay, page.first, page.end, scale, quiet, isVertical, size?.width, size?.height, lit, arrivals],
  );
  isIncomplete.current = (view?.scene.missing.length ?? 0) > 0;
  return view;
}

/** What is pointed at, what the keys have come to, or where the cursor stands. */
function litRow(
  lab: Lab,
  diagramOptions: DiagramOptions,
  { replay, i }: Pick<Shown, 'replay' | 'i'>,
): number | null {
  if (!diagramOptions.hasCones.value || lab.playing.value !== null || diagramOptions.pins.value.length === 2)
    return null;
  return diagramOptions.hovered.value ?? pickedAt(diagramOptions.focused.value, i) ?? litByDefault(replay, i);
}
