/** The question of the story, and its answer for those who want it. */
import type { JSX } from 'preact';
import { textIn } from '../../../scenarios/text/language.ts';
import type { Lab } from '../../state/lab.ts';
import { Terms } from '../../parts/Terms.tsx';

export function Question({ lab }: { readonly lab: Lab }): JSX.Element | null {
  const summary = lab.replay.value?.summary;
  if (summary === undefined) return null;
  const { asks, answer, digest, show } = summary;
  const own = lab.words.value;
  const language = lab.language.value;
  if (asks === null) return null;
  // A question that names the winner leaves nothing to guess.
  const isNamed = (asks.en.match(/\d+/g) ?? ([] as string[])).includes(String(summary.leaders[0]?.leader));
  return (
    <section class="asks">
      <h3>{own.asks}</h3>
      <p id="asks">{textIn(asks, language)}</p>
      {show.headline === 'leader' && summary.proposals.size === 0 && !isNamed ? (
        <button type="button" class="guessFirst" onClick={() => guessFirst(lab)}>
          {own.rooms.why.guessFirst}
        </button>
      ) : null}
      {answer === null ? null : (
        <details
          key={digest}
          onToggle={({ currentTarget }) => currentTarget.scrollIntoView({ block: 'nearest' })}
        >
          <summary>{own.rooms.why.tellMe}</summary>
          <p id="answer">
            <Terms lab={lab} text={textIn(answer, language)} />
          </p>
        </details>
      )}
    </section>
  );
}

/** From the beginning, with everything hidden that has not happened yet. */
export function guessFirst({ act, preset }: Lab): void {
  act.together(() => {
    act.setLesson('guess');
    if (preset.peek() !== 'embed') act.setPreset('present');
    act.goTo(0);
  });
}
