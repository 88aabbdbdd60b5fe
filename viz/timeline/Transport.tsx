/** Playback controls: the buttons, and the position in the run. */
import { useComputed } from '@preact/signals';
import type { JSX } from 'preact';
import { lazy } from '../parts/lazy.tsx';
import { countDrawing } from '../state/counters.ts';
import type { Lab, Move, OfLab } from '../state/lab.ts';
import { endOfMotion, SIGNS } from '../state/motionsShown.ts';
import { stepEnds } from './stepEnds.ts';

const TrafficControls = lazy(() => import('./TrafficControls.tsx').then((file) => file.TrafficControls));

const ICONS = {
  stepBack: 'M15.5 4 7 12l8.5 8 1.6-1.7L10.4 12l6.7-6.3z',
  play: 'M7 5v14l12-7z',
  pause: 'M6 5h4v14H6zM14 5h4v14h-4z',
};

export function Transport({ lab }: { readonly lab: Lab }): JSX.Element {
  const own = lab.words.value;
  const screen = lab.screen.value;
  const isLesson = lab.staging.value !== null;
  const hasTraffic = lab.layers.value.has('traffic');
  const form = screen === 'tables' && hasTraffic ? 'full' : 'brief';
  const row = useComputed(() => lab.shown.value?.i);
  countDrawing('transport');
  // On a phone the workbench stands above the picture.
  const showPicture = (): void => {
    if (screen === 'election') document.querySelector('.shown')?.scrollIntoView({ block: 'nearest' });
  };
  return (
    <section
      class={`transport ${form}`}
      role={screen === 'embed' ? 'group' : undefined}
      aria-label={own.position}
      data-row={row}
    >
      <Buttons lab={lab} onPress={showPicture} />
      {hasTraffic ? <TrafficControls lab={lab} /> : isLesson ? null : <Progress lab={lab} />}
      <div class="switches">
        {/* A link can switch it on anywhere. */}
        {screen === 'tables' || hasTraffic ? (
          <button
            type="button"
            class="trafficToggle"
            aria-pressed={hasTraffic}
            onClick={() => lab.act.setTraffic(!hasTraffic)}
          >
            {own.allTraffic}
          </button>
        ) : null}
        {screen === 'present' || screen === 'embed' || screen === 'compare' ? null : (
          <button
            type="button"
            class="tablesToggle"
            aria-pressed={screen === 'tables'}
            onClick={() => lab.act.setTables(screen === 'tables' ? 'closed' : 'open')}
          >
            {own.tables}
          </button>
        )}
      </div>
    </section>
  );
}

/** Goes from step to step. In a failure it has each motion, and marks the causes; elsewhere it does not give away what comes next. */
function Progress({ lab }: { readonly lab: Lab }): JSX.Element {
  const own = lab.words.value;
  const shown = lab.shown.value;
  const isFailure = lab.isFailure.value;
  const ends = [lab.firstRow.value, ...stepEnds(lab)];
  const row = lab.motion.value?.to ?? shown?.i ?? 0;
  const step = ends.slice(1).findLastIndex((end) => end <= row) + 1;
  // Of several causes in one step, the last has the sign.
  const causes = isFailure ? (lab.causes.value ?? []) : [];
  const signs = new Map(causes.map((cause) => [endOfMotion(lab.motions.value, cause), cause.kind]));
  const text = own.stepOf({ step, steps: ends.length - 1 });
  return (
    <label class="progress">
      <span class="track">
        <input
          type="range"
          id="steps"
          aria-label={own.position}
          aria-valuetext={text}
          min={0}
          max={ends.length - 1}
          value={step}
          onInput={({ currentTarget }) => lab.act.goTo(ends[Number(currentTarget.value)] ?? 0)}
        />
        {[...signs].map(([end, kind]) => (
          <span
            key={end}
            data-cause={kind}
            aria-hidden="true"
            style={`--at:${ends.filter((one) => one < end).length / (ends.length - 1)}`}
          >
            {SIGNS[kind]}
          </span>
        ))}
      </span>
      <span class="quiet" aria-hidden="true">
        {text}
      </span>
    </label>
  );
}

export function Buttons({ lab, onPress }: OfLab & { readonly onPress?: () => void }): JSX.Element {
  const own = lab.words.value;
  const shown = lab.shown.value;
  const direction = lab.playing.value;
  const isLesson = lab.staging.value !== null || lab.leaveFigure.value !== null;
  const isAtStart = !isLesson && (shown?.i ?? 0) <= lab.firstRow.value;
  const lastStep = lab.layers.value.has('traffic') ? undefined : (lab.steps.value.at(-1) ?? 0);
  const hasOwnRun =
    lab.screen.value === 'embed' && lab.view.value !== 'election' && !lab.layers.value.has('search');
  const isAtEnd =
    !isLesson && shown !== null && shown.i >= (lastStep ?? shown.replay.lastRow) && direction === null;
  // Not `disabled`: a button that loses the focus when it has done its work loses the keyboard user too.
  const button = (move: Move, icon: keyof typeof ICONS, label: string, isUseless = false): JSX.Element => (
    <button
      type="button"
      class={move}
      title={label}
      aria-label={label}
      aria-disabled={isUseless}
      onClick={() => lab.act.move(move)}
    >
      <svg viewBox="0 0 24 24" aria-hidden="true">
        <path d={ICONS[icon]} />
      </svg>
      {move === 'stepBack' ? <span>{label}</span> : null}
    </button>
  );
  return (
    <div class="buttons" onClickCapture={onPress}>
      {button('stepBack', 'stepBack', own.back, isAtStart)}
      {direction === 'forwards'
        ? button('play', 'pause', own.pause)
        : button('play', 'play', isAtEnd ? own.playFromStart : own.play)}
      <button
        type="button"
        class="strong stepForward"
        onClick={() =>
          isAtEnd && hasOwnRun ? lab.act.startAgain() : lab.act.move(isAtEnd ? 'toStart' : 'stepForward')
        }
      >
        {isAtEnd ? own.fromStart : own.next}
      </button>
    </div>
  );
}
