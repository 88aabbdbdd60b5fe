/** What the playback controls have with all traffic: the timeline, and beside the tables the time and the speed. */
import type { JSX } from 'preact';
import { moment } from '../../scenarios/text/format.ts';
import { Select } from '../parts/Select.tsx';
import { speeds } from '../state/address.ts';
import type { Lab } from '../state/lab.ts';
import { RunInWords } from './RunInWords.tsx';
import { Timeline } from './Timeline.tsx';

export function TrafficControls({ lab }: { readonly lab: Lab }): JSX.Element {
  const replay = lab.replay.value;
  const form = lab.screen.value === 'tables' ? 'full' : 'brief';
  return (
    <>
      <Timeline lab={lab} form={form}>
        <Scrubber lab={lab} />
      </Timeline>
      {form === 'full' && replay !== null ? (
        <>
          <Clock lab={lab} />
          <Speed lab={lab} />
          <RunInWords lab={lab} replay={replay} />
        </>
      ) : null}
    </>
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
      aria-valuetext={words.value.rooms.minimap.positionText({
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

const Clock = ({ lab }: { readonly lab: Lab }): JSX.Element => (
  <p class="place" id="when">
    {moment(lab.us.value, 4)}
  </p>
);
