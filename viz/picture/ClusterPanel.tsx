/** The ensemble as a picture, drawn by D3. */
import { computed, effect, type Signal, signal } from '@preact/signals';
import type { JSX } from 'preact';
import { useLayoutEffect, useMemo, useRef } from 'preact/hooks';
import { countDrawing } from '../app/counters.ts';
import type { Lab } from '../app/lab.ts';
import { isProjector } from '../app/layout.ts';
import { lessMotion } from '../app/playing.ts';
import { whenDrawn } from '../app/whenDrawn.ts';
import './badge.css';
import './cluster.css';
import { lazyZoom } from './lazyZoom.ts';
import { Legend } from './Legend.tsx';
import { operable } from './operate.ts';
import { pictureIn } from './painter.ts';
import { sidesText } from './partition.ts';
import './picture.css';
import { actAt } from './quickActions.ts';
import { type Layers, layoutOf, type Seats, type Size, TEXT_SIZE } from './ring.ts';
import { movingAt, type SceneOptions, type Stage, stageOf, stillAt } from './scene.ts';
import { processNames } from './serverText.ts';
import { Toolbar } from './Toolbar.tsx';
import type { Zoom } from './zoom.ts';

interface ClusterPanelProps {
  readonly lab: Lab;
  /** Of the picture; a second one has another. */
  readonly id?: string;
}

export function ClusterPanel({ lab, id = 'picture' }: ClusterPanelProps): JSX.Element {
  const svg = useRef<SVGSVGElement>(null);
  const view = useMemo<View>(() => ({ showsQuiet: signal(false), zoom: signal(null), seats: new Map() }), []);
  // In the same frame as all else: the first picture is whole.
  useLayoutEffect(() => (svg.current === null ? undefined : paint(svg.current, lab, view)), [lab, view]);
  return (
    <figure class="panel cluster">
      <div class="pictureBox">
        <svg id={id} class="picture" role="group" aria-label={lab.words.value.picture} ref={svg} />
      </div>
      <Caption lab={lab} />
      {lab.screen.value === 'tables' ? (
        <Toolbar
          lab={lab}
          showsQuiet={view.showsQuiet}
          zoom={view.zoom}
          seatOf={(one) => view.seats.get(one) ?? null}
        >
          <Legend lab={lab} />
        </Toolbar>
      ) : null}
    </figure>
  );
}

/** What walls say, for those who do not see them. */
function Caption({ lab }: { readonly lab: Lab }): JSX.Element {
  const text = useMemo(
    () =>
      computed(() => {
        const at = lab.shown.value;
        return at === null ? '' : sidesText(at, lab.words.value.rooms.cluster);
      }),
    [lab],
  );
  return <figcaption class="unseen">{text}</figcaption>;
}

interface View {
  readonly showsQuiet: Signal<boolean>;
  readonly zoom: Signal<Zoom | null>;
  /** As they were drawn last. */
  seats: Seats;
}

const noWait = (): void => undefined;

/** On a phone the menu of faults is below the screen, so it is scrolled into view. */
const showActions = (): (() => void) =>
  whenDrawn(document.body, '.panel.faults .menuRow', (row) => row.scrollIntoView({ block: 'nearest' }));

/** The smallest text of the picture, in pixels. */
const TEXT_PX = { usual: { least: 12.1, most: 20 }, present: { least: 20.1, most: 30 } } as const;

/** @returns The stage for a box of so many pixels, and the height in pixels that it needs at least. */
function stageIn(
  lab: Lab,
  layers: Layers,
  box: Size,
): { readonly stage: Stage; readonly leastHeight: number } | null {
  const replay = lab.replay.value;
  if (replay === null || box.width === 0) return null;
  const isProjected = lab.screen.value === 'present' && isProjector.value;
  const { least, most } = TEXT_PX[isProjected ? 'present' : 'usual'];
  const heightAt = (unit: number): number =>
    unit * layoutOf(replay.summary.cast, layers, { width: box.width / unit, height: 0 }).frame.height;
  let unit = Math.max(least / TEXT_SIZE, Math.min(most / TEXT_SIZE, box.width / 600));
  // The ring needs more than its least height to be clear.
  while (unit > least / TEXT_SIZE && 1.25 * heightAt(unit) > box.height)
    unit = Math.max(least / TEXT_SIZE, 0.97 * unit);
  const leastHeight = Math.ceil(heightAt(least / TEXT_SIZE));
  const room = { width: box.width / unit, height: Math.max(box.height, leastHeight) / unit };
  return { stage: stageOf(replay, lab.words.value.rooms.cluster, layers, room), leastHeight };
}

/** @returns The size of an element in pixels, and a function that stops watching it. */
function sizeOf(element: Element): readonly [Signal<Size>, () => void] {
  const measured = (): Size => ({ width: element.clientWidth, height: element.clientHeight });
  const size = signal(measured());
  let frame = 0;
  const update = (): void => {
    const now = measured();
    if (now.width !== size.peek().width || now.height !== size.peek().height) size.value = now;
  };
  // Drawing may change the height, which an observer must not do in its own callback.
  const observer = new ResizeObserver(() => {
    frame = requestAnimationFrame(update);
  });
  observer.observe(element);
  const stop = (): void => {
    observer.disconnect();
    cancelAnimationFrame(frame);
  };
  return [size, stop];
}

function paint(svg: SVGSVGElement, lab: Lab, view: View): () => void {
  const { shown, us, words, selection, layers } = lab;
  const box = svg.parentElement as HTMLElement;
  const picture = pictureIn(svg);
  const zoom = lazyZoom(svg, picture.content);
  view.zoom.value = zoom;
  let stopShowing = noWait;
  const operated = operable(svg, picture.content, {
    selection: () => selection.value,
    select: (picked) => {
      lab.act.select(picked);
      // The menu of faults needs room.
      if (picked !== null && lab.screen.value === 'start') lab.act.setView('run');
      stopShowing();
      stopShowing = picked === null || lab.preset.value === 'embed' ? noWait : showActions();
    },
    act: (server, action) => actAt(lab, server, action),
    arrive: (seat) => zoom.show(seat),
  });
  const motion = lessMotion();
  const hasFlight = signal(!motion.matches);
  const onMotion = (): void => {
    hasFlight.value = !motion.matches;
  };
  motion.addEventListener('change', onMotion);
  const [size, stopMeasuring] = sizeOf(box);
  const staged = computed(() => stageIn(lab, layers.value, size.value));
  const options = computed<SceneOptions>(() => ({
    selection: selection.value,
    hasFlight: hasFlight.value,
    showsQuiet: view.showsQuiet.value,
  }));
  let drawn: Stage | null = null;
  const stopDrawing = effect(() => {
    const [at, found] = [shown.value, staged.value];
    if (at === null || found === null || at.replay !== found.stage.replay) return;
    countDrawing('cluster');
    box.style.setProperty('--least-height', `${found.leastHeight}px`);
    // Servers move to their side of a partition, but not to another layout.
    svg.classList.toggle('fresh', drawn !== found.stage);
    drawn = found.stage;
    const scene = stillAt(found.stage, at.i, options.value);
    view.seats = scene.seats;
    picture.draw(scene, found.stage.words);
    operated.name(processNames(at, words.value), selection.value, scene.seats);
  });
  const stopMoving = effect(() => {
    const [at, stage] = [shown.value, staged.value?.stage];
    if (at === null || at.replay !== stage?.replay) return;
    const moving = movingAt(stage, { i: at.i, us: us.value }, options.value);
    // The text of a lesson's stop is not about the messages that happen to be in flight.
    const isAtStop = lab.staging.value !== null && lab.playing.value === null;
    picture.move(isAtStop ? { ...moving, messages: [] } : moving);
  });
  return () => {
    for (const stop of [stopDrawing, stopMoving, stopShowing, stopMeasuring]) stop();
    operated.release();
    motion.removeEventListener('change', onMotion);
    view.zoom.value = null;
    svg.replaceChildren();
  };
}
