/** The ensemble as a picture, drawn by D3. */
import { computed, effect, type ReadonlySignal, type Signal, signal } from '@preact/signals';
import type { JSX } from 'preact';
import { useLayoutEffect, useMemo, useRef } from 'preact/hooks';
import { countDrawing } from '../state/counters.ts';
import type * as Traffic from './traffic.ts';
import type { Lab, Layers, Shown } from '../state/lab.ts';
import { isProjector } from '../state/layout.ts';
import { lessMotion } from '../state/lessMotion.ts';
import { reportNotLoaded } from '../state/notLoaded.ts';
import { captionOf } from './caption/captionOf.ts';
import { listenToCuts } from './cutGesture.ts';
import { namedMarks, obstaclesIn, routesOf } from './namedMarks.ts';
import { paintNamed } from './paintNamed.ts';
import { troubleOf } from '../trace/trouble.ts';
import type * as Harm from './harmed.ts';
import { usOfMotion } from '../trace/motions.ts';
import './cluster.css';
import { operable } from './operate.ts';
import { type Picture, pictureIn } from './painter.ts';
import { sidesText } from './partition.ts';
import './picture.css';
import { layoutOf, type Seats, type Size, TEXT_SIZE } from './ring.ts';
import { type SceneOptions, type Stage, stageOf, type StillScene, timersAt } from './scene.ts';
import { factsNamedBy, sceneAt } from './sceneAt.ts';
import { processNames } from './serverText.ts';
import { Legend } from './Legend.tsx';
import { showsQuiet } from '../state/panelRequests.ts';

interface ClusterPanelProps {
  readonly lab: Lab;
  /** Of the picture; a second one has another. */
  readonly id?: string;
}

export function ClusterPanel({ lab, id = 'picture' }: ClusterPanelProps): JSX.Element {
  const svg = useRef<SVGSVGElement>(null);
  const view = useMemo<View>(() => ({ seats: new Map() }), []);
  // In the same frame as all else: the first picture is whole.
  useLayoutEffect(() => (svg.current === null ? undefined : paint(svg.current, lab, view)), [lab, view]);
  return (
    <figure class="panel cluster">
      <div class="pictureBox">
        <svg id={id} class="picture" role="group" aria-label={lab.words.value.picture} ref={svg} />
      </div>
      <Sides lab={lab} />
      {lab.screen.value === 'tables' ? <Legend lab={lab} /> : null}
    </figure>
  );
}

/** What walls say, for those who do not see them. */
function Sides({ lab }: { readonly lab: Lab }): JSX.Element {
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
  /** As they were drawn last. */
  seats: Seats;
}

/** The smallest text of the picture, in pixels. A projector that is too low for the whole picture gets the usual least. */
const TEXT_PX = { usual: { least: 12.1, most: 20 }, present: { least: 20.1, most: 30 } } as const;

/** @returns The stage for a box of so many pixels, and the height in pixels that it needs at least. */
function stageIn(
  lab: Lab,
  wanted: Layers,
  box: Size,
): { readonly stage: Stage; readonly leastHeight: number } | null {
  const replay = lab.replay.value;
  if (replay === null || box.width === 0) return null;
  const isProjected = lab.screen.value === 'present' && isProjector.value;
  // In large type, the logs beside the picture have to do.
  const layers =
    isProjected && wanted.has('epochs') ? new Set([...wanted].filter((name) => name !== 'logs')) : wanted;
  const { least, most } = TEXT_PX[isProjected ? 'present' : 'usual'];
  const heightAt = (unit: number): number =>
    unit * layoutOf(replay.summary.cast, layers, { width: box.width / unit, height: 0 }).frame.height;
  let unit = Math.max(least / TEXT_SIZE, Math.min(most / TEXT_SIZE, box.width / 600));
  // The ring needs more than its least height to be clear.
  while (unit > least / TEXT_SIZE && 1.25 * heightAt(unit) > box.height)
    unit = Math.max(least / TEXT_SIZE, 0.97 * unit);
  const leastUnit = TEXT_PX.usual.least / TEXT_SIZE;
  while (unit > leastUnit && heightAt(unit) > box.height) unit = Math.max(leastUnit, 0.97 * unit);
  const leastHeight = Math.ceil(heightAt(leastUnit));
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
  const { shown, words, selection, layers } = lab;
  const box = svg.parentElement as HTMLElement;
  const picture = pictureIn(svg);
  const operated = operable(svg, picture.content, {
    selection: () => selection.value,
    select: (picked) => lab.act.select(picked),
    act: (server, kind) => lab.act.byHand({ kind, server }),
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
    showsQuiet: showsQuiet.value,
  }));
  const harm = signal<typeof Harm | null>(null);
  const stopLoading = effect(() => {
    const summary = lab.replay.value?.summary;
    if (summary === undefined || troubleOf(summary) === null) return;
    import('./harmed.ts').then(
      (code) => (harm.value = code),
      () => reportNotLoaded(lab),
    );
  });
  const facts = computed(() => factsNamedBy(lab.motion.value, lab).join());
  const still = computed(() => {
    const [at, found] = [shown.value, staged.value];
    if (at === null || found === null || at.replay !== found.stage.replay) return null;
    const named = facts.value.split(',');
    const scene = sceneAt(lab, { ...found, i: at.i }, { ...options.value, named }, harm.value);
    return { ...found, at, scene };
  });
  let drawn: Stage | null = null;
  const stopDrawing = effect(() => {
    if (still.value === null) return;
    const { at, stage, scene, leastHeight } = still.value;
    countDrawing('cluster');
    box.style.setProperty('--least-height', `${leastHeight}px`);
    // Servers move to their side of a partition, but not to another layout.
    svg.classList.toggle('fresh', drawn !== stage);
    svg.classList.toggle('cuttable', stage.layers.has('actions'));
    drawn = stage;
    view.seats = scene.seats;
    picture.draw(scene, stage.words);
    operated.name(processNames(at, words.value), selection.value, scene.seats);
  });
  const stops = [
    stopDrawing,
    stopLoading,
    stopMeasuring,
    drawNamed(picture, lab, still),
    drawTraffic(picture, lab, still, options),
    listenToCuts(svg, {
      seats: () => (layers.value.has('actions') ? view.seats : null),
      cut: (side) => lab.act.byHand({ kind: 'cut', side }),
    }),
  ];
  return () => {
    for (const stop of stops) stop();
    operated.release();
    motion.removeEventListener('change', onMotion);
    svg.replaceChildren();
  };
}

type Still = ReadonlySignal<{ readonly at: Shown; readonly stage: Stage; readonly scene: StillScene } | null>;

function drawNamed(picture: Picture, { motion, flown, speech }: Lab, still: Still): () => void {
  const routed = computed(() => {
    if (still.value === null || motion.value === null) return null;
    const { at, stage, scene } = still.value;
    const { columns } = at.replay;
    const { to } = motion.value;
    if (at.i > to) return null;
    const { messages } = captionOf(motion.value, at.replay.summary, speech.value, stage.layers);
    return {
      routes: routesOf(messages, scene, { columns, state: at.state, to }),
      obstacles: obstaclesIn(scene),
    };
  });
  return effect(() => {
    const found = routed.value;
    paintNamed(picture, found === null ? [] : namedMarks(found.routes, found.obstacles, flown.value));
  });
}

function drawTraffic(
  picture: Picture,
  lab: Lab,
  still: Still,
  options: ReadonlySignal<SceneOptions>,
): () => void {
  const code = signal<typeof Traffic | null>(null);
  const load = async (): Promise<void> => {
    code.value = await import('./traffic.ts');
  };
  return effect(() => {
    if (still.value === null) return;
    const { at, stage, scene } = still.value;
    const traffic = code.value;
    if (stage.layers.has('traffic')) {
      if (traffic === null) return void load().catch(() => reportNotLoaded(lab));
      return traffic.paintTraffic(
        picture,
        traffic.movingAt(stage, { i: at.i, us: lab.us.value }, options.value),
      );
    }
    traffic?.paintTraffic(picture, { focus: null, timers: [], messages: [] });
    const motion = lab.motion.value;
    const us =
      motion === null || at.i !== motion.at ? at.row.t : usOfMotion(motion, at.row.t, lab.flown.value);
    picture.drawTimers(timersAt(stage, scene, at.state, us));
  });
}
