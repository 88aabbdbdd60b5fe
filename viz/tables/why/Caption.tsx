/** The last event in one sentence, for layouts that show little more than the picture; at both ends of the run the story's question. */
import type { JSX } from 'preact';
import { moment } from '../../../scenarios/text/format.ts';
import type { Lab } from '../../app/lab.ts';
import { isAsked, Question } from './Question.tsx';

export function Caption({ lab }: { readonly lab: Lab }): JSX.Element | null {
  const shown = lab.shown.value;
  if (shown === null) return null;
  if (isAsked(shown)) return <Question lab={lab} shown={shown} />;
  const line = shown.replay.store.linesAt(shown.i).detail;
  return (
    <p class="caption">
      {line === null ? (
        lab.words.value.beforeAll
      ) : (
        <>
          <span class="quiet">{moment(line.atUs)}</span> {lab.speech.value.tell(line)}
        </>
      )}
    </p>
  );
}
