/** Sliders for the three timeouts, and what the run makes of them. */
import type { JSX } from 'preact';
import { Terms } from '../parts/Terms.tsx';
import type { OfLab } from '../state/lab.ts';
import { markingServers } from '../words/serverNames.ts';
import { clockResults } from './clockResults.ts';

/** The step, which is also the least value, and the largest value. */
const SLIDERS = { tickTime: [500, 3_000], initLimit: [1, 10], syncLimit: [1, 10] };

export function Clocks({ lab }: OfLab): JSX.Element {
  const own = lab.words.value.rooms.settings.clocks;
  const { seed, settings } = lab.request.value;
  const found = lab.replay.value && clockResults(lab.replay.value, markingServers(own));
  const freeze = (): void => {
    const [run, row] = [lab.replay.value, (found?.frozenRow ?? 1) - 1];
    lab.act.goTo(row);
    // The cursor gets there only when that part of the trace has come.
    const stop = lab.shown.subscribe((shown) => {
      if (shown?.replay === run && shown.i !== row) return;
      queueMicrotask(() => {
        stop();
        if (shown?.replay === run) lab.act.move('play');
      });
    });
  };
  return (
    // The arrow keys move a slider, and not the run.
    <div class="clocks" onKeyDown={(event) => event.key.startsWith('Page') || event.stopPropagation()}>
      {Object.entries(SLIDERS).map(([name, [step, max]]) => (
        <label key={name}>
          {name}
          <input
            type="range"
            {...{ min: step, step, max, value: settings[name] }}
            onInput={({ currentTarget: { value } }) =>
              lab.act.vary({ seed, settings: { ...settings, [name]: value } }, name)
            }
          />
          <b aria-hidden="true">{settings[name] + (name === 'tickTime' ? ' ms' : '')}</b>
        </label>
      ))}
      <p aria-live="polite">
        <Terms lab={lab} text={lab.words.value.oneAfterTheOther(found?.sentences ?? [])} />
      </p>
      <button type="button" onClick={freeze}>
        {own.freeze}
      </button>
    </div>
  );
}
