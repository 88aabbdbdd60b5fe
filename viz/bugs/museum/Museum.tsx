/** The bugs as cards, grouped by whether ZooKeeper has them. */
import type { JSX } from 'preact';
import type { Lab } from '../../state/lab.ts';
import { type Exhibit, standings } from './exhibit.ts';
import { exhibits } from './exhibits.ts';

export function Museum({ lab }: { readonly lab: Lab }): JSX.Element {
  const own = lab.words.value.rooms.museum;
  return (
    <div class="cardPage museum">
      <h2>{own.title}</h2>
      <p>{own.intro}</p>
      {standings.map((standing) => (
        <section key={standing}>
          <h3>{own.standings[standing]}</h3>
          <ul class="cards">
            {exhibits
              .filter((exhibit) => exhibit.standing === standing)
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
  const { story, title, harm, mistake, standing, history, fix } = exhibit;
  const { tell, words } = lab.speech.value;
  const own = words.rooms.museum;
  const names = fix.bug.names.join(', ');
  const open = (): void =>
    lab.act.ask({ source: { kind: 'story', name: story }, seed: null, settings: {}, interventions: [] });
  return (
    <li>
      <button type="button" onClick={open}>
        {tell(title)}
      </button>
      <b>{own.harms[harm]}</b>
      <p>{tell(mistake)}</p>
      <p class="quiet">{standing === 'invented' ? names : `${names} · ${tell(history)}`}</p>
    </li>
  );
}
