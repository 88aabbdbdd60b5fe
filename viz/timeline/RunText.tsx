/** The timeline as text, and its legend. */
import type { JSX } from 'preact';
import type { Lab } from '../state/lab.ts';
import type { Replay } from '../trace/replay.ts';
import { runTextOf } from './runLines.ts';
import { signPaths } from './signs.ts';

export function RunText({ lab, replay }: { readonly lab: Lab; readonly replay: Replay }): JSX.Element {
  const { runText: own, minimap } = lab.words.value.rooms;
  const { summary, lanes } = runTextOf(replay, own, lab.speech.value.tell);
  const names = { ...own.kinds, ...own.ofClients, broken: own.signOf.broken };
  return (
    <div class="runText" role="region" tabIndex={0} aria-label={minimap.inWords}>
      <p>{summary}</p>
      {lanes.map(({ name, entries, more }) => (
        <section key={name}>
          <h3>{name}</h3>
          <ul>
            {entries.map(({ row, text }) => (
              <li key={`${row} ${text}`}>
                <button type="button" onClick={() => lab.act.goTo(row)}>
                  {text}
                </button>
              </li>
            ))}
            {more === 0 ? null : <li>{own.more({ count: more })}</li>}
          </ul>
        </section>
      ))}
      <h3>{own.signs}</h3>
      <ul class="mapSigns">
        {Object.entries(names).map(([kind, name]) => (
          <li key={kind}>
            <svg viewBox="-6 -6 12 12" aria-hidden="true">
              <path class={`mapSign ${kind}`} d={signPaths[kind as keyof typeof names]} />
            </svg>
            {name}
          </li>
        ))}
        <li>
          <i class="mapSample leads" aria-hidden="true" />
          {own.signOf.leading}
        </li>
        <li>
          <i class="mapSample overlap" aria-hidden="true" />
          {own.signOf.overlap}
        </li>
        <li>
          <i class="mapSample outage" aria-hidden="true" />
          {own.signOf.outage}
        </li>
      </ul>
      <p>{own.tracks}</p>
    </div>
  );
}
