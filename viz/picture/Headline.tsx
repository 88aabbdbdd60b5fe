/** The headline: who leads and why, or what else the story or the lesson is about. */
import type { JSX } from 'preact';
import { countDrawing } from '../app/counters.ts';
import type { Lab, Shown } from '../app/lab.ts';
import { Terms } from '../learn/terms/Terms.tsx';
import { hasOutageAt, leadershipAt } from '../trace/leadership.ts';
import { Badge } from './Badge.tsx';
import { valuesWritten } from './quickActions.ts';
import { subjectOf } from './subject.ts';
import { verdictOf } from './verdict.ts';

export function Headline({ lab }: { readonly lab: Lab }): JSX.Element | null {
  const shown = lab.shown.value;
  countDrawing('verdict');
  if (shown === null) return null;
  const { state, replay, i } = shown;
  const { cast, leaders, show } = replay.summary;
  const own = lab.words.value;
  const isStart = lab.screen.value === 'start';
  // The first screen has not said what an epoch is.
  const words = isStart ? { ...own, leads: own.leadsPlainly } : own;
  const verdict = verdictOf(state, cast, leadershipAt(leaders, i), words, hasOutageAt(replay, i));
  const ofLesson = lab.staging.value?.headline;
  const [subject, more] =
    lab.screen.value === 'election' ? [] : subjectOf(show.headline, shown, own.rooms.cluster);
  const headline = ofLesson ?? subject ?? verdict.headline;
  const because =
    subject === undefined
      ? ((isStart ? lastWriteText(lab, shown) : null) ?? verdict.because)
      : own.oneAfterTheOther([...(more === undefined ? [] : [more]), verdict.headline]);
  return (
    <section class="verdict" data-leader={verdict.leader ?? ''} data-established={verdict.isEstablished}>
      <h2 id="headline">
        {headline === verdict.headline ? <Badge {...verdict.badge} /> : null}
        <span>
          <Terms text={headline} />
        </span>
      </h2>
      {ofLesson === undefined ? (
        <p id="because">
          <Terms text={because} />
        </p>
      ) : null}
    </section>
  );
}

/** The first screen draws no client, so it says what became of a Write. @returns Null unless that was done last. */
function lastWriteText({ request, words }: Lab, shown: Shown): string | null {
  const { replay, i } = shown;
  const [value] = valuesWritten(request.value.interventions.slice(-1));
  const from = replay.summary.interventions.at(-1) ?? -1;
  if (value === undefined || from < 0 || from > i) return null;
  const failed = replay.keys.find(
    ({ id, row }) => row >= from && row <= i && /client(?:Fails|Refused)$/.test(id),
  );
  if (failed !== undefined) return words.value.notConfirmed({ value });
  const hasArrived = [...replay.summary.proposals.values()].some(
    ({ row, written }) => row >= from && row <= i && written !== null,
  );
  const [text] = hasArrived ? subjectOf('data', shown, words.value.rooms.cluster) : [];
  return words.value.oneAfterTheOther([text ?? words.value.writing({ value })]);
}
