/** The gallery of bugs: each broken, and beside the same run without the bug. */
import type { JSX } from 'preact';
import type { Lab } from '../../app/lab.ts';
import { exhibits } from './exhibits.ts';
import type { Exhibit } from './exhibit.ts';
import { textIn } from '../../../scenarios/text/language.ts';

interface ExhibitListProps {
  readonly lab: Lab;
  readonly close: () => void;
}

export function ExhibitList({ lab, close }: ExhibitListProps): JSX.Element {
  const own = lab.words.value.rooms.museum;
  const open = ({ link, row, fix }: Exhibit, how: 'broken' | 'beside'): void => {
    const isBeside = how === 'beside';
    close();
    lab.act.setLesson(null);
    lab.act.setPreset('explore');
    lab.act.compare(isBeside ? 'story' : null);
    const settings = isBeside ? fix : {};
    lab.act.ask(
      { source: { kind: 'file', link }, seed: null, settings, interventions: [] },
      isBeside ? undefined : (row ?? undefined),
    );
  };
  return (
    <section>
      <h3>{own.title}</h3>
      <p>{own.intro}</p>
      <ul class="lessonList">
        {exhibits.map((exhibit) => (
          <li key={exhibit.name}>
            <button type="button" onClick={() => open(exhibit, 'broken')}>
              {textIn(exhibit.title, lab.language.value)}
              <small class="quiet"> {exhibit.name}</small>
            </button>{' '}
            <button
              type="button"
              onClick={() => open(exhibit, 'beside')}
              aria-label={own.besideOf({ variant: exhibit.name })}
            >
              {own.beside}
            </button>
          </li>
        ))}
      </ul>
    </section>
  );
}
