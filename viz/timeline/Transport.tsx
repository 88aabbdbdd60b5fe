/** Playback controls: buttons, speed, timeline and scrubber. */
import { useComputed } from '@preact/signals';
import type { JSX } from 'preact';
import { moment } from '../../scenarios/text/format.ts';
import { RunInWords } from './RunInWords.tsx';
import { lazy } from '../parts/lazy.tsx';
import { speeds } from '../state/address.ts';
import { countDrawing } from '../state/counters.ts';
import type { Lab, Move } from '../state/lab.ts';
import { Select } from '../parts/Select.tsx';

const Timeline = lazy(() => import('./Timeline.tsx').then((file) => file.Timeline));

const ICONS = {
  stepBack: 'M15.5 4 7 12l8.5 8 1.6-1.7L10.4 12l6.7-6.3z',
  replay: 'M12 5V2L7 6l5 4V7a5.5 5.5 0 1 1-5.5 5.5h-2A7.5 7.5 0 1 0 12 5z',
  playBackwards: 'M18 5v14L6 12z',
  play: 'M7 5v14l12-7z',
  pause: 'M6 5h4v14H6zM14 5h4v14h-4z',
};

export function Transport({ lab }: { readonly lab: Lab }): JSX.Element {
  const own = lab.words.value;
  const screen = lab.screen.value;
  const replay = lab.replay.value;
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
    <section class={`transport ${form}`} aria-label={own.position} data-row={row}>
      <Buttons lab={lab} onPress={showPicture} />
      {hasTraffic ? (
        <Timeline lab={lab} form={form}>
          <Scrubber lab={lab} />
        </Timeline>
      ) : isLesson ? null : (
        <Progress lab={lab} />
      )}
      {form === 'full' ? (
        <>
          <Clock lab={lab} />
          <Speed lab={lab} />
          {/* Its words come with those of the timeline. */}
          {replay === null || !lab.speech.value.isComplete ? null : <RunInWords lab={lab} replay={replay} />}
        </>
      ) : null}
      <div class="switches">
        <button
          type="button"
          class="trafficToggle"
          aria-pressed={hasTraffic}
          onClick={() => lab.act.setTraffic(!hasTraffic)}
        >
          {own.allTraffic}
        </button>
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

function Speed({ lab }: { readonly lab: Lab }): JSX.Element {
  const { words, act } = lab;
  const own = words.value;
  return (
    <label class="field speed">
      <span>{own.speed}</span>{' '}
      <Select
        value={lab.speed.value}
        among={speeds}
        set={(speed) => act.setSpeed(speed)}
        textOf={(speed) => `×${speed}`}
      />
    </label>
  );
}

function Scrubber({ lab }: { readonly lab: Lab }): JSX.Element {
  const { replay, shown, words, speech, act } = lab;
  const lastRow = replay.value?.lastRow ?? 0;
  const at = shown.value;
  const line = at?.replay.store.linesAt(at.i).detail ?? null;
  const text = line === null ? words.value.beforeAll : speech.value.tell(line);
  return (
    <input
      type="range"
      id="scrubber"
      aria-label={words.value.position}
      aria-valuetext={words.value.positionText({
        row: at?.i ?? 0,
        rows: lastRow,
        time: moment(at?.row.t ?? 0),
        text,
      })}
      min={0}
      max={lastRow}
      step={1}
      value={at?.i ?? 0}
      onInput={({ currentTarget }) => act.goTo(Number(currentTarget.value))}
    />
  );
}

/** Goes from motion to motion. Unlike the timeline, it does not give away what comes next. */
function Progress({ lab }: { readonly lab: Lab }): JSX.Element {
  const own = lab.words.value;
  const shown = lab.shown.value;
  const ends = [lab.firstRow.value, ...lab.motions.value.map(({ to }) => to)];
  const row = lab.motion.value?.to ?? shown?.i ?? 0;
  const step = ends.findLastIndex((end) => end <= row);
  const text = own.stepOf({ step, steps: ends.length - 1 });
  return (
    <label class="progress">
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
      <span class="quiet" aria-hidden="true">
        {text}
      </span>
    </label>
  );
}

const Clock = ({ lab }: { readonly lab: Lab }): JSX.Element => (
  <p class="place" id="when">
    {moment(lab.us.value, 4)}
  </p>
);

function Buttons({ lab, onPress }: { readonly lab: Lab; readonly onPress: () => void }): JSX.Element {
  const own = lab.words.value;
  const shown = lab.shown.value;
  const direction = lab.playing.value;
  const isLesson = lab.staging.value !== null;
  const isAtStart = !isLesson && (shown?.i ?? 0) <= lab.firstRow.value;
  const lastStep = lab.layers.value.has('traffic') ? undefined : (lab.motions.value.at(-1)?.to ?? 0);
  const hasOwnRun = lab.screen.value === 'embed' && lab.view.value !== 'election';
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
      {move === 'stepBack' || move === 'replay' ? <span>{label}</span> : null}
    </button>
  );
  return (
    <div class="buttons" onClickCapture={onPress}>
      {button('stepBack', 'stepBack', own.back, isAtStart)}
      {!lab.layers.value.has('traffic')
        ? button('replay', 'replay', own.replay, lab.motion.value === null)
        : direction === 'backwards'
          ? button('playBackwards', 'pause', own.pause)
          : button('playBackwards', 'playBackwards', own.playBackwards, isAtStart)}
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
