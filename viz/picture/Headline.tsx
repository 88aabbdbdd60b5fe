/** The headline: who leads and why, or what else the story or the lesson is about. */
import type { JSX } from 'preact';
import { countDrawing } from '../state/counters.ts';
import type { Lab } from '../state/lab.ts';
import { Terms } from '../parts/Terms.tsx';
import { markedByHand, markingServers } from '../words/serverNames.ts';
import { processNames } from './serverText.ts';
import { subjectOf } from './subject.ts';
import { verdictOf } from './verdict.ts';

export function Headline({ lab }: { readonly lab: Lab }): JSX.Element | null {
  const shown = lab.shown.value;
  countDrawing('verdict');
  if (shown === null) return null;
  const { show } = shown.replay.summary;
  const own = lab.words.value;
  const isPlain = lab.layers.value.has('plain');
  const words = markingServers({
    ...own,
    ...(isPlain && { leads: own.leadsPlainly, leadsCutOff: own.cutOffPlainly }),
    // The title of a failure names the harm.
    ...(lab.isFailure.value && { splitBrain: own.bothLead }),
  });
  const verdict = verdictOf(shown, words);
  const staging = lab.staging.value;
  const [subject, more] = subjectOf(show.headline, shown, markingServers(own.rooms.cluster));
  const headline =
    (staging?.headline && markedByHand(staging.headline)) ??
    (staging === null ? subject : null) ??
    verdict.headline;
  const selection = lab.selection.value;
  const because =
    (selection?.kind === 'process' && lab.screen.value !== 'tables'
      ? processNames(shown, own).get(selection.id)
      : null) ??
    // The caption says it, too.
    (lab.screen.value === 'start' || lab.isFigure.value || lab.isFailure.value ? '' : null) ??
    (subject === undefined
      ? verdict.because
      : own.oneAfterTheOther([...(more === undefined ? [] : [more]), verdict.headline]));
  return (
    <section class="verdict" data-leader={verdict.leader ?? ''} data-established={verdict.isEstablished}>
      <h2 id="headline">
        <span>
          <Terms lab={lab} text={headline} />
        </span>
      </h2>
      {staging === null ? (
        <p id="because">
          <Terms lab={lab} text={because} />
        </p>
      ) : null}
    </section>
  );
}
