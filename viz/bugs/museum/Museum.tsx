/** The bugs as cards, grouped by the harm that they do. */
import type { JSX } from 'preact';
import { harms } from '../../../model/properties/harm.ts';
import type { Lab } from '../../app/lab.ts';
import type { Exhibit } from './exhibit.ts';
import { exhibits } from './exhibits.ts';

export function Museum({ lab }: { readonly lab: Lab }): JSX.Element {
  const own = lab.words.value.rooms.museum;
  return (
    <div class="cardPage museum">
      <h2>{own.title}</h2>
      <p>{own.intro}</p>
      {harms.map((harm) => (
        <section key={harm}>
          <h3>{own.harms[harm]}</h3>
          <ul class="cards">
            {exhibits
              .filter((exhibit) => exhibit.harm === harm)
              .map((exhibit) => (
                <Card lab={lab} exhibit={exhibit} key={exhibit.story} />
              ))}
          </ul>
        </section>
      ))}
    </div>
  );
}

function Card({ lab, exhibit }: { readonly lab: Lab; readonly exhibit: Exhibit }): JSX.Element {
  const { story, title, asks, isInvented, history, fix } = exhibit;
  const { tell, words } = lab.speech.value;
  const own = words.rooms.museum;
  const open = (): void =>
    lab.act.ask({ source: { kind: 'story', name: story }, seed: null, settings: {}, interventions: [] });
  return (
    <li>
      <button type="button" onClick={open}>
        {tell(title)}
      </button>
      <p>{tell(asks)}</p>
      <p class="quiet">{isInvented ? own.invented : `${fix.bug.names.join(', ')} · ${tell(history)}`}</p>
    </li>
  );
}
