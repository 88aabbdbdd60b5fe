/** The question of the story, and its answer for those who want it. */
import type { JSX } from 'preact';
import { textIn } from '../../../scenarios/text/language.ts';
import type { Lab, Shown } from '../../app/lab.ts';
import { Terms } from '../../learn/terms/Terms.tsx';

interface QuestionProps {
  readonly lab: Lab;
  readonly shown: Shown;
}

/** Whether it is shown: before the run and when it is over. In between there is more to read. */
export const isAsked = ({ i, replay }: Shown): boolean =>
  replay.summary.asks !== null && (i === 0 || i >= replay.lastRow);

export function Question({ lab, shown }: QuestionProps): JSX.Element | null {
  const { asks, answer, digest, show } = shown.replay.summary;
  const own = lab.words.value.rooms.why;
  const language = lab.language.value;
  if (asks === null || !isAsked(shown)) return null;
  return (
    <section class="block asks">
      <h3>{own.asks}</h3>
      <p id="asks">{textIn(asks, language)}</p>
      {show.headline === 'leader' ? (
        <button type="button" class="guessFirst" onClick={() => guessFirst(lab)}>
          {own.guessFirst}
        </button>
      ) : null}
      {answer === null ? null : (
        <details
          key={digest}
          onToggle={({ currentTarget }) => currentTarget.scrollIntoView({ block: 'nearest' })}
        >
          <summary>{own.tellMe}</summary>
          <p id="answer">
            <Terms text={textIn(answer, language)} />
          </p>
        </details>
      )}
    </section>
  );
}

/** From the beginning, with everything hidden that has not happened yet. */
export function guessFirst({ act }: Lab): void {
  act.together(() => {
    act.setLesson('guess');
    act.setPreset('present');
    act.goTo(0);
  });
}
