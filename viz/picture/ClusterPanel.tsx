/** The ensemble as a picture, drawn by D3. */
import { computed, effect, type Signal, signal } from '@preact/signals';
import type { JSX } from 'preact';
import { useLayoutEffect, useMemo, useRef } from 'preact/hooks';
import { countDrawing } from '../app/counters.ts';
import type { Lab } from '../app/lab.ts';
import { whenDrawn } from '../app/whenDrawn.ts';
import type { Replay } from '../trace/replay.ts';
import './badge.css';
import './cluster.css';
import { Legend } from './Legend.tsx';
import { operable } from './operate.ts';
import { markWordsOf } from './markWords.ts';
import { pictureIn } from './painter.ts';
import './picture.css';
import { movingAt, type SceneOptions, type Stage, stageOf, stillAt } from './scene.ts';
import { processNames } from './serverText.ts';
import { Toolbar } from './Toolbar.tsx';
import type { Zoom } from './zoom.ts';
import { lazyZoom } from './lazyZoom.ts';
import { extras, wantExtras } from './lazyExtras.ts';

interface ClusterPanelProps {
  readonly lab: Lab;
  /** Of the picture; a second one has another. */
  readonly id?: string;
}

export function ClusterPanel({ lab, id = 'picture' }: ClusterPanelProps): JSX.Element {
  const svg = useRef<SVGSVGElement>(null);
  const view = useMemo(() => ({ showsQuiet: signal(false), zoom: signal<Zoom | null>(null) }), []);
  // In the same frame as all else: the first picture is whole.
  useLayoutEffect(() => (svg.current === null ? undefined : paint(svg.current, lab, view)), [lab, view]);
  return (
    <figure class="panel cluster">
      <svg id={id} class="picture" role="group" aria-label={lab.words.value.picture} ref={svg} />
      <Caption lab={lab} />
      <Toolbar lab={lab} showsQuiet={view.showsQuiet} zoom={view.zoom}>
        <Legend lab={lab} />
      </Toolbar>
    </figure>
  );
}

/** What walls say, for those who do not see them. */
function Caption({ lab }: { readonly lab: Lab }): JSX.Element {
  const text = useMemo(
    () =>
      computed(() => {
        const at = lab.shown.value;
        return at === null ? '' : (extras.value?.sidesText(at, lab.words.value) ?? '');
      }),
    [lab],
  );
  return <figcaption class="unseen">{text}</figcaption>;
}

interface View {
  readonly showsQuiet: Signal<boolean>;
  readonly zoom: Signal<Zoom | null>;
}

const noWait = (): void => undefined;

/** An embedded picture offers nothing to do. */
const hasActions = (): boolean =>
  document.querySelector('.faultMenuButton, .panel.faults, .present') !== null;

/** The menu of faults is below the picture; on a phone that is below the screen, so it is scrolled into view. */
const showActions = (): (() => void) =>
  whenDrawn(document.body, '.panel.faults .menuRow', (row) => row.scrollIntoView({ block: 'nearest' }));

const lessMotion = matchMedia('(prefers-reduced-motion: reduce)');

function paint(svg: SVGSVGElement, lab: Lab, view: View): () => void {
  const { shown, us, words, selection } = lab;
  const picture = pictureIn(svg);
  const zoom = lazyZoom(svg, picture.content);
  view.zoom.value = zoom;
  const operated = operable(svg, picture.content, {
    selection: () => selection.value,
    select: (picked) => {
      lab.act.select(picked);
      stopShowing();
      stopShowing = picked === null || !hasActions() ? noWait : showActions();
    },
    arrive: (seat) => zoom.show(seat),
  });
  let stopShowing = noWait;
  const hasFlight = signal(!lessMotion.matches);
  const onMotion = (): void => {
    hasFlight.value = !lessMotion.matches;
  };
  lessMotion.addEventListener('change', onMotion);

  let last: Stage | null = null;
  let drawn: Replay | null = null;
  const stage = (replay: Replay): Stage => {
    if (last?.replay !== replay || last.extras !== extras.value) last = stageOf(replay, extras.value);
    return last;
  };
  const options = computed<SceneOptions>(() => ({
    selection: selection.value,
    hasFlight: hasFlight.value,
    showsQuiet: view.showsQuiet.value,
  }));
  const stopDrawing = effect(() => {
    const at = shown.value;
    if (at === null) return;
    const own = words.value;
    const { replay, i, state } = at;
    const { cast } = replay.summary;
    const isLoading = (state.network.cuts.length > 0 || cast.clients.length > 0) && extras.value === null;
    svg.setAttribute('aria-busy', String(isLoading));
    if (isLoading) return wantExtras(lab);
    countDrawing('cluster');
    // Another run is another picture: its servers do not come from where those of the last one were.
    svg.classList.toggle('fresh', drawn !== replay);
    drawn = replay;
    const scene = stillAt(stage(replay), i, options.value);
    picture.draw(scene, markWordsOf(own));
    const names = processNames(state, cast, own);
    operated.name(names, selection.value, scene.seats);
  });
  const stopMoving = effect(() => {
    const at = shown.value;
    if (at !== null) picture.move(movingAt(stage(at.replay), { i: at.i, us: us.value }, options.value));
  });
  return () => {
    stopDrawing();
    stopMoving();
    stopShowing();
    operated.release();
    lessMotion.removeEventListener('change', onMotion);
    view.zoom.value = null;
    svg.replaceChildren();
  };
}
